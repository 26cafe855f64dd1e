/** Bugs planted into the election of timed. */
import type { Algorithm } from '../algorithm.ts';
import type { Mutant } from '../mutant.ts';
import type { Timed } from './words.ts';

export const mutants: readonly Mutant<Algorithm<Timed>>[] = [
  {
    name: 'timed/ignores-quit',
    says: 'a candidate goes on, though a leader that lives tells it to quit',
    rule: 'election.counts',
    plant: (page) => ({
      ...page,
      receive: (s, from, message, view) => (s.phase === 'candidate' && message.kind === 'timed.quit' ? [s] : page.receive(s, from, message, view)),
    }),
    where: { nodes: 10, initiators: [5] },
  },
  {
    name: 'timed/refuses-the-first',
    says: 'a process that has accepted nobody yet refuses: nobody ever leads',
    rule: 'election.agreement',
    plant: (page) => ({
      ...page,
      receive(s, from, message, view) {
        if (message.kind !== 'timed.election' || s.accepted !== undefined) return page.receive(s, from, message, view);
        return [s, { to: from, message: { kind: 'timed.refuse', number: message.number, highest: view.highest } }];
      },
    }),
  },
  {
    name: 'timed/tells-nobody',
    says: 'the winner does not say that it leads',
    rule: 'election.counts',
    plant: (page) => ({ ...page, announce: (s) => [s] }),
  },
  {
    name: 'timed/stands-at-once',
    says: 'nobody waits for its own time: all stand together, refuse each other, and do so again',
    rule: 'election.agreement',
    plant: (page) => ({
      ...page,
      call: (s, view, why) => page.call(s, view, why, 0),
      // A repeated call is postponed by a random time, which would break the tie.
      expire: (s, timer, view) => (s.phase === 'yielding' ? page.call({ ...s, accepted: undefined }, view, s.why, 0) : page.expire(s, timer, view)),
    }),
    where: { initiators: [1, 2, 3, 4, 5, 6, 7, 8, 9] },
  },
];
