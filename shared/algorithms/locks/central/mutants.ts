import { type Mutant, noNodes } from '../lock.ts';
import type { State } from './central.ts';
import type { Message } from './messages.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'forgets-the-holder',
    description: 'grants every request at once',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        receive(message.kind === 'central.request' ? { ...s, inside: noNodes } : s, from, message, context),
    }),
  },
  {
    name: 'forgets-who-waits',
    description: 'drops the first waiting request when a node exits',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        receive(message.kind === 'central.release' ? { ...s, queue: s.queue.slice(1) } : s, from, message, context),
    }),
  },
  {
    name: 'asks-twice',
    description: 'sends RELEASE twice',
    rule: 'mutex.counts',
    plant: ({ release }) => ({
      release(s, context) {
        const [next, ...sends] = release(s, context);
        return [next, ...sends, ...sends];
      },
    }),
  },
];
