/** A node's view of the leadership: which leader claims it accepts, and how a device discovers the leader. */
import { describe, expect, it } from 'vitest';
import { discovery, leaderMessageOf } from '../../../../shared/algorithms/failure-detector/discovery.ts';
import {
  acceptLeader,
  handleClaim,
  initialLeadership,
  isLeader,
  type Leadership,
  observeTerm,
  ownTerm,
  raiseHighest,
  stepDown,
} from '../../../../shared/algorithms/failure-detector/leadership.ts';
import { incarnation, type Member, nodeId, type Reading, type Term } from '../../../../shared/core/protocol.ts';
import type { RawTime } from '../../../../shared/core/time.ts';

const member: Member = { self: nodeId(3), incarnation: incarnation(9), members: [1, 2, 3, 4, 5].map(nodeId) };
const term = (number: number, node: number, start = 1): Term => ({
  number,
  node: nodeId(node),
  incarnation: incarnation(start),
});
const empty: Leadership = initialLeadership(member, { term: null });
const kinds = (effects: readonly { readonly kind: string; readonly event?: { readonly kind: string } }[]) =>
  effects.map((e) => e.event?.kind ?? e.kind);

describe('a leadership', () => {
  it('starts with the persisted term and no leader', () => {
    expect(initialLeadership(member, { term: term(4, 5) })).toMatchObject({
      leader: undefined,
      term: undefined,
      seen: term(4, 5),
      highest: 4,
    });
    expect(initialLeadership(member, undefined)).toMatchObject({ seen: undefined, highest: 0 });
  });

  it('persists a term before it emits the new leader', () => {
    const { leadership, effects } = acceptLeader(empty, term(2, 4));
    expect(leadership).toMatchObject({ leader: 4, term: term(2, 4), seen: term(2, 4), highest: 2 });
    expect(kinds(effects)).toEqual(['persist', 'election.elected']);
  });

  it('steps down before it follows another leader', () => {
    const leading = acceptLeader(empty, ownTerm(empty, 2)).leadership;
    expect(isLeader(leading)).toBe(true);
    expect(kinds(acceptLeader(leading, term(3, 4)).effects)).toEqual([
      'persist',
      'election.stepped-down',
      'election.elected',
    ]);
    expect(kinds(stepDown(leading, { kind: 'stalled' }).effects)).toEqual(['election.stepped-down']);
    expect(stepDown(empty, { kind: 'stalled' }).effects).toEqual([]);
  });

  it('refuses a claim that is older than the highest known term', () => {
    const { leadership, effects, startAgain } = handleClaim(
      observeTerm(empty, term(3, 5)),
      term(3, 4),
      'bully.coordinator',
    );
    expect([leadership.leader, kinds(effects), startAgain]).toEqual([undefined, ['election.stale'], undefined]);
  });

  it('ignores a claim that it has already accepted', () => {
    const following = acceptLeader(empty, term(2, 4)).leadership;
    expect(handleClaim(following, term(2, 4), 'heartbeat.beat')).toEqual({ leadership: following, effects: [] });
  });

  it('starts an election if a lower node claims to lead, or if its own earlier incarnation was elected', () => {
    expect(handleClaim(empty, term(2, 1), 'bully.coordinator')).toMatchObject({
      leadership: { leader: undefined, seen: term(2, 1) },
      startAgain: { kind: 'lower-leader', peer: 1 },
    });
    expect(handleClaim(empty, term(2, 3, 8), 'ring.coordinator')).toMatchObject({
      leadership: { leader: undefined },
      startAgain: { kind: 'winner-restarted' },
    });
  });

  it('chooses its own term above every known term', () => {
    expect(ownTerm(empty, 2)).toEqual(term(2, 3, 9));
    expect(ownTerm(observeTerm(empty, term(2, 2)), 2)).toEqual(term(2, 3, 9));
    expect(ownTerm(observeTerm(empty, term(2, 5)), 2)).toEqual(term(3, 3, 9));
    expect(raiseHighest(empty, 7).highest).toBe(7);
    expect(raiseHighest(raiseHighest(empty, 7), 3).highest).toBe(7);
  });
});

describe('a device', () => {
  const now = {} as Reading;
  const started = discovery.start({ ...member, self: nodeId(101) }, now);
  const receiveTerm = (state: typeof started.state, t: Term | null) =>
    discovery.step(
      state,
      { kind: 'message', from: nodeId(1), message: { kind: 'node.leader', term: t }, departed: 0 as RawTime },
      now,
    );

  it('queries the members in turn', () => {
    let step = started;
    const asked = Array.from({ length: 6 }, () => {
      const to = step.effects.flatMap((e) => (e.kind === 'send' ? [e.to] : []));
      step = discovery.step(step.state, { kind: 'timer', timer: 'node.discover' }, now);
      return to[0];
    });
    expect(asked).toEqual([1, 2, 3, 4, 5, 1]);
  });

  it('accepts each newer term once', () => {
    const first = receiveTerm(started.state, term(2, 5));
    expect(first.effects).toEqual([{ kind: 'emit', event: { kind: 'election.elected', leader: 5, term: term(2, 5) } }]);
    expect(receiveTerm(first.state, term(2, 5)).effects).toEqual([]);
    expect(receiveTerm(first.state, term(1, 4)).effects).toEqual([]);
    expect(receiveTerm(first.state, null).effects).toEqual([]);
    expect(kinds(receiveTerm(first.state, term(3, 4)).effects)).toEqual(['election.elected']);
  });

  /** Queries members `times` times. The replies cycle through the terms in `answers`. */
  const queryMembers = (state: typeof started.state, times: number, answers: readonly (Term | null)[]) =>
    Array.from({ length: times }).reduce<{ readonly state: typeof started.state; readonly events: readonly unknown[] }>(
      (before, _, i) => {
        const asked = discovery.step(before.state, { kind: 'timer', timer: 'node.discover' }, now);
        const { state: next, effects } = receiveTerm(asked.state, answers[i % answers.length] ?? null);
        return {
          state: next,
          events: [
            ...before.events,
            ...[...asked.effects, ...effects].flatMap((e) => (e.kind === 'emit' ? [e.event] : [])),
          ],
        };
      },
      { state, events: [] },
    );
  const withTermSeven = receiveTerm(started.state, term(7, 5)).state;

  it('forgets a term that no member knows after several queries of each, and accepts their term', () => {
    expect(queryMembers(withTermSeven, 15, [term(1, 4)]).events).toEqual([]);
    expect(queryMembers(withTermSeven, 20, [term(1, 4), null, term(1, 5)]).events).toEqual([
      { kind: 'election.forgotten', term: term(7, 5) },
      { kind: 'election.elected', leader: 5, term: term(1, 5) },
    ]);
  });

  it('keeps its term while any member knows it, or no member knows another', () => {
    expect(queryMembers(withTermSeven, 100, [...Array<Term>(9).fill(term(6, 4)), term(7, 5)]).events).toEqual([]);
    expect(queryMembers(withTermSeven, 100, [null]).events).toEqual([]);
  });

  it('does not follow a single reply with an old term after a long silence', () => {
    const silent = queryMembers(withTermSeven, 100, [null]).state;
    expect(queryMembers(receiveTerm(silent, term(6, 4)).state, 10, [null, term(7, 5)]).events).toEqual([]);
  });

  it('is sent a term only by a member that has a leader', () => {
    const following = acceptLeader(empty, term(2, 4)).leadership;
    expect(leaderMessageOf(following)).toEqual({ kind: 'node.leader', term: term(2, 4) });
    expect(leaderMessageOf({ ...following, leader: undefined })).toEqual({ kind: 'node.leader', term: null });
  });
});
