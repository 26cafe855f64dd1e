/** Bugs planted into Maekawa's lock. */
import type { Mutant } from '../lock.ts';
import { free } from './arbiter.ts';
import type { State } from './maekawa.ts';
import type { Message } from './messages.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'forgets-the-holder',
    does: 'is an arbiter that grants every request at once',
    rule: 'mutex.votes',
    plant: ({ receive }) => ({
      receive: (s, from, message, here) => receive(message.kind === 'maekawa.request' ? { ...s, arbiter: free } : s, from, message, here),
    }),
  },
  {
    name: 'does-not-yield',
    does: 'does not look at an INQUIRE',
    rule: 'mutex.votes',
    plant: ({ receive }) => ({ receive: (s, from, message, here) => (message.kind === 'maekawa.inquire' ? [s] : receive(s, from, message, here)) }),
  },
  {
    name: 'leaves-out-the-displaced',
    // The third arbiter has granted the third request, the second waits, and the first displaces it.
    where: { quorums: [[1, 2, 3], [2, 3], [3], [3, 4], [3, 5], [3, 6]] },
    does: 'is the original of 1985, without Sanders’ correction: who waits first, and then second, is not told that it failed',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive: (s, from, message, here) => {
        const [next, ...effects] = receive(s, from, message, here);
        if (message.kind !== 'maekawa.request') return [next, ...effects];
        return [next, ...effects.filter((effect) => !('to' in effect && effect.to !== from && effect.message.kind === 'maekawa.failed'))];
      },
    }),
  },
  {
    name: 'does-without-one',
    does: 'enters when one grant is missing',
    rule: 'mutex.votes',
    plant: ({ awaits }) => ({ awaits: (s, here) => awaits(s, here).slice(1) }),
  },
];
