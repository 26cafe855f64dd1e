/**
 * Raymond (1989, ACM TOCS 7(1):61-77): processes form a tree, and each knows only which neighbour leads to the token. It asks that neighbour,
 * once, on behalf of itself and of those who asked it, whom it queues. The token comes back the same way and turns the pointers round. An
 * entry costs at most twice the diameter of the tree.
 *
 * A crashed process cuts the tree: those beyond it wait until it is back, or until the token was lost with it and there is a new one.
 */
import type { NodeId } from '../../protocol.ts';
import type { Context, Lock, LockEffect, Move } from '../lock.ts';
import type { Message } from './messages.ts';
import { type Shape, towards } from './trees.ts';

export interface State {
  readonly self: NodeId;
  /** The paper's HOLDER: the neighbour on whose side the token is, or this process itself. */
  readonly holder: NodeId;
  /** The paper's REQUEST_Q: who asked, this process itself among them. */
  readonly queue: readonly NodeId[];
  /** The paper's ASKED. */
  readonly asked: boolean;
}

/** A neighbour that cannot be reached yet stays in the queue: the token would be lost on the way. */
const first = ({ self, queue }: State, { reaches }: Context): NodeId | undefined => queue.find((id) => id === self || reaches(id));
const joined = (s: State, node: NodeId): State => (s.queue.includes(node) ? s : { ...s, queue: [...s.queue, node] });
const left = (s: State, node: NodeId): State => ({ ...s, queue: s.queue.filter((id) => id !== node) });

/** ASSIGN_PRIVILEGE, then MAKE_REQUEST. */
function serve(s: State, here: Context): Move<State, Message> {
  const to = first(s, here);
  if (s.holder !== s.self || to === undefined || to === s.self || here.phase === 'held') return ask(s, here);
  const [next, ...asks] = ask({ ...left(s, to), holder: to, asked: false }, here);
  return [next, { to, message: { kind: 'raymond.token' } }, ...asks];
}

function ask(s: State, here: Context): Move<State, Message> {
  const isWorth = s.holder !== s.self && !s.asked && first(s, here) !== undefined;
  const request: LockEffect<Message> = { to: s.holder, message: { kind: 'raymond.request' } };
  return isWorth ? [{ ...s, asked: true }, request] : [s];
}

export const raymond = (tree: Shape): Lock<State, Message> => ({
  init(self, others, root) {
    const members = [...others, self].toSorted((a, b) => a - b);
    return { self, holder: towards(tree, members, self, root) ?? self, queue: [], asked: false };
  },

  request: (s, _, here) => serve(joined(s, s.self), here),

  receive: (s, from, message, here) =>
    message.kind === 'raymond.request' ? serve(joined(s, from), here) : serve({ ...s, holder: s.self, asked: false }, here),

  release: (s, here) => serve(left(s, s.self), here),

  awaits: (s, here) => (s.holder !== s.self ? [s.holder] : [first(s, here)].filter((id) => id !== undefined && id !== s.self)) as readonly NodeId[],
  judged: (s, _, here) => serve(s, here),

  // Beside the paper: what an earlier start asked is void, and this one has not heard what is asked.
  met: (s, peer, _, here) => serve({ ...left(s, peer), asked: s.asked && s.holder !== peer }, here),
});
