/**
 * Suzuki and Kasami (1985, ACM TOCS 3(4):344-349): a process that wants to enter and has no token asks everyone for it, n - 1 messages and the
 * token; one that has it already enters for nothing.
 *
 * The token bears the number of each process's last request that was served (the paper's LN), and the queue of those whose turn is next. The
 * queue is first come, first served: where the last to come is served first, as in one published example, a process may wait for ever.
 * Requests are numbered by Lamport time, which goes on where a process starts anew, as a count of its own would not.
 */
import type { NodeId } from '../../protocol.ts';
import type { Context, Lock, Move, Send } from '../lock.ts';
import type { Message, Numbered } from './messages.ts';

export interface State {
  readonly self: NodeId;
  readonly others: readonly NodeId[];
  /** The paper's RN: the newest request heard of from each, one's own among them. */
  readonly requested: ReadonlyMap<NodeId, number>;
  readonly token: { readonly served: readonly Numbered[]; readonly queue: readonly NodeId[] } | undefined;
}

const request = (to: NodeId, time: number): Send<Message> => ({ to, message: { kind: 'suzuki-kasami.request', time } });

/** What is asked for joins the queue at its end, and the first in it gets the token. One that cannot be reached yet stays in the queue. */
function serve(s: State, { phase, reaches }: Context): Move<State, Message> {
  if (s.token === undefined || phase !== 'idle') return [s];
  const { served, queue } = s.token;
  const last = (id: NodeId): number => served.find(({ node }) => node === id)?.time ?? -1;
  const joining = s.others.filter((id) => !queue.includes(id) && (s.requested.get(id) ?? -1) > last(id));
  const waiting = [...queue, ...joining];
  const to = waiting.find(reaches);
  if (to === undefined) return [{ ...s, token: { served, queue: waiting } }];
  const message = { kind: 'suzuki-kasami.token', served, queue: waiting.filter((id) => id !== to) } as const;
  return [
    { ...s, token: undefined },
    { to, message },
  ];
}

export const suzukiKasami: Lock<State, Message> = {
  init: (self, others, root) => ({ self, others, requested: new Map(), token: self === root ? { served: [], queue: [] } : undefined }),

  request: (s, time) => [
    { ...s, requested: new Map(s.requested).set(s.self, time) },
    ...(s.token === undefined ? s.others.map((to) => request(to, time)) : []),
  ],

  receive(s, from, message, here) {
    if (message.kind === 'suzuki-kasami.token') return serve({ ...s, token: { served: message.served, queue: message.queue } }, here);
    return serve({ ...s, requested: new Map(s.requested).set(from, Math.max(message.time, s.requested.get(from) ?? 0)) }, here);
  },

  release(s, here) {
    if (s.token === undefined) return [s];
    const own = { node: s.self, time: s.requested.get(s.self) ?? 0 };
    return serve({ ...s, token: { ...s.token, served: [...s.token.served.filter(({ node }) => node !== s.self), own] } }, here);
  },

  awaits: (s) => (s.token === undefined ? s.others : []),
  judged: (s, _, here) => serve(s, here),

  // Beside the paper: what an earlier start asked for is void, and this one has not heard what is asked.
  met(s, peer, _, here) {
    const token = s.token && { ...s.token, queue: s.token.queue.filter((id) => id !== peer) };
    const forgotten = { ...s, token, requested: new Map([...s.requested].filter(([id]) => id !== peer)) };
    const isWaiting = here.phase === 'wanted' && token === undefined;
    return isWaiting ? [forgotten, request(peer, s.requested.get(s.self) ?? 0)] : serve(forgotten, here);
  },
};
