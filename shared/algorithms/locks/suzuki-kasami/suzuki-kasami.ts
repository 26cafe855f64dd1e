/**
 * Suzuki and Kasami's lock (1985, ACM TOCS 3(4):344-349). A node without the token broadcasts a request, so an entry
 * costs n - 1 requests plus the token. A node that already holds the token enters without any message.
 *
 * The token carries the number of each node's last served request (the paper's LN) and the queue of waiting nodes. The
 * queue is FIFO, because with a LIFO queue a node can starve. Requests are numbered by Lamport time, which keeps
 * growing after a restart; a separate counter would start again from zero.
 */
import type { NodeId } from '../../../core/protocol.ts';
import type { Context, Lock, Move, Send } from '../lock.ts';
import type { Message, RequestNumber } from './messages.ts';

export interface State {
  readonly self: NodeId;
  readonly others: readonly NodeId[];
  /** The paper's RN: the latest known request of each node, including this one. */
  readonly requested: ReadonlyMap<NodeId, number>;
  readonly token: { readonly served: readonly RequestNumber[]; readonly queue: readonly NodeId[] } | undefined;
}

const request = (to: NodeId, time: number): Send<Message> => ({ to, message: { kind: 'suzuki-kasami.request', time } });

/**
 * Appends new requests to the token's queue and sends the token to the first reachable node. Unreachable nodes stay in
 * the queue.
 */
function passToken(s: State, { phase, isReachable }: Context): Move<State, Message> {
  if (s.token === undefined || phase !== 'idle') return [s];
  const { served, queue } = s.token;
  const lastServed = (id: NodeId): number => served.find(({ node }) => node === id)?.time ?? -1;
  const joining = s.others.filter((id) => !queue.includes(id) && (s.requested.get(id) ?? -1) > lastServed(id));
  const waiting = [...queue, ...joining];
  const to = waiting.find(isReachable);
  if (to === undefined) return [{ ...s, token: { served, queue: waiting } }];
  const message = { kind: 'suzuki-kasami.token', served, queue: waiting.filter((id) => id !== to) } as const;
  return [
    { ...s, token: undefined },
    { to, message },
  ];
}

/** Records in the token that this node's latest request is served, and passes the token on. */
function release(s: State, context: Context): Move<State, Message> {
  if (s.token === undefined) return [s];
  const own = { node: s.self, time: s.requested.get(s.self) ?? 0 };
  return passToken(
    { ...s, token: { ...s.token, served: [...s.token.served.filter(({ node }) => node !== s.self), own] } },
    context,
  );
}

export const suzukiKasami: Lock<State, Message> = {
  init: (self, others, root) => ({
    self,
    others,
    requested: new Map(),
    token: self === root ? { served: [], queue: [] } : undefined,
  }),

  request: (s, time) => [
    { ...s, requested: new Map(s.requested).set(s.self, time) },
    ...(s.token === undefined ? s.others.map((to) => request(to, time)) : []),
  ],

  receive(s, from, message, context) {
    if (message.kind === 'suzuki-kasami.token') {
      // Not in the paper: a duplicate token may reach a node whose request is already served. Two such nodes would pass
      // it back and forth for ever.
      const isServed = context.phase === 'idle' && s.requested.has(s.self);
      return (isServed ? release : passToken)(
        { ...s, token: { served: message.served, queue: message.queue } },
        context,
      );
    }
    return passToken(
      { ...s, requested: new Map(s.requested).set(from, Math.max(message.time, s.requested.get(from) ?? 0)) },
      context,
    );
  },

  release,
  waitingFor: (s) => (s.token === undefined ? s.others : []),
  onSuspicionChange: (s, _, context) => passToken(s, context),

  // Not in the paper: drop the request of the peer's earlier incarnation, and repeat this node's request.
  onSessionStart(s, peer, _, context) {
    const token = s.token && { ...s.token, queue: s.token.queue.filter((id) => id !== peer) };
    const reset = { ...s, token, requested: new Map([...s.requested].filter(([id]) => id !== peer)) };
    const isWaiting = context.phase === 'wanted' && token === undefined;
    return isWaiting ? [reset, request(peer, s.requested.get(s.self) ?? 0)] : passToken(reset, context);
  },
};
