/** A leader's lease counts from when it asked for the votes, however late they come; and once that is over it may not act any more. */
import { expect, it } from 'vitest';
import { electionDefaults } from '../../../../shared/elections/config.ts';
import { type Election, election } from '../../../../shared/elections/election.ts';
import { Bench, member, reading, three, two } from '../given.ts';

const ms = 1_000;
/** What a lease of a second is worth: less 2 rho of it, and less the margin. */
const usable = 1_000 * ms - 1 * ms - 10 * ms;

it('the lease of a leader counts from when it asked for the votes, and ends its leadership', () => {
  const safe = election({ ...electionDefaults, mode: 'safe', begins: 'when-told' });
  const bench = new Bench<Election>(safe, member(three));
  // With a blank disk it had to wait before it may vote.
  bench.state = safe.start(member(three), reading(0), { term: null }).state;
  const [proposal] = bench.give({ kind: 'command', command: { kind: 'election.call' } }, 0).sent;
  const term = proposal?.message.kind === 'bully.propose' ? proposal.message.term : expect.fail('it asked nobody');
  // With its own, the first vote is a majority of three.
  bench.hear(two, { kind: 'bully.accept', term }, 40 * ms);
  expect(bench.event('election.lease')).toMatchObject({ lasts: usable - 40 * ms });
  expect([usable - 1, usable].map((after) => safe.expiredLeaseTimer(bench.state, reading(after)))).toEqual([undefined, 'bully.lease']);
});
