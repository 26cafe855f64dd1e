import type { Mutant } from '../mutant.ts';
import type { RingAlgorithm } from '../on-ring.ts';
import type { HirschbergSinclair } from './hirschberg-sinclair.ts';

const leaderCrashed = { nodes: 8, down: [8], initiators: [5] };

export const mutants: readonly Mutant<RingAlgorithm<HirschbergSinclair>>[] = [
  {
    name: 'hirschberg-sinclair/near-by-only',
    says: 'the probe distance does not double, so no probe completes a lap',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      receive(s, from, message, view) {
        const [next, ...actions] = algorithm.receive(s, from, message, view);
        const oneHop = { left: 1 };
        return [
          next,
          ...actions.map((action) =>
            'forward' in action && action.forward.kind === 'hirschberg-sinclair.probe'
              ? { forward: { ...action.forward, ...oneHop } }
              : action,
          ),
        ];
      },
    }),
    where: leaderCrashed,
  },
  {
    name: 'hirschberg-sinclair/misses-itself',
    says: 'a candidate that receives its own probe forwards it',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      receive: (s, from, message, view) =>
        message.kind === 'hirschberg-sinclair.probe' && message.candidate === view.member.self
          ? [s, { forward: message }]
          : algorithm.receive(s, from, message, view),
    }),
    where: leaderCrashed,
  },
  {
    name: 'hirschberg-sinclair/keeps-the-outcome',
    says: 'a node that receives ELECTED does not forward it',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      receive(s, from, message, view) {
        const [next, ...actions] = algorithm.receive(s, from, message, view);
        return [
          next,
          ...(message.kind === 'hirschberg-sinclair.elected'
            ? actions.filter((action) => !('forward' in action))
            : actions),
        ];
      },
    }),
    where: leaderCrashed,
  },
];
