import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State } from './roucairol-carvalho.ts';

export const mutants: readonly Mutant<State, Message>[] = [
  {
    name: 'keeps-the-permission',
    where: { wants: 'now-and-then' },
    description: 'sends a permission but also keeps it',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive(s, from, message, context) {
        const [next, ...sends] = receive(s, from, message, context);
        return [
          message.kind === 'roucairol-carvalho.request' ? { ...next, permissions: s.permissions } : next,
          ...sends,
        ];
      },
    }),
  },
  {
    name: 'does-not-ask-again',
    where: { wants: 'now-and-then' },
    description: 'sends a permission that it still needs, and does not request it again',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive(s, from, message, context) {
        const [next, ...sends] = receive(s, from, message, context);
        return [next, ...sends.slice(0, 1)];
      },
    }),
  },
  {
    name: 'gives-while-inside',
    description: 'sends a permission while it is in the critical section',
    rule: 'mutex.exclusion',
    plant: ({ receive }) => ({
      receive(s, from, message, context) {
        const [next, ...sends] = receive(
          context.phase === 'held' ? { ...s, own: undefined } : s,
          from,
          message,
          context,
        );
        return [{ ...next, own: s.own }, ...sends];
      },
    }),
  },
];
