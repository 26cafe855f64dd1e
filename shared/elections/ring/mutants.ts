/** Bugs planted into the ring election with a list. */
import type { NodeId } from '../../protocol.ts';
import type { Mutant } from '../mutant.ts';
import type { RingAlgorithm } from '../on-ring.ts';
import type { Ring } from './ring.ts';

const where = { nodes: 8, down: [8], initiators: [5] };

export const mutants: readonly Mutant<RingAlgorithm<Ring>>[] = [
  {
    name: 'ring/lowest-leads',
    says: 'the lowest in the list leads',
    rule: 'election.agreement',
    plant: (page) => ({
      ...page,
      receive(s, from, message, view) {
        const [next, ...acts] = page.receive(s, from, message, view);
        if (message.kind !== 'ring.election' || message.initiator !== view.member.self) return [next, ...acts];
        const node = Math.min(...message.list) as NodeId;
        const incarnation = message.incarnations[message.list.indexOf(node)] ?? view.member.incarnation;
        const term = { number: message.number, node, incarnation };
        return [next, ...acts.map((act) => ('elects' in act ? { elects: term } : 'passes' in act ? { passes: { ...act.passes, term } } : act))];
      },
    }),
    where,
  },
  {
    name: 'ring/appends-nobody',
    says: 'who gets a list passes it on without itself: the initiator leads, although others are above it',
    rule: 'ring.winner',
    plant: (page) => ({
      ...page,
      receive: (s, from, message, view) =>
        message.kind === 'ring.election' && message.initiator !== view.member.self ? [s, { passes: message }] : page.receive(s, from, message, view),
    }),
    where,
  },
  {
    name: 'ring/keeps-the-outcome',
    says: 'who hears of the outcome does not pass it on',
    rule: 'election.agreement',
    plant: (page) => ({
      ...page,
      receive(s, from, message, view) {
        const [next, ...acts] = page.receive(s, from, message, view);
        return [next, ...(message.kind === 'ring.coordinator' ? acts.filter((act) => !('passes' in act)) : acts)];
      },
    }),
    where,
  },
];
