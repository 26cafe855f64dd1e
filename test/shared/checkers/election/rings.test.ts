/**
 * Tests the ring election invariants on synthetic histories. Messages of different incarnations of a node must not be
 * confused.
 */
import { describe, expect, it } from 'vitest';
import { Dispatcher } from '../../../../shared/checkers/dispatcher.ts';
import { ringInvariants } from '../../../../shared/checkers/election/rings.ts';
import { Observer } from '../../../../shared/checkers/observer/observer.ts';
import { incarnation, nodeId, type Term } from '../../../../shared/core/protocol.ts';
import { none, type TrueTime } from '../../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { dispatchTo } from '../../../helpers/unit/dispatch.ts';

const term = (number: number, node: number): Term => ({ number, node: nodeId(node), incarnation: incarnation(1) });

/** Builds a history of three members that forward messages. */
class Ring {
  readonly #observer = new Observer({ aftermath: none }, new Dispatcher());
  readonly #rings = ringInvariants(this.#observer);
  readonly #dispatch = dispatchTo([this.#rings.on]);
  #lamport = 0;
  /** For each message, its last sender and the Lamport time of that send. */
  readonly #lastSent = new Map<string, object>();

  constructor() {
    for (const id of [1, 2, 3]) this.#observer.cluster.members.add(nodeId(id));
  }

  sends(node: number, message: object): this {
    this.#lamport += 1;
    this.#lastSent.set(JSON.stringify(message), { from: nodeId(node), sentLamport: this.#lamport });
    return this.#emit(node, { kind: 'message.sent', to: nodeId(1), message });
  }
  /** The node receives the message from its last sender and forwards it, `times` times. */
  forwards(node: number, message: object, times = 1): this {
    for (let i = 0; i < times; i++) this.receives(node, message).sends(node, message);
    return this;
  }
  receives(node: number, message: object): this {
    return this.#emit(node, { kind: 'message.received', message, ...this.#lastSent.get(JSON.stringify(message)) });
  }
  resends(node: number, message: object): this {
    return this.#emit(node, { kind: 'message.unanswered', to: nodeId(1), message }).sends(node, message);
  }
  #emit(node: number, body: object): this {
    const event = { node: nodeId(node), incarnation: incarnation(1), trueUs: 0, lamport: this.#lamport, ...body };
    this.#dispatch(event as unknown as HistoryEvent);
    return this;
  }
  verdictOf(rule: string): string | undefined {
    return this.#rings.verdicts(0 as TrueTime).find((v) => v.rule === rule)?.verdict;
  }
}

/** The first election message of node 1 in the incarnation `start`. `coordinator` announces its result. */
const list = (start: number) => ({
  kind: 'ring.election',
  initiator: 1,
  attempt: 1,
  number: 1,
  list: [1],
  incarnations: [start],
  hops: 0,
});
const coordinator = (start: number, leader: number) => ({
  kind: 'ring.coordinator',
  initiator: 1,
  incarnation: start,
  attempt: 1,
  term: term(1, leader),
  list: [1],
  hops: 0,
});

describe('ring.winner', () => {
  const won = (ring: Ring, start: number, leader: number): Ring => {
    ring.sends(1, list(start));
    for (let id = 2; id <= leader; id++) ring.forwards(id, list(start));
    return ring.sends(1, coordinator(start, leader));
  };

  it("distinguishes a node's first election from its first one after it lost its disk", () => {
    expect(won(won(new Ring(), 1, 2), 2, 1).verdictOf('ring.winner')).toBe('holds');
  });
  it('finds two winners of one election, even if each was the highest when it won', () => {
    expect(won(new Ring(), 1, 2).sends(1, coordinator(1, 1)).verdictOf('ring.winner')).toBe('bug');
    expect(won(new Ring(), 1, 2).forwards(3, list(1)).sends(1, coordinator(1, 3)).verdictOf('ring.winner')).toBe('bug');
  });
  it('finds a winner that the request never reached', () => {
    expect(new Ring().sends(1, list(1)).forwards(2, list(1)).sends(1, coordinator(1, 3)).verdictOf('ring.winner')).toBe(
      'bug',
    );
  });
  it.each([2, 7])('counts a higher node only if it passed the id on, when election 2 ends in term %i', (number) => {
    const own = { kind: 'chang-roberts.election', candidate: 1, incarnation: 1, number: 2, hops: 0 };
    const elected = { kind: 'chang-roberts.elected', term: term(number, 1), hops: 0 };
    expect(new Ring().sends(1, own).receives(2, own).sends(1, elected).verdictOf('ring.winner')).toBe('holds');
    expect(new Ring().sends(1, own).forwards(2, own).sends(1, elected).verdictOf('ring.winner')).toBe('bug');
  });
  it('finds a winner that is not the highest, whatever an earlier incarnation collected', () => {
    expect(
      won(new Ring(), 1, 3).sends(1, list(2)).forwards(2, list(2)).sends(1, coordinator(2, 1)).verdictOf('ring.winner'),
    ).toBe('bug');
  });
});

describe('ring.hops', () => {
  const chang = (start: number) => ({
    kind: 'chang-roberts.election',
    candidate: 1,
    incarnation: start,
    number: 2,
    hops: 0,
  });
  const probe = (start: number) => ({
    kind: 'hirschberg-sinclair.probe',
    candidate: 1,
    incarnation: start,
    number: 2,
    phase: 0,
    left: 1,
    way: 1,
    hops: 0,
  });
  const elected = (start: number) => ({
    kind: 'chang-roberts.elected',
    term: { ...term(2, 1), incarnation: incarnation(start) },
    hops: 0,
  });

  it('continues the count of an undelivered message, although another copy has passed its sender', () => {
    const [copy, other] = [chang(1), { ...chang(1), hops: 1 }];
    const ring = new Ring().sends(1, copy).sends(1, other).forwards(2, copy).forwards(2, other, 6);
    expect(ring.resends(2, copy).forwards(3, copy, 5).verdictOf('ring.hops')).toBe('holds');
    expect(ring.resends(3, copy).receives(2, copy).verdictOf('ring.hops')).toBe('bug');
  });

  it.each([
    [4_095, 'bug'],
    [4_096, 'holds'],
  ])(
    'keeps the hop counts of the newest 4,096 messages: after %i others, a seventh hop gives %s',
    (others, verdict) => {
      const ring = new Ring().sends(1, chang(1)).forwards(2, chang(1), 5).receives(2, chang(1));
      for (let i = 0; i < others; i++) ring.sends(1, chang(2 + i));
      expect(ring.sends(2, chang(1)).receives(3, chang(1)).verdictOf('ring.hops')).toBe(verdict);
    },
  );

  it.each([
    ['a list', list],
    ['an outcome', (start: number) => coordinator(start, 1)],
    ['a candidacy', chang],
    ['a probe', probe],
    ['an answer', (start: number) => ({ ...probe(start), kind: 'hirschberg-sinclair.reply' })],
    ['a leader', elected],
  ])('does not confuse %s of an earlier incarnation with that of the new one', (_, frame) => {
    const both = new Ring()
      .sends(1, frame(1))
      .forwards(2, frame(1), 2)
      .sends(1, frame(2))
      .forwards(2, frame(1), 3)
      .forwards(3, frame(2), 5);
    expect(both.verdictOf('ring.hops')).toBe('holds');
    expect(both.forwards(2, frame(1), 2).verdictOf('ring.hops')).toBe('bug');
  });
});
