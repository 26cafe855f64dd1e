import type { Mutant } from '../mutant.ts';
import type { RingAlgorithm } from '../on-ring.ts';
import type { ChangRoberts } from './chang-roberts.ts';

const allStart = { nodes: 8, initiators: [1, 2, 3, 4, 5, 6, 7, 8] };
const leaderCrashed = { nodes: 8, down: [8], initiators: [5] };

export const mutants: readonly Mutant<RingAlgorithm<ChangRoberts>>[] = [
  {
    name: 'chang-roberts/swallows-nobody',
    says: 'a higher node forwards lower ids, so the first id to complete a lap wins',
    rule: 'election.counts',
    plant: (algorithm) => ({
      ...algorithm,
      receive: (s, from, message, view) =>
        message.kind === 'chang-roberts.election' && message.candidate < view.member.self
          ? [s, { forward: message }]
          : algorithm.receive(s, from, message, view),
    }),
    where: allStart,
  },
  {
    name: 'chang-roberts/stands-again',
    says: 'a node that discards an id sends its own, even if it has sent it already',
    rule: 'election.counts',
    plant: (algorithm) => ({
      ...algorithm,
      receive: (s, from, message, view) =>
        algorithm.receive(message.kind === 'chang-roberts.election' ? { ...s, number: 0 } : s, from, message, view),
    }),
    where: allStart,
  },
  {
    name: 'chang-roberts/keeps-the-outcome',
    says: 'a node that receives ELECTED does not forward it',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      receive(s, from, message, view) {
        const [next, ...actions] = algorithm.receive(s, from, message, view);
        return [
          next,
          ...(message.kind === 'chang-roberts.elected' ? actions.filter((action) => !('forward' in action)) : actions),
        ];
      },
    }),
    where: leaderCrashed,
  },
];
