/** Builds synthetic histories of critical sections and feeds them to the mutex checker. */
import { expect } from 'vitest';
import { MutexChecker, type MutexCheckerConfig } from '../../../shared/checkers/mutex/mutex.ts';
import type { Verdict } from '../../../shared/checkers/verdict.ts';
import { type FencingToken, incarnation, nodeId, type Term } from '../../../shared/core/protocol.ts';
import { microseconds, type TrueTime } from '../../../shared/core/time.ts';
import type { EventBody, HistoryEvent } from '../../../shared/runtime/history.ts';

type Message = Extract<EventBody, { kind: 'message.sent' }>['message'];

export const term = (number: number, node = 3): Term => ({ number, node: nodeId(node), incarnation: incarnation(1) });
export const token = (count: number, number = 1): FencingToken => ({ term: term(number), count });

export class MutexHistory<J extends Pick<MutexChecker, 'observe' | 'verdicts'> = MutexChecker> {
  readonly #checker: J;
  #ms = 0;
  #seq = 0;
  /** For each link, the Lamport times of the messages in flight. */
  readonly #sent = new Map<string, number[]>();
  /** The current incarnation of each node, which events use by default. */
  readonly #incarnations = new Map<number, number>();

  /** Starts the members, which all trust each other, and the ledger. */
  constructor(lock: MutexCheckerConfig, members = 3, checker = new MutexChecker(lock) as unknown as J) {
    this.#checker = checker;
    const ids = Array.from({ length: members }, (_, i) => i + 1);
    for (const id of ids) this.emit(id, { kind: 'node.started', name: `p${id}`, role: 'member' });
    this.emit(103, { kind: 'node.started', name: 'ledger', role: 'ledger' });
    for (const id of ids)
      for (const peer of ids)
        if (peer !== id) this.emit(id, { kind: 'heartbeat.trusted', peer: nodeId(peer), start: incarnation(1) });
  }

  /** The sequence number of the last event, which is also its Lamport time. */
  get seq(): number {
    return this.#seq;
  }
  get checker(): J {
    return this.#checker;
  }

  after(ms: number): this {
    this.#ms += ms;
    return this;
  }

  emit(node: number, body: EventBody, start = this.#incarnations.get(node) ?? 1): this {
    if (body.kind === 'node.started') this.#incarnations.set(node, start);
    const us = this.#ms * 1_000;
    const header = {
      seq: ++this.#seq,
      node: nodeId(node),
      incarnation: incarnation(start),
      trueUs: us as TrueTime,
      clockUs: us,
    };
    this.#checker.observe({
      ...header,
      lamport: this.#seq,
      vector: {},
      hybrid: { l: us, c: 0 },
      ...body,
    } as unknown as HistoryEvent);
    return this;
  }

  /** All running members accept the leader. */
  elects(leader: number, members: readonly number[] = [1, 2, 3]): this {
    for (const id of members) this.emit(id, { kind: 'election.elected', leader: nodeId(leader), term: term(1) });
    return this;
  }
  requests(node: number, request = 1, timestamp = 1, start?: number): this {
    return this.emit(node, { kind: 'mutex.requested', request, timestamp }, start);
  }
  enters(node: number, request = 1, fencingToken: FencingToken | null = null, start?: number): this {
    return this.emit(
      node,
      { kind: 'mutex.entered', request, generation: 0, token: fencingToken, waited: microseconds(0) },
      start,
    );
  }
  leaves(node: number, request = 1, start?: number): this {
    return this.emit(node, { kind: 'mutex.exited', request, held: microseconds(0) }, start);
  }
  runsSection(node: number, request = 1): this {
    return this.after(1).requests(node, request).after(1).enters(node, request).after(1).leaves(node, request);
  }
  sends(from: number, to: number, message: object): this {
    const link = `${from}/${to}`;
    this.#sent.set(link, [...(this.#sent.get(link) ?? []), this.#seq + 1]);
    return this.emit(from, { kind: 'message.sent', to: nodeId(to), message: message as Message });
  }
  receives(
    node: number,
    from: number,
    message: object,
    sentLamport = this.#sent.get(`${from}/${node}`)?.shift() ?? this.#seq,
  ): this {
    return this.emit(node, {
      kind: 'message.received',
      from: nodeId(from),
      message: message as Message,
      delayUs: 0,
      sentLamport,
    } as EventBody);
  }
  delivers(from: number, to: number, message: object): this {
    return this.sends(from, to, message).after(1).receives(to, from, message);
  }
  accepts(
    from: number,
    request: number,
    part: 'open' | 'close',
    fencingToken: FencingToken | null,
    value: number,
    stale = false,
  ): this {
    return this.emit(103, {
      kind: 'ledger.accepted',
      from: nodeId(from),
      start: 1,
      request,
      part,
      token: fencingToken,
      value,
      stale,
    });
  }

  verdict(rule: string): Verdict {
    const found = this.#checker.verdicts((this.#ms * 1_000) as TrueTime).find((v) => v.rule === rule);
    return found ?? expect.fail(`no verdict on ${rule}`);
  }
  rules(): readonly string[] {
    return this.#checker.verdicts((this.#ms * 1_000) as TrueTime).map(({ rule }) => rule);
  }
}
