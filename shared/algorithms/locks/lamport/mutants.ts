import type { Mutant } from '../lock.ts';
import type { State } from './lamport.ts';
import type { Message } from './messages.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'does-not-queue',
    description: 'acknowledges a request but does not queue it',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive(s, from, message, context) {
        const [next, ...sends] = receive(s, from, message, context);
        return [message.kind === 'lamport.request' ? { ...next, queue: s.queue } : next, ...sends];
      },
    }),
  },
  {
    name: 'waits-for-nobody',
    description: 'enters when its own request is first in its queue, without waiting for acknowledgements',
    rule: 'mutex.exclusion',
    plant: ({ waitingFor }) => ({ waitingFor: (s, context) => waitingFor({ ...s, acks: new Set(s.others) }, context) }),
  },
  {
    name: 'keeps-what-is-released',
    where: { wants: 'once' },
    description: 'does not remove a released request from its queue',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        message.kind === 'lamport.release' ? [s] : receive(s, from, message, context),
    }),
  },
];
