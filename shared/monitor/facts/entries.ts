/** What the entries of the journal share. They are plain data, and have only what was recorded. Times are in microseconds of true time. */

import type { NodeState, SilentState } from '../../core/node-state.ts';
import type { MessageRowOutcome } from './message-outcomes.ts';
import type { CommandNote, ConsoleEvent, SetupView } from './records.ts';

export interface JournalEntry {
  /** An entry keeps its number while it grows. */
  readonly id: number;
  readonly fromUs: number;
}

export type NodeChangeKind = 'started' | 'crashed' | 'stopped' | 'restarted' | 'resumed' | SilentState;

/**
 * One action of the user, or something that happened to nodes without one. Its kind is what the nodes' events show, and
 * `command` as long as they show nothing. `stalled` is a time in which nodes did not run, and that only they noticed.
 */
export interface Change extends JournalEntry {
  readonly kind:
    | NodeChangeKind
    | 'stalled'
    | 'partitioned'
    | 'healed'
    | 'link-fault'
    | 'clock-fault'
    | 'switched'
    | 'command';
  readonly nodes: readonly number[];
  /** The commands of the action, if the history has them. */
  readonly commands?: readonly CommandNote[];
  /**
   * The records of the change, with each node's own time. A link command has one for each sender, also for one that was
   * down. A link fault that expires has none.
   */
  readonly events: readonly ConsoleEvent[];
  /** Of `healed`: the records with which the faults had begun. */
  readonly ended?: readonly ConsoleEvent[];
  /** Of `switched`: the algorithms before, if they are known. */
  readonly before?: SetupView | null;
  /** Of `restarted`: the members that accepted a leader without an election. */
  readonly rejoins?: readonly { readonly node: number; readonly leader: number; readonly atUs: number }[];
}

export const givenUsOf = ({ trueUs, afterUs }: CommandNote): number => trueUs + afterUs;

/** A message that was sent, and what became of it. It stays `flying` if nothing more was recorded. */
export interface RecordedMessage {
  readonly kind: string;
  readonly from: number;
  readonly to: number;
  readonly sentUs: number;
  /** The time until its outcome was recorded. */
  readonly delayUs: number;
  readonly outcome: MessageRowOutcome;
  /** The ids that a message of the ring election has collected. The first is its initiator. */
  readonly list?: readonly number[];
}

/** A period of one node. `null` is a time long before, or after, the episode. */
export interface Period {
  readonly node: number;
  readonly fromUs: number | null;
  readonly toUs: number | null;
}

export interface Absence extends Period {
  /** `starting` is the period before the node's first start. */
  readonly state: Exclude<NodeState, 'running'>;
}

/** `from` cannot send to the nodes in `to`, or to any node if that is empty. */
export interface Cut {
  readonly from: number;
  readonly to: readonly number[];
}

export interface EpisodeOf<Kind extends string> extends JournalEntry {
  readonly kind: Kind;
  /** The time of its last step so far. */
  readonly toUs: number;
  /** Whether no further step is expected. */
  readonly isOver: boolean;
  /** The change that the records name as its cause, if they name one. */
  readonly cause: Change | null;
  /** The algorithms that ran, if they are known. */
  readonly setup: SetupView | null;
  /** Set if later records show that it did not happen. The journal then no longer lists it. */
  readonly isWithdrawn?: true;
}
