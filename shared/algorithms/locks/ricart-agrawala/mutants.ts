import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State } from './ricart-agrawala.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'replies-at-once',
    description: 'replies to every request, even in the critical section or with an earlier request of its own',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive(s, from, message, context) {
        const [{ own: _, ...next }, ...sends] = receive({ ...s, own: undefined }, from, message, context);
        return [{ ...next, own: s.own }, ...sends];
      },
    }),
  },
  {
    name: 'forgets-the-deferred',
    description: 'exits without sending the deferred replies',
    rule: 'mutex.progress',
    plant: ({ release }) => ({ release: (s, context) => release({ ...s, deferred: new Set() }, context) }),
  },
  {
    name: 'replies-twice',
    description: 'sends each deferred reply twice',
    rule: 'mutex.counts',
    plant: ({ release }) => ({
      release(s, context) {
        const [next, ...sends] = release(s, context);
        return [next, ...sends, ...sends];
      },
    }),
  },
  {
    name: 'orders-by-time-alone',
    description: 'treats a request with the same timestamp as its own as earlier',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        receive(
          s,
          from,
          'time' in message && message.time === s.own?.time ? { ...message, time: message.time - 1 } : message,
          context,
        ),
    }),
  },
];
