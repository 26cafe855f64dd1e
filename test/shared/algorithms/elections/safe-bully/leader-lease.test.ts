/**
 * A leader's lease counts from its vote request, however late the votes arrive. The leader must not act after the lease
 * expires.
 */
import { expect, it } from 'vitest';
import { electionDefaults } from '../../../../../shared/algorithms/elections/config.ts';
import { type Election, election } from '../../../../../shared/algorithms/elections/election.ts';
import { Bench, member, reading, three, two } from '../../../../helpers/unit/bench.ts';

const ms = 1_000;
/** The usable part of a one-second lease: 2 rho of it and the margin are subtracted. */
const usable = 1_000 * ms - 1 * ms - 10 * ms;

it('the lease of a leader counts from its vote request, and its expiry ends the leadership', () => {
  const safe = election({ ...electionDefaults, mode: 'safe', begins: 'manual' });
  const bench = new Bench<Election>(safe, member(three));
  // With an empty disk, the node would have to wait before it may vote.
  bench.state = safe.start(member(three), reading(0), { term: null }).state;
  const [proposal] = bench.step({ kind: 'command', command: { kind: 'election.call' } }, 0).sent;
  const term = proposal?.message.kind === 'bully.propose' ? proposal.message.term : expect.fail('no proposal was sent');
  // The first vote and the node's own vote are a majority of three.
  bench.receive(two, { kind: 'bully.accept', term }, 40 * ms);
  expect(bench.event('election.lease')).toMatchObject({ lasts: usable - 40 * ms });
  expect([usable - 1, usable].map((after) => safe.expiredLeaseTimer(bench.state, reading(after)))).toEqual([
    undefined,
    'bully.lease',
  ]);
});
