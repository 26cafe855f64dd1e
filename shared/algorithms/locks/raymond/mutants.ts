import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State } from './raymond.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'keeps-the-token',
    description: 'passes the token on but also keeps it',
    rule: 'mutex.exclusion',
    plant: ({ release }) => ({
      release(s, context) {
        const [next, ...sends] = release(s, context);
        return [{ ...next, holder: s.holder }, ...sends];
      },
    }),
  },
  {
    name: 'enters-without-it',
    description: 'enters as soon as it has requested the token',
    rule: 'mutex.exclusion',
    plant: () => ({ waitingFor: () => [] }),
  },
  {
    name: 'asks-once-only',
    description: 'passes the token on and does not request it back for the nodes still in its queue',
    rule: 'mutex.progress',
    plant: ({ release }) => ({
      release(s, context) {
        const [next, ...sends] = release(s, context);
        return [{ ...next, asked: true }, ...sends.slice(0, 1)];
      },
    }),
  },
];
