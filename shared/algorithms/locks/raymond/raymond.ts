/**
 * Raymond's lock (1989, ACM TOCS 7(1):61-77). The nodes form a tree, and each knows only which neighbour leads to the
 * token. A node queues its own request and those of its neighbours, and sends one request towards the token for all of
 * them. The token returns along the same path and each node that passes it on then points to the neighbour that
 * received it. An entry costs at most twice the diameter of the tree.
 *
 * A crashed node splits the tree. The nodes that are cut off from the token wait until the crashed node restarts. If it
 * held the token, they wait until the leader creates a new one.
 */
import type { NodeId } from '../../../core/protocol.ts';
import type { Context, Lock, LockEffect, Move } from '../lock.ts';
import type { Message } from './messages.ts';
import { nextHop, type TreeShape } from './trees.ts';

export interface State {
  readonly self: NodeId;
  /** The paper's HOLDER: the neighbour in the direction of the token, or this node if it holds the token. */
  readonly holder: NodeId;
  /** The paper's REQUEST_Q: the requesting neighbours, and possibly this node. */
  readonly queue: readonly NodeId[];
  /** The paper's ASKED: whether this node has sent a request to `holder` and has not received the token since. */
  readonly asked: boolean;
}

/** An unreachable neighbour is skipped and stays in the queue, because a token sent to it would be lost. */
const firstReachable = ({ self, queue }: State, { isReachable }: Context): NodeId | undefined =>
  queue.find((id) => id === self || isReachable(id));
const enqueue = (s: State, node: NodeId): State => (s.queue.includes(node) ? s : { ...s, queue: [...s.queue, node] });
const dequeue = (s: State, node: NodeId): State => ({ ...s, queue: s.queue.filter((id) => id !== node) });

/** The paper's routines ASSIGN_PRIVILEGE (pass the token on), then MAKE_REQUEST (ask for the token). */
function assignPrivilege(s: State, context: Context): Move<State, Message> {
  const to = firstReachable(s, context);
  if (s.holder !== s.self || to === undefined || to === s.self || context.phase === 'held')
    return makeRequest(s, context);
  const [next, ...requests] = makeRequest({ ...dequeue(s, to), holder: to, asked: false }, context);
  return [next, { to, message: { kind: 'raymond.token' } }, ...requests];
}

function makeRequest(s: State, context: Context): Move<State, Message> {
  const shouldRequest = s.holder !== s.self && !s.asked && firstReachable(s, context) !== undefined;
  const request: LockEffect<Message> = { to: s.holder, message: { kind: 'raymond.request' } };
  return shouldRequest ? [{ ...s, asked: true }, request] : [s];
}

export const raymond = (tree: TreeShape): Lock<State, Message> => ({
  init(self, others, root) {
    const members = [...others, self].toSorted((a, b) => a - b);
    return { self, holder: nextHop(tree, members, self, root) ?? self, queue: [], asked: false };
  },

  request: (s, _, context) => assignPrivilege(enqueue(s, s.self), context),

  receive: (s, from, message, context) =>
    message.kind === 'raymond.request'
      ? assignPrivilege(enqueue(s, from), context)
      : assignPrivilege({ ...s, holder: s.self, asked: false }, context),

  release: (s, context) => assignPrivilege(dequeue(s, s.self), context),

  waitingFor: (s, context) =>
    (s.holder !== s.self
      ? [s.holder]
      : [firstReachable(s, context)].filter((id) => id !== undefined && id !== s.self)) as readonly NodeId[],
  onSuspicionChange: (s, _, context) => assignPrivilege(s, context),

  // Not in the paper: drop the request of the peer's earlier incarnation. If the peer is HOLDER, repeat this node's
  // request.
  onSessionStart: (s, peer, _, context) =>
    assignPrivilege({ ...dequeue(s, peer), asked: s.asked && s.holder !== peer }, context),
});
