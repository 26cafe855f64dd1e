import type { Mutant } from '../lock.ts';
import type { Message } from './messages.ts';
import type { State } from './suzuki-kasami.ts';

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
    name: 'serves-the-last-first',
    description: 'puts the newest requests at the head of the queue',
    rule: 'mutex.bypass',
    plant: ({ release }) => ({
      release(s, context) {
        const { token } = s;
        if (token === undefined) return release(s, context);
        const lastServed = (id: (typeof s.others)[number]): number =>
          token.served.find(({ node }) => node === id)?.time ?? -1;
        const joining = s.others.filter(
          (id) => !token.queue.includes(id) && (s.requested.get(id) ?? -1) > lastServed(id),
        );
        return release({ ...s, token: { ...token, queue: [...joining, ...token.queue] } }, context);
      },
    }),
  },
  {
    name: 'forgets-who-waits',
    description: 'discards the queue of a token that it receives',
    rule: 'mutex.progress',
    plant: ({ receive }) => ({
      receive: (s, from, message, context) =>
        message.kind === 'suzuki-kasami.token'
          ? receive(
              { ...s, requested: new Map([...s.requested].slice(0, 1)) },
              from,
              { ...message, queue: [] },
              context,
            )
          : receive(s, from, message, context),
    }),
  },
];
