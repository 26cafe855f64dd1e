/** Histories of critical sections, made by hand: each rule has to see the one that breaks it. */
import { expect } from 'vitest';
import { MutexChecker, type MutexCheckerConfig } from '../../../../shared/checkers/mutex.ts';
import type { Verdict } from '../../../../shared/checkers/verdict.ts';
import type { EventBody, HistoryEvent } from '../../../../shared/history.ts';
import { type FencingToken, incarnation, nodeId, type Term } from '../../../../shared/protocol.ts';
import { microseconds, type TrueTime } from '../../../../shared/time.ts';

type Message = Extract<EventBody, { kind: 'message.sent' }>['message'];

export const term = (number: number, node = 3): Term => ({ number, node: nodeId(node), incarnation: incarnation(1) });
export const token = (count: number, number = 1): FencingToken => ({ term: term(number), count });

export class Given<J extends Pick<MutexChecker, 'observe' | 'verdicts'> = MutexChecker> {
  readonly #judge: J;
  #ms = 0;
  #seq = 0;
  /** By link, the Lamport times of what was sent and has not arrived. */
  readonly #sent = new Map<string, number[]>();
  /** Which start of each process speaks, unless another is named. */
  readonly #starts = new Map<number, number>();

  /** Members 1 to 3, all of whom have heard of each other, and the ledger. */
  constructor(lock: MutexCheckerConfig, members = 3, judge = new MutexChecker(lock) as unknown as J) {
    this.#judge = judge;
    const ids = Array.from({ length: members }, (_, i) => i + 1);
    for (const id of ids) this.says(id, { kind: 'node.started', name: `p${id}`, role: 'member' });
    this.says(103, { kind: 'node.started', name: 'ledger', role: 'ledger' });
    for (const id of ids)
      for (const peer of ids) if (peer !== id) this.says(id, { kind: 'heartbeat.trusted', peer: nodeId(peer), start: incarnation(1) });
  }

  /** Numbers what was said last, and is its Lamport time. */
  get seq(): number {
    return this.#seq;
  }
  get judge(): J {
    return this.#judge;
  }

  after(ms: number): this {
    this.#ms += ms;
    return this;
  }

  says(node: number, happening: EventBody, start = this.#starts.get(node) ?? 1): this {
    if (happening.kind === 'node.started') this.#starts.set(node, start);
    const us = this.#ms * 1_000;
    const header = { seq: ++this.#seq, node: nodeId(node), incarnation: incarnation(start), trueUs: us as TrueTime, clockUs: us };
    this.#judge.observe({ ...header, lamport: this.#seq, vector: {}, hybrid: { l: us, c: 0 }, ...happening } as unknown as HistoryEvent);
    return this;
  }

  wants(node: number, request = 1, timestamp = 1, start?: number): this {
    return this.says(node, { kind: 'mutex.requested', request, timestamp }, start);
  }
  enters(node: number, request = 1, bearing: FencingToken | null = null, start?: number): this {
    return this.says(node, { kind: 'mutex.entered', request, generation: 0, token: bearing, waited: microseconds(0) }, start);
  }
  leaves(node: number, request = 1, start?: number): this {
    return this.says(node, { kind: 'mutex.exited', request, held: microseconds(0) }, start);
  }
  takesTurn(node: number, request = 1): this {
    return this.after(1).wants(node, request).after(1).enters(node, request).after(1).leaves(node, request);
  }
  sends(from: number, to: number, message: object): this {
    const link = `${from}/${to}`;
    this.#sent.set(link, [...(this.#sent.get(link) ?? []), this.#seq + 1]);
    return this.says(from, { kind: 'message.sent', to: nodeId(to), message: message as Message });
  }
  gets(node: number, from: number, message: object, sentLamport = this.#sent.get(`${from}/${node}`)?.shift() ?? 0): this {
    return this.says(node, { kind: 'message.received', from: nodeId(from), message: message as Message, delayUs: 0, sentLamport } as EventBody);
  }
  passes(from: number, to: number, message: object): this {
    return this.sends(from, to, message).after(1).gets(to, from, message);
  }
  accepts(from: number, request: number, part: 'open' | 'close', bearing: FencingToken | null, value: number, stale = false): this {
    return this.says(103, { kind: 'ledger.accepted', from: nodeId(from), start: 1, request, part, token: bearing, value, stale });
  }

  verdict(rule: string): Verdict {
    const found = this.#judge.verdicts((this.#ms * 1_000) as TrueTime).find((v) => v.rule === rule);
    return found ?? expect.fail(`no verdict on ${rule}`);
  }
  rules(): readonly string[] {
    return this.#judge.verdicts((this.#ms * 1_000) as TrueTime).map(({ rule }) => rule);
  }
}
