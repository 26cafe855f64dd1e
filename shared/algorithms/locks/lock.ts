/**
 * The interface of a mutual exclusion algorithm. As in the papers, an algorithm is a pure state machine that assumes
 * perfect FIFO links, which `shared/algorithms/retransmission/sessions.ts` provides. The papers also assume that no node restarts; one
 * extra method, `onSessionStart`, handles restarts. The workload and the critical section are the same for all locks:
 * see `shared/algorithms/locks/mutex-protocol.ts`.
 */
import type { FencingToken, NodeId, Term } from '../../core/protocol.ts';
import type { Duration, MonoTime } from '../../core/time.ts';
import type { MutexEvent } from './events.ts';

/** A request's position in the total order of requests (Lamport 1978): by Lamport time, with ties broken by node id. */
export interface RequestStamp {
  readonly time: number;
  readonly node: NodeId;
}
export const precedes = (a: RequestStamp, b: RequestStamp): boolean =>
  a.time < b.time || (a.time === b.time && a.node < b.node);

/** A message from a node to itself is delivered immediately and does not count towards the message cost. */
export interface Send<M> {
  readonly to: NodeId;
  readonly message: M;
}
export type LockEffect<M, T extends string = string> =
  | Send<M>
  | { readonly setTimer: T; readonly after: Duration }
  | { readonly clearTimer: T }
  | { readonly emit: MutexEvent };

/** The result of a step: the next state, followed by the effects. */
export type Move<S, M, T extends string = string> = readonly [state: S, ...effects: readonly LockEffect<M, T>[]];

/**
 * How a session starts. `first`: the nodes are new to each other. `survivor`: this node knew an earlier incarnation of
 * the peer. `newcomer`: the peer knew an earlier incarnation of this node, or has treated it as crashed.
 */
export type SessionStart = 'first' | 'survivor' | 'newcomer';

/** The node state that every lock may read. */
export interface Context {
  readonly phase: 'idle' | 'wanted' | 'held';
  /** Number of the latest request of this incarnation, from 1. */
  readonly request: number;
  /** The leader acts as coordinator, and replaces a lost token. */
  readonly leader: { readonly id: NodeId; readonly term: Term } | undefined;
  readonly suspects: ReadonlySet<NodeId>;
  /** `now` is the node's monotonic clock, and `time` is its Lamport time. */
  readonly now: MonoTime;
  readonly time: number;
  /**
   * True if the received message was delayed, for example because it or an earlier message was lost and retransmitted.
   */
  readonly late: boolean;
  /**
   * Whether a message sent to the peer now is expected to arrive: the session is established and the peer is not
   * suspected.
   */
  readonly isReachable: (peer: NodeId) => boolean;
}

/**
 * A lock algorithm. The functions are declared as methods, because TypeScript then accepts a lock with its own message
 * type where a lock of any message type is expected. That is sound only because a lock never receives another lock's
 * messages.
 */
export interface Lock<S, M, T extends string = string> {
  /**
   * `root` is the coordinator or the first token holder; other locks ignore it. `previous` is the final state of the
   * previous epoch (the lifetime of one coordinator or token).
   */
  init(self: NodeId, others: readonly NodeId[], root: NodeId, previous?: S): S;
  /** The node requests the critical section at Lamport time `time`. */
  request(state: S, time: number, context: Context): Move<S, M, T>;
  receive(state: S, from: NodeId, message: M, context: Context): Move<S, M, T>;
  /** The node has exited the critical section. */
  release(state: S, context: Context): Move<S, M, T>;
  /**
   * The peers that this node is waiting for. If the lock has no `enter` method, the node enters when this list is
   * empty.
   */
  waitingFor(state: S, context: Context): readonly NodeId[];
  /** Not in the papers: a session with the peer has started. No earlier message to or from the peer counts any more. */
  onSessionStart(state: S, peer: NodeId, how: SessionStart, context: Context): Move<S, M, T>;
  /** Enters the critical section and returns the fencing token. Returns undefined if the node may not enter yet. */
  enter?(state: S, context: Context): readonly [state: S, token: FencingToken | null] | undefined;
  /** The term of the current fencing tokens, as far as this node knows. Defaults to the leader's term. */
  term?(state: S): Term | undefined;
  /** Not in the papers: called when the node or an epoch starts. */
  start?(state: S): Move<S, M, T>;
  expire?(state: S, timer: T, context: Context): Move<S, M, T>;
  /** The leader has changed. `context.leader` is the new one, if any. */
  onLeaderChange?(state: S, context: Context): Move<S, M, T>;
  /** The failure detector has started or stopped suspecting the peer. `context.suspects` shows which. */
  onSuspicionChange?(state: S, peer: NodeId, context: Context): Move<S, M, T>;
  /**
   * A suspected peer is treated as crashed, and its session then ends. Returns undefined if the lock has nothing to
   * take back from the peer: the session then continues, and loses no message. Called only if `onCrash` is `suspect`.
   */
  onPeerCrash?(state: S, peer: NodeId, context: Context): Move<S, M, T> | undefined;
}

/** The same effects with another state. A wrapper of a lock puts its own state in place of the lock's. */
export function withState<S, M, T extends string>(move: Move<unknown, M, T>, state: S): Move<S, M, T> {
  // `move.with(0, state)` is several times slower in V8.
  const copy = move.slice();
  copy[0] = state;
  return copy as unknown as Move<S, M, T>;
}

/** The same state, with each message that is sent replaced by the result of `change`. */
export function mapMessages<S, M, N, T extends string>(
  move: Move<S, M, T>,
  change: (send: Send<M>) => N,
): Move<S, N, T> {
  if (move.length === 1) return move as unknown as Move<S, N, T>;
  const mapItem = (item: unknown, i: number): unknown =>
    i > 0 && 'to' in (item as LockEffect<M, T>) ? { to: (item as Send<M>).to, message: change(item as Send<M>) } : item;
  return move.map(mapItem) as unknown as Move<S, N, T>;
}

export const noNodes: ReadonlySet<NodeId> = new Set();
export { excluding, including } from '../../core/sets.ts';

/**
 * A deliberate bug for mutation testing. `plant` replaces methods of the algorithm, and the invariant named in `rule`
 * must detect the bug.
 */
export interface Mutant<S, M, T extends string = string> {
  readonly name: string;
  readonly description: string;
  readonly rule: string;
  /**
   * The workload and quorums that expose the bug. The default is five nodes that request again as soon as they exit.
   * That default can hide a bug that forgets a request, because a new request follows.
   */
  readonly where?: { readonly wants?: 'now-and-then' | 'once'; readonly quorums?: readonly (readonly number[])[] };
  plant(algorithm: Lock<S, M, T>): Partial<Lock<S, M, T>>;
}
