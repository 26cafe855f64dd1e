/** The votes and leases of safe Bully, rule by rule. */
import { describe, expect, it } from 'vitest';
import { electionDefaults as config } from '../../../../../shared/algorithms/elections/config.ts';
import {
  findRefusal,
  grantVote,
  initialVotes,
  leaseEnd,
  majority,
  recordVote,
  type Votes,
} from '../../../../../shared/algorithms/elections/safe-bully/votes.ts';
import {
  type Incarnation,
  incarnation,
  type NodeId,
  nodeId,
  type Reading,
  type Term,
} from '../../../../../shared/core/protocol.ts';
import { type MonoTime, milliseconds, ppm } from '../../../../../shared/core/time.ts';

const now = (ms: number): Reading => {
  const mono = (ms * 1_000) as MonoTime;
  return {
    mono,
    raw: mono as never,
    clock: mono as never,
    pending: milliseconds(0),
    slewing: ppm(0),
    frequency: ppm(0),
    random: 0,
    lamport: 0,
  };
};
const term = (number: number, node: number, start: Incarnation = incarnation(1)): Term => ({
  number,
  node: nodeId(node),
  incarnation: start,
});
const self: NodeId = nodeId(1);
const fresh: Votes = initialVotes(config, now(0), { term: null });

describe('a voter', () => {
  it('grants its vote to one candidate at a time, for the whole lease', () => {
    const voted = grantVote(fresh, config, term(2, 4), self, now(100));
    expect(findRefusal(voted, term(3, 5), now(100))).toEqual({
      reason: { kind: 'already-voted', peer: 4 },
      remaining: milliseconds(1_000),
    });
    expect(findRefusal(voted, term(3, 5), now(1_099))).toMatchObject({ remaining: milliseconds(1) });
    expect(findRefusal(voted, term(3, 5), now(1_100))).toBeUndefined();
  });

  it('can vote for the same node in a later term at once, but never in the same or an earlier term', () => {
    const voted = grantVote(fresh, config, term(2, 4), self, now(100));
    expect(findRefusal(voted, term(3, 4), now(101))).toBeUndefined();
    expect(findRefusal(voted, term(2, 4), now(5_000))).toMatchObject({ reason: { kind: 'stale-term' } });
    expect(findRefusal(voted, term(1, 5), now(5_000))).toMatchObject({ reason: { kind: 'stale-term' } });
  });

  it('is not bound by a vote for itself, which ends with its leadership', () => {
    expect(findRefusal(grantVote(fresh, config, term(2, 1), self, now(100)), term(3, 5), now(101))).toBeUndefined();
  });

  it('assumes that its persisted vote was granted just before it restarted', () => {
    const restarted = initialVotes(config, now(50), { term: term(2, 4) });
    expect(findRefusal(restarted, term(3, 5), now(1_049))).toMatchObject({
      reason: { kind: 'already-voted', peer: 4 },
    });
    expect(findRefusal(restarted, term(3, 5), now(1_050))).toBeUndefined();
  });

  it('does not vote for max(L, 2 T_fd) if it has lost its state', () => {
    const lost = initialVotes(config, now(50), undefined);
    expect(findRefusal(lost, term(3, 5), now(50 + 1_749))).toMatchObject({ remaining: milliseconds(1) });
    expect(findRefusal(lost, term(3, 5), now(50 + 1_750))).toBeUndefined();
  });
});

describe('a lease', () => {
  const withVotes = (...requestTimes: readonly number[]): Votes =>
    requestTimes.reduce((m, ms, i) => recordVote(m, config, nodeId(i + 2), (ms * 1_000) as MonoTime), fresh);
  /** The lease L, minus 2 rho of it, minus the margin. */
  const usable = 1_000_000 - 1_000 - 10_000;

  it('counts from the vote request, and is shorter than the grants', () => {
    expect(leaseEnd(withVotes(100), 3)).toBe(100_000 + usable);
  });

  it('lasts as long as the votes of a majority', () => {
    expect(leaseEnd(withVotes(100), 5)).toBe(Number.NEGATIVE_INFINITY);
    expect(leaseEnd(withVotes(100, 300), 5)).toBe(100_000 + usable);
    expect(leaseEnd(withVotes(100, 300, 200), 5)).toBe(200_000 + usable);
    expect(leaseEnd(withVotes(100, 300, 200, 400), 5)).toBe(300_000 + usable);
  });

  it('is not shortened by a late reply', () => {
    const renewed = recordVote(withVotes(300), config, nodeId(2), milliseconds(100) as number as MonoTime);
    expect(leaseEnd(renewed, 3)).toBe(300_000 + usable);
  });

  it('needs no votes in a cluster of one', () => expect(leaseEnd(fresh, 1)).toBe(Number.POSITIVE_INFINITY));

  it.each([
    [1, 1],
    [2, 2],
    [3, 2],
    [4, 3],
    [5, 3],
    [10, 6],
  ])('among %i nodes needs a majority of %i', (size, needed) => expect(majority(size)).toBe(needed));
});
