/** Votes and leases, one rule at a time. */
import { describe, expect, it } from 'vitest';
import { electionDefaults as config } from '../../../../../shared/elections/config.ts';
import {
  findRefusal,
  grantVote,
  initialVotes,
  leaseEnd,
  majority,
  recordVote,
  type Votes,
} from '../../../../../shared/elections/safe-bully/votes.ts';
import { type Incarnation, incarnation, type NodeId, nodeId, type Reading, type Term } from '../../../../../shared/protocol.ts';
import { type MonoTime, milliseconds, ppm } from '../../../../../shared/time.ts';

const now = (ms: number): Reading => {
  const mono = (ms * 1_000) as MonoTime;
  return { mono, raw: mono as never, clock: mono as never, pending: milliseconds(0), slewing: ppm(0), frequency: ppm(0), random: 0, lamport: 0 };
};
const term = (number: number, node: number, start: Incarnation = incarnation(1)): Term => ({ number, node: nodeId(node), incarnation: start });
const self: NodeId = nodeId(1);
const fresh: Votes = initialVotes(config, now(0), { term: null });

describe('a voter', () => {
  it('lets one candidate act at a time, for the whole lease', () => {
    const voted = grantVote(fresh, config, term(2, 4), self, now(100));
    expect(findRefusal(voted, term(3, 5), now(100))).toEqual({ why: 'its grant to 4 still runs', remaining: milliseconds(1_000) });
    expect(findRefusal(voted, term(3, 5), now(1_099))).toMatchObject({ remaining: milliseconds(1) });
    expect(findRefusal(voted, term(3, 5), now(1_100))).toBeUndefined();
  });

  it('may let the same process act in a later term at once, but never in an earlier one or the same', () => {
    const voted = grantVote(fresh, config, term(2, 4), self, now(100));
    expect(findRefusal(voted, term(3, 4), now(101))).toBeUndefined();
    expect(findRefusal(voted, term(2, 4), now(5_000))).toMatchObject({ why: 'it has heard of a later term' });
    expect(findRefusal(voted, term(1, 5), now(5_000))).toMatchObject({ why: 'it has heard of a later term' });
  });

  it('is not kept by a grant to itself, which ends with its leadership', () => {
    expect(findRefusal(grantVote(fresh, config, term(2, 1), self, now(100)), term(3, 5), now(101))).toBeUndefined();
  });

  it('may have granted what it remembers a moment before it started', () => {
    const back = initialVotes(config, now(50), { term: term(2, 4) });
    expect(findRefusal(back, term(3, 5), now(1_049))).toMatchObject({ why: 'its grant to 4 still runs' });
    expect(findRefusal(back, term(3, 5), now(1_050))).toBeUndefined();
  });

  it('has no vote for max(L, 2 T_fd) where it has lost its memory', () => {
    const lost = initialVotes(config, now(50), undefined);
    expect(findRefusal(lost, term(3, 5), now(50 + 1_749))).toMatchObject({ remaining: milliseconds(1) });
    expect(findRefusal(lost, term(3, 5), now(50 + 1_750))).toBeUndefined();
  });
});

describe('a lease', () => {
  const lent = (...asked: readonly number[]): Votes =>
    asked.reduce((m, ms, i) => recordVote(m, config, nodeId(i + 2), (ms * 1_000) as MonoTime), fresh);
  /** L less 2 rho of it, less the margin. */
  const usable = 1_000_000 - 1_000 - 10_000;

  it('is counted from before the votes were asked for, and is shorter than the grants', () => {
    expect(leaseEnd(lent(100), 3)).toBe(100_000 + usable);
  });

  it('lasts as long as a majority lends it', () => {
    expect(leaseEnd(lent(100), 5)).toBe(Number.NEGATIVE_INFINITY);
    expect(leaseEnd(lent(100, 300), 5)).toBe(100_000 + usable);
    expect(leaseEnd(lent(100, 300, 200), 5)).toBe(200_000 + usable);
    expect(leaseEnd(lent(100, 300, 200, 400), 5)).toBe(300_000 + usable);
  });

  it('is not shortened by an answer that comes late', () => {
    const renewed = recordVote(lent(300), config, nodeId(2), milliseconds(100) as number as MonoTime);
    expect(leaseEnd(renewed, 3)).toBe(300_000 + usable);
  });

  it('needs nobody where one is alone', () => expect(leaseEnd(fresh, 1)).toBe(Number.POSITIVE_INFINITY));

  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [10, 6],
  ])('of %i the majority is %i', (size, needed) => expect(majority(size)).toBe(needed));
});
