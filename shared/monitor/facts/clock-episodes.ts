import type { ClockLimits } from '../../runtime/clock-limits.ts';
import { isStopped } from '../../runtime/node/setup.ts';
import type { Absence, Change, EpisodeOf, RecordedMessage } from './entries.ts';
import type { ConsoleEventOf, SetupView } from './records.ts';
import type { RecordedRound } from './rounds.ts';

export interface ClockSample {
  readonly atUs: number;
  /** The error of each clock, in the order of the cluster's nodes. It is `null` for the ledger and for a node that does not run. */
  readonly errorsUs: readonly (number | null)[];
}

/** What a node decided to do with clocks, and from which readings. `sizeUs` is its largest adjustment. */
export type Decision = { readonly sizeUs: number } & (
  | ({ readonly kind: 'round' } & RecordedRound)
  | {
      readonly kind: 'exchange';
      readonly event: ConsoleEventOf<'cristian.read'>;
      /** The exchange that counts, and the adjustment that the client recorded for it alone. */
      readonly sample: ConsoleEventOf<'cristian.sampled'>;
      readonly rank: 'shortest' | 'last';
      readonly aloneUs: number | null;
      /** The number of the reading's exchanges that came after it. */
      readonly later: number;
      /** The adjustment that the client recorded for the newest exchange alone. */
      readonly newestUs: number | null;
    }
  | {
      readonly kind: 'selection';
      readonly event: ConsoleEventOf<'marzullo.selected'>;
      readonly samples: readonly ConsoleEventOf<'marzullo.sampled'>[];
    }
  /** In an `adoption`, a time server that has just started takes the time of the other members. */
  | { readonly kind: 'program' | 'adoption'; readonly event: ConsoleEventOf<'program.adjusted' | 'cristian.read'> }
  | { readonly kind: 'refusal'; readonly event: ConsoleEventOf<'berkeley.round-refused' | 'marzullo.refused'> }
);

export type Answer = ConsoleEventOf<'berkeley.adjusted' | 'berkeley.ignored'>;

/** A line that a node has fitted to its last `exchanges` with the node `of`. */
export interface Fit {
  readonly of: number;
  readonly exchanges: number;
  /** The newest exchanges, oldest first: how far each one's result is above the node's, and half its round trip. */
  readonly readings: readonly (readonly [aboveUs: number, boundUs: number])[];
  /** Set if the line has left the range that the exchanges allow. The node then takes a value nearer to them. */
  readonly isLimited: boolean;
}

/** A decision with what came of it by `untilUs`. */
export type Correction = Decision & {
  /** Of several exchanges with one node, only one is kept. */
  readonly messages: readonly RecordedMessage[];
  readonly answers: readonly Answer[];
  /** Set in a round whose offsets each come from one exchange: the members that were polled again, and how often in all. */
  readonly repeats: readonly { readonly of: number; readonly polls: number }[] | undefined;
  /** Of a round's lines, only the one that is furthest from its newest exchange is kept. */
  readonly fit: Fit | undefined;
  readonly absences: readonly Absence[];
  /** The nodes whose clocks were frozen. */
  readonly frozen: readonly number[];
  readonly limits: ClockLimits;
  readonly untilUs: number;
};

/** The error with which a clock started. */
export interface ClockStart {
  readonly node: number;
  readonly atUs: number;
  readonly errorUs: number;
}

/** The rounds, or one client's readings, since the first that found the clocks apart. That one ended at `firstUs`. */
export interface RoundCount {
  /** An `adjustment` is that of a user's program. */
  readonly unit: 'round' | 'reading' | 'adjustment';
  readonly count: number;
  readonly firstUs: number;
}

/** The clocks from the moment at which they were apart. */
export interface Convergence extends EpisodeOf<'convergence'> {
  /**
   * `start` is the start of the cluster, and `console` the beginning of a history that lacks the start. `jump` is an
   * injected step of clocks, such as a scramble. A node brings its own error when it `join`s late, and at a `restart`.
   * In a `drift` the clocks move apart for any other reason; its cause may be a partition, or a stop of the
   * synchronisation. A `repair` is a heal, a thaw or the end of such a stop, while they are far apart.
   */
  readonly origin: 'start' | 'console' | 'jump' | 'join' | 'restart' | 'drift' | 'repair';
  /** The nodes that jumped, joined or restarted. */
  readonly nodes: readonly number[];
  /** Since when the clocks have agreed; `null` if they do not agree yet. */
  readonly togetherUs: number | null;
  /** The rounds until then; `null` if none had to make a large adjustment. */
  readonly rounds: RoundCount | null;
  /** The clocks agree within `limits.inSyncUs`. Once they do, a switch no longer changes these limits. */
  readonly limits: ClockLimits;
  /** Only the corners of the curves. After the last sample, no clock has moved visibly. */
  readonly samples: readonly ClockSample[];
  /** Only in a `start`. If the console hears of a node late, no sample has its first error. */
  readonly starts: readonly ClockStart[];
  /** Of each algorithm, the correction that moved the clocks most, and a round in which one was lost or refused. */
  readonly corrections: readonly Correction[];
}

export type Corner = readonly [atUs: number, errorUs: number];

/** A few ordinary rounds, in which nothing was done to the cluster. */
export interface CloseUp {
  readonly fromUs: number;
  readonly toUs: number;
  readonly setup: SetupView;
  readonly limits: ClockLimits;
  /** Each running clock. Between its corners it is exactly straight. */
  readonly lines: readonly { readonly node: number; readonly corners: readonly Corner[] }[];
  /** Only under Berkeley's algorithm. */
  readonly rounds: readonly { readonly round: number; readonly atUs: number }[];
  /** When the members were furthest apart, with the lowest and the highest of their errors. */
  readonly widest: { readonly atUs: number; readonly lowUs: number; readonly highUs: number };
}

/** Whether a change has stopped the synchronisation, or resumed it. */
export function syncSwitchOf({ events: [event], before }: Change): 'on' | 'off' | undefined {
  if (event?.kind !== 'node.switched' || isStopped(event) === isStopped(before ?? {})) return undefined;
  return isStopped(event) ? 'off' : 'on';
}

export const isScramble = (convergence: Convergence | undefined): boolean =>
  convergence?.origin === 'jump' && convergence.cause?.commands?.[0]?.verb === 'scramble';
