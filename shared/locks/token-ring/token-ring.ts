/**
 * The token ring (Le Lann 1977, IFIP Congress, pages 155-160): one token goes round, from each process to the next one, and the process that
 * has it may enter. Nobody asks for anything. Where everybody wants to enter, an entry costs one message; where nobody does, the token still
 * goes round, n messages a lap.
 *
 * An unused token would go round as fast as the links carry it, for nothing. So it rests for a moment with each process that does not want it.
 */
import type { NodeId } from '../../protocol.ts';
import type { Duration } from '../../time.ts';
import type { Context, Lock, Move } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  /** Everyone else, in the order of the ring, from the next one on. */
  readonly ring: readonly NodeId[];
  readonly token: boolean;
}
type Timer = 'token-ring.rest';

export const tokenRing = (rest: Duration): Lock<State, Message, Timer> => {
  /** To the next that can be reached; a token that nobody else can have stays here. */
  function pass(s: State, { reaches }: Context): Move<State, Message, Timer> {
    const to = s.ring.find(reaches);
    if (!s.token) return [s];
    return to === undefined
      ? resting(s)
      : [
          { ...s, token: false },
          { to, message: { kind: 'token-ring.token' } },
        ];
  }
  const resting = (s: State): Move<State, Message, Timer> => [s, { set: 'token-ring.rest', after: rest }];

  return {
    init: (self, others, root) => ({ ring: [...others.filter((id) => id > self), ...others.filter((id) => id < self)], token: self === root }),
    start: (s) => (s.token ? resting(s) : [s]),
    request: (s) => [s],
    receive: (s, _, __, { phase }) => (phase === 'idle' ? resting({ ...s, token: true }) : [{ ...s, token: true }]),
    release: pass,
    awaits: (s) => (s.token ? [] : s.ring),
    expire: (s, _, here) => (here.phase === 'idle' ? pass(s, here) : [s]),
    met: (s) => [s],
  };
};
