/** Bugs planted into Carvalho and Roucairol's lock. */
import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State } from './roucairol-carvalho.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'keeps-the-permission',
    where: { wants: 'now-and-then' },
    does: 'gives a permission away, and keeps it',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive(s, from, message, here) {
        const [next, ...sends] = receive(s, from, message, here);
        return [message.kind === 'roucairol-carvalho.request' ? { ...next, permissions: s.permissions } : next, ...sends];
      },
    }),
  },
  {
    name: 'does-not-ask-again',
    where: { wants: 'now-and-then' },
    does: 'gives a permission away that it wants itself, and does not ask for it again',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive(s, from, message, here) {
        const [next, ...sends] = receive(s, from, message, here);
        return [next, ...sends.slice(0, 1)];
      },
    }),
  },
  {
    name: 'gives-while-inside',
    does: 'gives a permission away while it is inside',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive(s, from, message, here) {
        const [next, ...sends] = receive(here.phase === 'held' ? { ...s, own: undefined } : s, from, message, here);
        return [{ ...next, own: s.own }, ...sends];
      },
    }),
  },
];
