import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State } from './token-ring.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'keeps-the-token',
    description: 'passes the token on but also keeps it',
    rule: 'mutex.exclusion',
    plant: ({ release }) => ({
      release(s, context) {
        const [next, ...sends] = release(s, context);
        return [{ ...next, token: s.token }, ...sends];
      },
    }),
  },
  {
    name: 'enters-without-it',
    description: 'enters without the token',
    rule: 'mutex.exclusion',
    plant: () => ({ waitingFor: () => [] }),
  },
  {
    name: 'loses-the-token',
    description: 'exits without passing the token on',
    rule: 'mutex.progress',
    plant: () => ({ release: (s) => [{ ...s, token: false }] }),
  },
];
