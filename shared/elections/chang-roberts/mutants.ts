/** Bugs planted into Chang and Roberts' election. */
import type { Mutant } from '../mutant.ts';
import type { RingAlgorithm } from '../on-ring.ts';
import type { ChangRoberts } from './chang-roberts.ts';

const crowd = { nodes: 8, initiators: [1, 2, 3, 4, 5, 6, 7, 8] };
const crashed = { nodes: 8, down: [8], initiators: [5] };

export const mutants: readonly Mutant<RingAlgorithm<ChangRoberts>>[] = [
  {
    name: 'chang-roberts/swallows-nobody',
    says: 'a higher process passes lower ids on: the first to come home leads',
    rule: 'election.counts',
    plant: (page) => ({
      ...page,
      receive: (s, from, message, view) =>
        message.kind === 'chang-roberts.election' && message.candidate < view.member.self
          ? [s, { passes: message }]
          : page.receive(s, from, message, view),
    }),
    where: crowd,
  },
  {
    name: 'chang-roberts/stands-again',
    says: 'a process that swallows an id sends its own, also where that is on its way',
    rule: 'election.counts',
    plant: (page) => ({
      ...page,
      receive: (s, from, message, view) => page.receive(message.kind === 'chang-roberts.election' ? { ...s, number: 0 } : s, from, message, view),
    }),
    where: crowd,
  },
  {
    name: 'chang-roberts/keeps-the-outcome',
    says: 'who hears ELECTED does not pass it on',
    rule: 'election.agreement',
    plant: (page) => ({
      ...page,
      receive(s, from, message, view) {
        const [next, ...acts] = page.receive(s, from, message, view);
        return [next, ...(message.kind === 'chang-roberts.elected' ? acts.filter((act) => !('passes' in act)) : acts)];
      },
    }),
    where: crashed,
  },
];
