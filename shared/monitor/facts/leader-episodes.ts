import type { Reason } from '../../core/reasons.ts';
import type { Absence, Change, Cut, EpisodeOf, Period, RecordedMessage } from './entries.ts';
import type { ConsoleEvent, ConsoleEventOf, SetupView } from './records.ts';

export interface ElectionStart {
  readonly node: number;
  readonly atUs: number;
  readonly reason: Reason;
  /** Present if the node started because it suspected its leader. */
  readonly suspicion?: { readonly atUs: number; readonly why: string };
}

/** One election, from its first start to the arrival of its last message. */
export interface Election extends EpisodeOf<'election'> {
  readonly algorithm: string;
  readonly mode: string;
  readonly starts: readonly ElectionStart[];
  /** Each time that a member accepted a leader, which is itself if it won. */
  readonly results: readonly { readonly node: number; readonly leader: number; readonly atUs: number }[];
  /** The records of the members that won, with their terms. */
  readonly wins: readonly ConsoleEventOf<'election.elected'>[];
  readonly absences: readonly Absence[];
  /** The partition during which it was held, wholly or in part. */
  readonly partition: PartitionOutline | null;
  /** The periods in which members led, from shortly before the election until it was decided. */
  readonly leaders: readonly Period[];
  /** In order of sending. Of a very long election, these are only the first of `messageCount`. */
  readonly messages: readonly RecordedMessage[];
  readonly messageCount: number;
  /** These four are the same as in the state's last election. */
  readonly delivered: number;
  readonly winners: readonly number[];
  readonly terms: readonly number[];
  readonly durationUs: number;
  /** The arrivals of messages of an earlier election. */
  readonly late: readonly { readonly node: number; readonly atUs: number }[];
  /** Whether the console may have missed some of its steps. */
  readonly isPartial: boolean;
}

/** The network from a cut until it has one leader again, or until the next cut. */
export interface Partition extends EpisodeOf<'partition'> {
  readonly cuts: readonly Cut[];
  /** `null` while the links are cut. */
  readonly healedUs: number | null;
  readonly absences: readonly Absence[];
  readonly leaders: readonly Period[];
  /** The nodes that led beside another one, and for how long in all. That is `null` while several lead. */
  readonly rivals: { readonly nodes: readonly number[]; readonly forUs: number | null } | null;
  /** The suspicions of a leader, the accepted leaders and the step-downs. */
  readonly events: readonly ConsoleEventOf<'heartbeat.suspected' | 'election.elected' | 'election.stepped-down'>[];
  /** Whether there were more of these. */
  readonly isTruncated: boolean;
}

/** What an election keeps of its partition. */
export interface PartitionOutline extends Pick<Partition, 'id' | 'fromUs' | 'cuts' | 'healedUs'> {
  /** The leaders after the last step that followed the heal. */
  readonly aftermath: { readonly atUs: number; readonly leaders: readonly number[] } | null;
}

/** A switch of algorithms, or a restart of the lock. `setup` has the new algorithms. */
export interface Switch extends EpisodeOf<'switch'> {
  readonly setup: SetupView;
  readonly cause: Change;
  readonly before: SetupView | null;
  readonly absences: readonly Absence[];
  /** When each member switched, and opened the new lock. */
  readonly events: readonly ConsoleEvent[];
}
