/**
 * The history of a run: the events that checkers check, the command line prints and the console collects.
 *
 * Simulated and real runs record the same events. Housekeeping messages, such as heartbeats, are not recorded. An
 * event's fields are stored flat, next to those of its header. Protocols emit most events; the runtime adds those that
 * only it can observe, such as a new clock segment or the outcome of a message.
 */
import type { ClockFault } from '../algorithms/clocks/oscillator.ts';
import type { LamportTime } from '../algorithms/logical-clocks/lamport.ts';
import type { Stamp } from '../algorithms/logical-clocks/stamp.ts';
import type { Incarnation, NodeId } from '../core/protocol.ts';
import type { ClockTime, Duration, TrueTime } from '../core/time.ts';
import type { LinkFaultRecord } from './faults/link-event.ts';
import type { DropReason } from './faults/link-rules.ts';
import type { Node } from './node/node.ts';
import type { ClockSegment } from './oracle.ts';

/**
 * The node of an event, and the event's time: true time, the node's disciplined (corrected) clock and its logical
 * clocks.
 */
export interface EventHeader extends Stamp {
  /**
   * Increases by one with each event of a node's incarnation. The console renumbers the events of all nodes in one
   * sequence.
   */
  readonly seq: number;
  readonly node: NodeId;
  readonly incarnation: Incarnation;
  readonly trueUs: TrueTime;
  readonly clockUs: ClockTime;
}

/** The events that the runtime records, in addition to those that protocols emit. */
export type RuntimeEvent =
  | { readonly kind: 'node.started'; readonly name: string; readonly role: string }
  | { readonly kind: 'node.stopped'; readonly how: 'left' | 'crashed' }
  | ({ readonly kind: 'clock.fault' } & ClockFault)
  /**
   * From now on the node reports a clock that is `by` ahead of its own, to the nodes in `to`, or to all if `to` is
   * empty.
   */
  | { readonly kind: 'node.lies'; readonly by: Duration; readonly to: readonly NodeId[] }
  /** A link fault starts on the node's outgoing messages to the listed peers, or to all peers if none is listed. */
  | ({ readonly kind: 'link.shaped' } & LinkFaultRecord)
  /**
   * Commit wait: a transaction's timestamp is the latest time that the error bound allows. It commits once that time
   * has certainly passed.
   */
  | { readonly kind: 'transaction.stamped'; readonly timestamp: ClockTime; readonly bound: Duration }
  | { readonly kind: 'transaction.committed'; readonly timestamp: ClockTime; readonly waited: Duration }
  /** A new clock segment starts: see `shared/runtime/oracle.ts`. */
  | ({ readonly kind: 'clock.line' } & Omit<ClockSegment, 'trueUs'>)
  | { readonly kind: 'message.sent'; readonly to: NodeId; readonly message: Node['message'] }
  /** `sentLamport` is the Lamport time of the send event, and identifies that event. */
  | {
      readonly kind: 'message.received';
      readonly from: NodeId;
      readonly message: Node['message'];
      readonly delayUs: number;
      readonly sentLamport: LamportTime;
    }
  | {
      readonly kind: 'message.dropped';
      readonly to: NodeId;
      readonly message: Node['message'];
      readonly why: DropReason;
    }
  | { readonly kind: 'message.unanswered'; readonly to: NodeId; readonly message: Node['message'] };

export type EventBody = Node['event'] | RuntimeEvent;
/**
 * Event fields that clash with header fields. If there are any, `HistoryEvent` becomes `never` and the code does not
 * compile.
 */
type ClashingFields = EventBody extends infer H
  ? H extends unknown
    ? Extract<keyof H, keyof EventHeader>
    : never
  : never;
/** Merges an intersection into one object type, which is assignable to a type with an index signature. */
type Merged<T> = { [K in keyof T]: T[K] };
export type HistoryEvent = [ClashingFields] extends [never] ? Merged<EventHeader & EventBody> : never;
/** Events of one kind, or of several. */
export type EventOf<K extends HistoryEvent['kind']> = Extract<HistoryEvent, { kind: K }>;

type KindOf<Topic extends string> = Extract<HistoryEvent['kind'], `${Topic}.${string}`>;

/** Builds a predicate for the event kinds of one topic. The compiler rejects an incomplete list. */
function topicPredicate<Topic extends string>(
  kinds: Readonly<Record<KindOf<Topic>, true>>,
): (kind: string) => kind is KindOf<Topic> {
  const all = new Set(Object.keys(kinds));
  return (kind): kind is KindOf<Topic> => all.has(kind);
}

/** Events about the outcome of a single message. */
export const isMessageEvent = topicPredicate<'message'>({
  'message.sent': true,
  'message.received': true,
  'message.dropped': true,
  'message.unanswered': true,
});
/** Clock events that are common to all clock algorithms. */
export const isClockEvent = topicPredicate<'clock'>({
  'clock.line': true,
  'clock.fault': true,
  'clock.status': true,
  'clock.fitted': true,
});
/** Events that are common to all election algorithms. */
export const isElectionEvent = topicPredicate<'election'>({
  'election.elected': true,
  'election.forgotten': true,
  'election.started': true,
  'election.stepped-down': true,
  'election.stale': true,
  'election.skipped': true,
  'election.orphan': true,
  'election.granted': true,
  'election.refused': true,
  'election.lease': true,
});
/** Events that are common to all mutual exclusion algorithms. */
export const isMutexEvent = topicPredicate<'mutex'>({
  'mutex.requested': true,
  'mutex.entered': true,
  'mutex.exited': true,
  'mutex.blocked': true,
  'mutex.skipped': true,
  'mutex.lapsed': true,
  'mutex.reclaimed': true,
  'mutex.regenerated': true,
  'mutex.refused': true,
  'mutex.recovered': true,
  'mutex.written': true,
  'mutex.fenced': true,
  'mutex.unwritten': true,
});

/**
 * Whether the event shows that a node has left its lock for a new one, which knows nothing of its request. A node that
 * has missed that switch, and adopts it with a later one, shows this only when it opens the lock.
 */
export const endsRequest = (event: {
  readonly kind: string;
  readonly generation?: unknown;
  readonly number?: unknown;
}): boolean => event.kind === 'node.opened' || (event.kind === 'node.switched' && event.generation === event.number);

/**
 * Events that the console adds under a node's id: a command, its result, and that the node's events stopped or
 * resumed. They do not show that the node is alive, and checkers ignore them.
 */
export const noteKinds = ['command.given', 'command.result', 'node.silent', 'node.heard'] as const;
export type Note = (typeof noteKinds)[number];
const notes: ReadonlySet<string> = new Set(noteKinds);
export const isNote = (kind: string): boolean => notes.has(kind);
export const isCommandNote = (kind: string): boolean => kind === 'command.given' || kind === 'command.result';

/** The outcomes of the messages of one kind, counted when they are passed to the link. */
export interface MessageCount {
  readonly attempted: number;
  readonly delivered: number;
  readonly dropped: number;
  readonly unanswered: number;
}

export const zeroCount: MessageCount = { attempted: 0, delivered: 0, dropped: 0, unanswered: 0 };

export const addCounts = (a: MessageCount, b: MessageCount): MessageCount => ({
  attempted: a.attempted + b.attempted,
  delivered: a.delivered + b.delivered,
  dropped: a.dropped + b.dropped,
  unanswered: a.unanswered + b.unanswered,
});

/** The count to which each event of a message adds. */
export const messageOutcomes = {
  'message.sent': 'attempted',
  'message.received': 'delivered',
  'message.dropped': 'dropped',
  'message.unanswered': 'unanswered',
} as const;
