import type { Absence, EpisodeOf, Period, RecordedMessage } from './entries.ts';
import type { WaitView } from './waits.ts';

export type Span = readonly [fromUs: number, toUs: number];

/** One request for the lock. A time is `never` if it had not come when the entry was read. */
export interface LockEntry {
  readonly node: number;
  readonly requestUs: number;
  readonly enterUs: number;
  /** When the node left, or stopped waiting. */
  readonly endUs: number;
  /** Whether it ended because the node crashed. */
  readonly isCutShort: boolean;
  /** The Lamport time of the request; `null` if the request is not known. `requestUs` is then `enterUs`. */
  readonly timestamp: number | null;
}

/** A step of `node` after a fault. */
export type LockStep = { readonly atUs: number; readonly node: number } & (
  | { readonly kind: 'restarted' | 'leader' | 'entered' | 'lapsed' | 'fenced' }
  | { readonly kind: 'regenerated'; readonly isFirst: boolean }
  /** It became the coordinator, and grants nothing for `graceUs`. */
  | { readonly kind: 'coordinator'; readonly graceUs: number }
  /** Its message went to a member that was down. */
  | { readonly kind: 'undelivered'; readonly to: number; readonly message: 'GRANT' | 'TOKEN' }
  /** `grantedUs` is the time of the last GRANT, if that is known. */
  | {
      readonly kind: 'reclaimed';
      readonly from: number;
      readonly why: 'lease' | 'restart' | 'suspicion';
      readonly grantedUs: number | null;
    }
  /** It passed the token on to the member after `past`, or entered without the permission of `past`. */
  | { readonly kind: 'skipped'; readonly past: number; readonly isOnRing: boolean }
  /** By this time, these members waited for its restart. */
  | { readonly kind: 'waited'; readonly waits: readonly WaitView[] }
);

/** What happened at the lock in a span of time. */
export interface LockRecord {
  readonly algorithm: string;
  readonly span: Span;
  readonly entries: readonly LockEntry[];
  /** They go on after the span, because they explain why a message does not arrive. */
  readonly absences: readonly Absence[];
  readonly leaders: readonly Period[];
  /** The events that are no part of an ordinary entry. */
  readonly recoveries: readonly LockStep[];
  /** They begin just before the oldest request of `entries`, which may be older than the span. */
  readonly messages: readonly RecordedMessage[];
  readonly lacksMessages: boolean;
  /** Whether the span ends before the episode does, because it would have too many messages. */
  readonly isShortened: boolean;
}

/** The crash of a member, what that member was doing, and how the lock went on. */
export interface Crash extends EpisodeOf<'crash'>, LockRecord {
  readonly node: number;
  /** `still-down`: it went down before an earlier fault or recovery, which is at `fromUs`. */
  readonly how: 'crashed' | 'stopped' | 'still-down';
  readonly phase: 'idle' | 'wanted' | 'held';
  /** The leader is the `coordinator` if the lock has one. */
  readonly role: 'follower' | 'leader' | 'coordinator';
  readonly hadToken: boolean;
  readonly steps: readonly LockStep[];
  /** The time of the next fault or switch, if that came before the lock had recovered. */
  readonly interruptedUs?: number;
}

/** The members were told to request the lock. At `fromUs`, at most one was neither waiting nor inside. */
export interface Contention extends EpisodeOf<'crowd'>, LockRecord {
  /** The competing entries. */
  readonly own: readonly LockEntry[];
}

/** At `fromUs` a member entered while another was inside. Until `toUs`, that happened `count` times. */
export interface Overlap extends EpisodeOf<'overlap'>, LockRecord {
  /** The entries of the first time. */
  readonly own: readonly LockEntry[];
  readonly count: number;
  readonly isPartitioned: boolean;
}

export type LockEpisode = Crash | Contention | Overlap;

/** Entries are too frequent for the journal. The Lock view cuts one from the page's last minute. */
export interface OrdinaryEntry extends LockRecord {
  readonly kind: 'entry';
  readonly subject: LockEntry;
  /** Whether all its messages are known, with their outcomes. */
  readonly isCounted: boolean;
}
