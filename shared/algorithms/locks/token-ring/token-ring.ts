/**
 * The token ring (Le Lann 1977, IFIP Congress, pages 155-160). One token circulates from node to node, and its holder
 * may enter. There are no request messages. If every node wants to enter, an entry costs one message. If none does, the
 * token still costs n messages per round.
 *
 * An unused token would circulate as fast as the links allow, so each idle node holds it for a short pause.
 */
import type { NodeId } from '../../../core/protocol.ts';
import type { Duration } from '../../../core/time.ts';
import type { Context, Lock, Move } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  /** The other nodes in ring order, starting with this node's successor. */
  readonly ring: readonly NodeId[];
  readonly token: boolean;
}
type Timer = 'token-ring.rest';

export const tokenRing = (idlePause: Duration): Lock<State, Message, Timer> => {
  /** Sends the token to the next reachable node. If there is none, this node keeps it and tries again after a pause. */
  function passToken(s: State, { isReachable }: Context): Move<State, Message, Timer> {
    const to = s.ring.find(isReachable);
    if (!s.token) return [s];
    return to === undefined
      ? holdToken(s)
      : [
          { ...s, token: false },
          { to, message: { kind: 'token-ring.token' } },
        ];
  }
  const holdToken = (s: State): Move<State, Message, Timer> => [s, { setTimer: 'token-ring.rest', after: idlePause }];

  return {
    init: (self, others, root) => ({
      ring: [...others.filter((id) => id > self), ...others.filter((id) => id < self)],
      token: self === root,
    }),
    start: (s) => (s.token ? holdToken(s) : [s]),
    request: (s) => [s],
    receive: (s, _, __, { phase }) => (phase === 'idle' ? holdToken({ ...s, token: true }) : [{ ...s, token: true }]),
    release: passToken,
    waitingFor: (s) => (s.token ? [] : s.ring),
    expire: (s, _, context) => (context.phase === 'idle' ? passToken(s, context) : [s]),
    onSessionStart: (s) => [s],
  };
};
