/** Bugs planted into the central lock with leases. */
import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State, Timer } from './words.ts';

export const mutants: readonly Mutant<State, Message, Timer>[] = [
  {
    name: 'forgets-the-holder',
    does: 'grants every request at once',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive: (s, from, message, here) => receive(message.kind === 'central-lease.request' ? { ...s, holder: undefined } : s, from, message, here),
    }),
  },
  {
    name: 'forgets-who-waits',
    does: 'forgets its queue when somebody leaves',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive: (s, from, message, here) =>
        receive(message.kind === 'central-lease.release' ? { ...s, queue: s.queue.slice(1) } : s, from, message, here),
    }),
  },
  {
    name: 'releases-twice',
    does: 'releases twice',
    rule: 'mutex.counts',
    plant: ({ release }) => ({
      release(s, here) {
        const [next, ...sends] = release(s, here);
        return [next, ...sends, ...sends.filter((effect) => 'to' in effect)];
      },
    }),
  },
];
