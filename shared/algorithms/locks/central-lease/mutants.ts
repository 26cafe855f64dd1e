import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State, Timer } from './types.ts';

export const mutants: readonly Mutant<State, Message, Timer>[] = [
  {
    name: 'forgets-the-holder',
    description: 'grants every request at once',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        receive(message.kind === 'central-lease.request' ? { ...s, holder: undefined } : s, from, message, context),
    }),
  },
  {
    name: 'forgets-who-waits',
    description: 'drops the first waiting request when a node exits',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        receive(
          message.kind === 'central-lease.release' ? { ...s, queue: s.queue.slice(1) } : s,
          from,
          message,
          context,
        ),
    }),
  },
  {
    name: 'releases-twice',
    description: 'sends RELEASE twice',
    rule: 'mutex.counts',
    plant: ({ release }) => ({
      release(s, context) {
        const [next, ...sends] = release(s, context);
        return [next, ...sends, ...sends.filter((effect) => 'to' in effect)];
      },
    }),
  },
];
