/** Bugs planted into the token ring. */
import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State } from './token-ring.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'keeps-the-token',
    does: 'hands the token on, and keeps it',
    rule: 'mutex.exclusion',
    plant: ({ release }) => ({
      release(s, here) {
        const [next, ...sends] = release(s, here);
        return [{ ...next, token: s.token }, ...sends];
      },
    }),
  },
  {
    name: 'enters-without-it',
    does: 'enters wherever the token is',
    rule: 'mutex.exclusion',
    plant: () => ({ awaits: () => [] }),
  },
  {
    name: 'loses-the-token',
    does: 'leaves, and does not hand the token on',
    rule: 'mutex.progress',
    plant: () => ({ release: (s) => [{ ...s, token: false }] }),
  },
];
