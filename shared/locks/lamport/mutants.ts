/** Bugs planted into Lamport's lock. */
import type { Mutant } from '../lock.ts';
import type { State } from './lamport.ts';
import type { Message } from './messages.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'does-not-queue',
    does: 'acknowledges a request, and does not put it on its queue',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive(s, from, message, here) {
        const [next, ...sends] = receive(s, from, message, here);
        return [message.kind === 'lamport.request' ? { ...next, queue: s.queue } : next, ...sends];
      },
    }),
  },
  {
    name: 'waits-for-nobody',
    does: 'enters when its own request heads its queue, whatever may still come',
    rule: 'mutex.exclusion',
    plant: ({ awaits }) => ({ awaits: (s, here) => awaits({ ...s, acks: new Set(s.others) }, here) }),
  },
  {
    name: 'keeps-what-is-released',
    where: { wants: 'once' },
    does: 'does not take a request off its queue when it is released',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({ receive: (s, from, message, here) => (message.kind === 'lamport.release' ? [s] : receive(s, from, message, here)) }),
  },
];
