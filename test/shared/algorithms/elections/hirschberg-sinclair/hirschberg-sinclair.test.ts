/** The replies that a Hirschberg-Sinclair candidate accepts from both sides of the ring, and those that it ignores. */
import { describe, expect, it } from 'vitest';
import { electionDefaults } from '../../../../../shared/algorithms/elections/config.ts';
import { type Election, election } from '../../../../../shared/algorithms/elections/election.ts';
import { incarnation, type NodeId } from '../../../../../shared/core/protocol.ts';
import { Bench, member, one, three, two } from '../../../../helpers/unit/bench.ts';

/** Node 2 as a candidate, in incarnation 7. */
const candidateBench = (): Bench<Election> =>
  new Bench<Election>(election({ ...electionDefaults, algorithm: 'hirschberg-sinclair' }), member(two))
    .trust(one, three)
    .fireTimer('election.listen', 500_000);

/** Delivers a neighbour's reply to the first-phase probe of incarnation `start` of node 2. */
const answered = (bench: Bench<Election>, by: NodeId, start: number): Bench<Election> => {
  const asked = { candidate: two, incarnation: incarnation(start), number: 1, phase: 0 } as const;
  return bench.receive(by, { kind: 'hirschberg-sinclair.reply', ...asked, way: by === one ? 1 : -1, hops: 0 }, 600_000);
};

const sentMessages = (bench: Bench<Election>) => bench.sent.map(({ message }) => message);

describe('a candidate', () => {
  it('probes twice as far after both sides have replied', () => {
    const next = { kind: 'hirschberg-sinclair.probe', number: 1, phase: 1, left: 2 };
    expect(sentMessages(answered(answered(candidateBench(), one, 7), three, 7))).toMatchObject([next, next]);
  });
  it('ignores a reply of an earlier phase', () => {
    const second = answered(answered(candidateBench(), one, 7), three, 7);
    expect(sentMessages(answered(answered(second, one, 7), three, 7))).toEqual([]);
  });
  it('ignores a reply to its own earlier incarnation', () => {
    expect(sentMessages(answered(answered(candidateBench(), one, 7), three, 6))).toEqual([]);
    expect(sentMessages(answered(answered(candidateBench(), one, 6), three, 7))).toEqual([]);
  });
});
