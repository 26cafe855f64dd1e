/**
 * The recorded course of a run: what checkers judge, what transcripts print, what the console collects.
 *
 * A simulated and a real run write the same events. Messages that only keep the cluster together, such as heartbeats, are not
 * among them. Protocol events keep their kind and have their fields flat beside
 * the header; worlds add what only they can observe, such as the bend of a clock or the fate of a message.
 */
import type { ClockFault } from './clocks/oscillator.ts';
import type { Shaped } from './faults/link-event.ts';
import type { Loss } from './faults/rules.ts';
import type { LamportTime } from './logical/lamport.ts';
import type { Stamp } from './logical/stamp.ts';
import type { Node } from './node.ts';
import type { ClockLine } from './oracle.ts';
import type { Incarnation, NodeId } from './protocol.ts';
import type { ClockTime, Duration, TrueTime } from './time.ts';

/** Where and when something happened, on every timescale. */
export interface Header extends Stamp {
  /** Rises by one with each event of a node's incarnation, or of the console where it has collected them. */
  readonly seq: number;
  readonly node: NodeId;
  readonly incarnation: Incarnation;
  readonly trueUs: TrueTime;
  readonly clockUs: ClockTime;
}

/** What a world observes, beside the protocol's own events. */
export type WorldEvent =
  | { readonly kind: 'node.started'; readonly name: string; readonly role: string }
  | { readonly kind: 'node.stopped'; readonly how: 'left' | 'crashed' }
  | ({ readonly kind: 'clock.fault' } & ClockFault)
  /** The node tells a clock that is `by` ahead of its own from now on, to the nodes named or to everyone. */
  | { readonly kind: 'node.lies'; readonly by: Duration; readonly to: readonly NodeId[] }
  /** Something is done to what the node says to these peers, or to everybody where none is named, for so long. */
  | ({ readonly kind: 'link.shaped' } & Shaped)
  /** A transaction took the latest possible time as its timestamp, and when that was surely past, it committed. */
  | { readonly kind: 'transaction.stamped'; readonly timestamp: ClockTime; readonly bound: Duration }
  | { readonly kind: 'transaction.committed'; readonly timestamp: ClockTime; readonly waited: Duration }
  | ({ readonly kind: 'clock.line' } & Omit<ClockLine, 'trueUs'>)
  | { readonly kind: 'message.sent'; readonly to: NodeId; readonly message: Node['message'] }
  /** `sentLamport` is the Lamport time of its sending, which tells which of its sender's events that was. */
  | {
      readonly kind: 'message.received';
      readonly from: NodeId;
      readonly message: Node['message'];
      readonly delayUs: number;
      readonly sentLamport: LamportTime;
    }
  | { readonly kind: 'message.dropped'; readonly to: NodeId; readonly message: Node['message']; readonly why: Loss }
  | { readonly kind: 'message.unanswered'; readonly to: NodeId; readonly message: Node['message'] };

export type Happening = Node['event'] | WorldEvent;
/** Fields of events that are fields of the header as well, which would hide them: there must be none. */
type Hidden = Happening extends infer H ? (H extends unknown ? Extract<keyof H, keyof Header> : never) : never;
/** Merges an intersection into one object type, which is assignable to a type with an index signature. */
type Merged<T> = { [K in keyof T]: T[K] };
export type HistoryEvent = [Hidden] extends [never] ? Merged<Header & Happening> : never;
/** Events of one kind, or of several. */
export type EventOf<K extends HistoryEvent['kind']> = Extract<HistoryEvent, { kind: K }>;

type KindOf<Topic extends string> = Extract<HistoryEvent['kind'], `${Topic}.${string}`>;

/** Whether a kind of event is one of a topic. The compiler refuses a list in which one is missing. */
function among<Topic extends string>(kinds: Readonly<Record<KindOf<Topic>, true>>): (kind: string) => kind is KindOf<Topic> {
  const all = new Set(Object.keys(kinds));
  return (kind): kind is KindOf<Topic> => all.has(kind);
}

/** What became of a single message. */
export const isMessageEvent = among<'message'>({
  'message.sent': true,
  'message.received': true,
  'message.dropped': true,
  'message.unanswered': true,
});
/** What is true or claimed of a clock, whichever rule keeps it. */
export const isClockEvent = among<'clock'>({
  'clock.line': true,
  'clock.fault': true,
  'clock.status': true,
  'clock.fitted': true,
});
/** What happens to leadership, whichever algorithm elects. */
export const isElectionEvent = among<'election'>({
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
/** What happens around a critical section, whichever lock guards it. */
export const isMutexEvent = among<'mutex'>({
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
 * Events that the console adds under a node's id: the result of a command, and that it stopped or resumed hearing the node. They are no sign
 * that the node is alive, and checkers do not read them.
 */
export const noteKinds = ['command.result', 'node.silent', 'node.heard'] as const;
export type Note = (typeof noteKinds)[number];
export const isNote = (kind: string): boolean => (noteKinds as readonly string[]).includes(kind);

/** What became of the messages of one kind, counted where they are handed to the link. */
export interface MessageCount {
  readonly attempted: number;
  readonly delivered: number;
  readonly dropped: number;
  readonly unanswered: number;
}
