/**
 * What an algorithm of mutual exclusion is, as its paper has it: pure, over links that lose, double and reorder nothing, between
 * processes that do not start anew. `links/sessions.ts` provides such links. What the papers leave out, that a peer may start anew,
 * is one method: `met`. When a process wants the critical section, and what it does inside, is the same for all: `contention.ts`.
 */
import type { FencingToken, NodeId, Term } from '../protocol.ts';
import type { Duration, MonoTime } from '../time.ts';
import type { MutexEvent } from './events.ts';

/** A request's place in the order of all requests (Lamport 1978): by logical time, and by process number where two times are equal. */
export interface Stamp {
  readonly time: number;
  readonly node: NodeId;
}
export const precedes = (a: Stamp, b: Stamp): boolean => a.time < b.time || (a.time === b.time && a.node < b.node);

/** A message to oneself is no message: it is received at once, and costs nothing. */
export interface Send<M> {
  readonly to: NodeId;
  readonly message: M;
}
export type LockEffect<M, T extends string = string> =
  | Send<M>
  | { readonly set: T; readonly after: Duration }
  | { readonly clear: T }
  | { readonly tell: MutexEvent };

/** The next state, and what is to be done. */
export type Move<S, M, T extends string = string> = readonly [state: S, ...effects: readonly LockEffect<M, T>[]];

/** How a session with a peer begins: the two are new to each other, or this process has outlived an earlier start of the peer, or the peer one of this. */
export type Meeting = 'first' | 'survivor' | 'newcomer';

/** Where the process stands, whichever the lock: read only. */
export interface Context {
  readonly phase: 'idle' | 'wanted' | 'held';
  /** Numbers the requests of this start of the process, from 1. */
  readonly request: number;
  /** Who leads, and so serves as coordinator and looks after a token. */
  readonly leader: { readonly id: NodeId; readonly term: Term } | undefined;
  readonly suspects: ReadonlySet<NodeId>;
  /** Its own monotonic counter, and its Lamport time. */
  readonly now: MonoTime;
  readonly time: number;
  /** What is received was held up: a frame was lost, and sent again. */
  readonly late: boolean;
  /** Whether what is said to this process now arrives, as far as is known: it was met, and is not suspected. */
  readonly reaches: (peer: NodeId) => boolean;
}

/** Methods, so that a lock that understands only its own messages stands for any: it is never given those of another. */
export interface Lock<S, M, T extends string = string> {
  /** `root` is where a coordinator or a token is at first; locks without one do not look at it. `before` is what an earlier epoch left. */
  init(self: NodeId, others: readonly NodeId[], root: NodeId, before?: S): S;
  /** The process wants to enter; `time` is its Lamport time. */
  request(state: S, time: number, here: Context): Move<S, M, T>;
  receive(state: S, from: NodeId, message: M, here: Context): Move<S, M, T>;
  /** The process has left. */
  release(state: S, here: Context): Move<S, M, T>;
  /** Whose word is missing. Unless the lock has a method `enter`, the process enters once that is nobody's. */
  awaits(state: S, here: Context): readonly NodeId[];
  /** Beside the paper: a session with this peer begins, and nothing that was said before it counts. */
  met(state: S, peer: NodeId, how: Meeting, here: Context): Move<S, M, T>;
  /** The process goes in, with this fencing token, if it may. */
  enter?(state: S, here: Context): readonly [state: S, token: FencingToken | null] | undefined;
  /** Of which term the fencing tokens are that it gives now, as far as this process knows; that of the leader where the method is left out. */
  term?(state: S): Term | undefined;
  /** Beside the paper: whatever must be done as the process starts. */
  start?(state: S): Move<S, M, T>;
  expire?(state: S, timer: T, here: Context): Move<S, M, T>;
  /** Who leads has changed: `here` says who does, if anybody. */
  led?(state: S, here: Context): Move<S, M, T>;
  /** The failure detector has changed its mind about a peer: `here` says to what. */
  judged?(state: S, peer: NodeId, here: Context): Move<S, M, T>;
  /** A peer that is suspected is taken for crashed, where the configuration says so. */
  crashed?(state: S, peer: NodeId, here: Context): Move<S, M, T>;
}

export const nobody: ReadonlySet<NodeId> = new Set();
export { excluding, including } from '../model/sets.ts';

/** A planted bug: the paper with one method replaced, and the rule that has to name it. */
export interface Mutant<S, M, T extends string = string> {
  readonly name: string;
  readonly does: string;
  readonly rule: string;
  /** Where it shows, if not among five who want in again at once, each new request taking the place of what was forgotten. */
  readonly where?: { readonly wants?: 'now-and-then' | 'once'; readonly quorums?: readonly (readonly number[])[] };
  plant(paper: Lock<S, M, T>): Partial<Lock<S, M, T>>;
}
