import type { Mutant } from '../lock.ts';
import { idleArbiter } from './arbiter.ts';
import type { State } from './maekawa.ts';
import type { Message } from './messages.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'forgets-the-holder',
    description: 'grants every request at once, as an arbiter',
    rule: 'mutex.votes',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        receive(message.kind === 'maekawa.request' ? { ...s, arbiter: idleArbiter } : s, from, message, context),
    }),
  },
  {
    name: 'does-not-yield',
    description: 'ignores INQUIRE',
    rule: 'mutex.votes',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        message.kind === 'maekawa.inquire' ? [s] : receive(s, from, message, context),
    }),
  },
  {
    name: 'leaves-out-the-displaced',
    // The bug needs three requests at node 3. Node 3 has voted for the latest one. The middle one waits at the head of
    // the queue, until the earliest one takes its place.
    where: { quorums: [[1, 2, 3], [2, 3], [3], [3, 4], [3, 5], [3, 6]] },
    description: 'omits Sanders’ correction, as in 1985: a request displaced from the head of the queue gets no FAILED',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) => {
        const [next, ...effects] = receive(s, from, message, context);
        if (message.kind !== 'maekawa.request') return [next, ...effects];
        return [
          next,
          ...effects.filter(
            (effect) => !('to' in effect && effect.to !== from && effect.message.kind === 'maekawa.failed'),
          ),
        ];
      },
    }),
  },
  {
    name: 'does-without-one',
    description: 'enters when one grant is missing',
    rule: 'mutex.votes',
    plant: ({ waitingFor }) => ({ waitingFor: (s, context) => waitingFor(s, context).slice(1) }),
  },
];
