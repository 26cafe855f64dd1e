import type { NodeId } from '../../../core/protocol.ts';
import type { Mutant } from '../mutant.ts';
import type { RingAlgorithm } from '../on-ring.ts';
import type { Ring } from './ring.ts';

const where = { nodes: 8, down: [8], initiators: [5] };

export const mutants: readonly Mutant<RingAlgorithm<Ring>>[] = [
  {
    name: 'ring/lowest-leads',
    says: 'the lowest node in the list becomes leader',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      receive(s, from, message, view) {
        const [next, ...actions] = algorithm.receive(s, from, message, view);
        if (message.kind !== 'ring.election' || message.initiator !== view.member.self) return [next, ...actions];
        const node = Math.min(...message.list) as NodeId;
        const incarnation = message.incarnations[message.list.indexOf(node)] ?? view.member.incarnation;
        const term = { number: message.number, node, incarnation };
        return [
          next,
          ...actions.map((action) => {
            if ('elects' in action) return { elects: term };
            if ('forward' in action) return { forward: { ...action.forward, term } };
            return action;
          }),
        ];
      },
    }),
    where,
  },
  {
    name: 'ring/appends-nobody',
    says: 'a node forwards the list without adding itself, so the initiator wins although higher nodes are up',
    rule: 'ring.winner',
    plant: (algorithm) => ({
      ...algorithm,
      receive: (s, from, message, view) =>
        message.kind === 'ring.election' && message.initiator !== view.member.self
          ? [s, { forward: message }]
          : algorithm.receive(s, from, message, view),
    }),
    where,
  },
  {
    name: 'ring/keeps-the-outcome',
    says: 'a node that receives COORDINATOR does not forward it',
    rule: 'election.agreement',
    plant: (algorithm) => ({
      ...algorithm,
      receive(s, from, message, view) {
        const [next, ...actions] = algorithm.receive(s, from, message, view);
        return [
          next,
          ...(message.kind === 'ring.coordinator' ? actions.filter((action) => !('forward' in action)) : actions),
        ];
      },
    }),
    where,
  },
];
