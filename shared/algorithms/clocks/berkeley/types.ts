/** The types of Berkeley's algorithm: configuration, events and state. */

import { type CorrectionPolicy, defaultPolicy } from '../../../core/correction-policy.ts';
import type { Incarnation, Member, NodeId, Protocol, Reading } from '../../../core/protocol.ts';
import {
  type ClockTime,
  type Duration,
  microseconds,
  milliseconds,
  none,
  type Ppm,
  ppm,
  type RawTime,
  seconds,
  shortest,
} from '../../../core/time.ts';
import type { Discipline, FittedEvent } from '../disciplines/index.ts';
import { initialSyncState, type StatusChanged, type SyncState, targetOf } from '../sync-state.ts';
import { type Average, median } from './averaging-rules.ts';
import type { CoordinatorHoldover, TrackedPeer } from './fitted/types.ts';
import type { Message, Report } from './messages.ts';
import type { ExclusionEvent, LastReport, Trusts } from './safeguards/outliers.ts';
import { type Instant, instantOf } from './safeguards/stopwatch.ts';

export interface Config {
  /** From the start of one round to the start of the next. */
  readonly period: Duration;
  /**
   * The wait before the first round of a new coordinator whose clock was never corrected. Any other coordinator starts
   * at once.
   */
  readonly settle: Duration;
  /**
   * The method of correction. `offset` corrects only the time. The other disciplines spread the probes over the period,
   * fit a line to the results, and also correct the rate.
   */
  readonly discipline: Discipline;
  /**
   * The number of probes for each peer in a round. A probe is one poll and its report. The first round sends all its
   * probes at once.
   */
  readonly probes: number;
  /** How long the coordinator waits for reports before it averages what it has. See `waitForReports`. */
  readonly gather: Duration;
  /**
   * If set, `offset` polls each peer once, and sends a further probe only while every round trip was longer than this.
   * See `safeguards/repeats.ts`.
   */
  readonly repeatAbove?: Duration;
  /** If set, a round whose readings could not be averaged is repeated this soon. Otherwise the period passes first. */
  readonly retryAfter?: Duration;
  readonly average: Average;
  /**
   * What `gamma` does in a cluster's first round, in which no clock has been corrected, if no majority agrees. `usual`
   * does the same as in later rounds. `mean` is the lab sheet's rule, and applies only if every member was read.
   */
  readonly firstRound: 'usual' | 'mean' | 'median';
  /** Clocks agree if they are at most this far apart. */
  readonly gamma: Duration;
  /** The maximum drift that error bounds assume. */
  readonly rho: Ppm;
  readonly policy: CorrectionPolicy;
  /** The error bound is withdrawn after this long without an adjustment. */
  readonly voidAfter: Duration;
  /** Turns the protocol into a mutant: see `shared/algorithms/clocks/berkeley/mutants.ts`. */
  readonly plant?: (protocol: Protocol<Berkeley>) => Protocol<Berkeley>;
}

export const defaults: Config = {
  period: seconds(2),
  discipline: 'strip',
  settle: milliseconds(500),
  probes: 5,
  gather: milliseconds(250),
  average: 'gamma',
  firstRound: 'median',
  gamma: milliseconds(20),
  rho: ppm(200),
  policy: defaultPolicy,
  voidAfter: seconds(1000),
};

/** Even with a silent peer, a round must end in time for its adjustments to arrive before the next round's polls. */
export const waitForReports = ({ gather, period }: Config): Duration => shortest(gather, microseconds(0.75 * period));

export interface Berkeley {
  readonly state: State;
  readonly message: Message;
  readonly timer: 'berkeley.round' | 'berkeley.probe' | 'berkeley.gather' | 'berkeley.silence';
  readonly command: never;
  readonly event: Event;
}

/**
 * The `reason` of a round without any reply. Do not reword it: a scenario looks for this text, also in stored
 * histories.
 */
export const noPeerAnswered = 'no peer answered';

export type Event =
  | { readonly kind: 'berkeley.round-started'; readonly round: number; readonly polled: number }
  | ({ readonly kind: 'berkeley.sampled' } & Omit<PeerReading, 'asOf' | 'rate' | 'steady'>)
  | {
      readonly kind: 'berkeley.round-finished';
      readonly round: number;
      readonly average: Duration;
      readonly agreeing: number;
      /** The number of clocks that were read, including the coordinator's. */
      readonly heard: number;
      /** The nodes from whose clocks the rule chose. */
      readonly averaged: readonly NodeId[];
      /** `gamma` is the mean of a majority that agrees. */
      readonly rule: Average;
      /**
       * The clocks from which `average` was computed, in the order of their ids. The coordinator's own offset is 0, unless
       * it votes for the group's time. Absent if a history does not record them.
       */
      readonly counted?: readonly Voter[] | undefined;
    }
  | { readonly kind: 'berkeley.round-refused'; readonly round: number; readonly reason: string }
  | { readonly kind: 'berkeley.adjusted'; readonly round: number; readonly by: Duration; readonly how: 'step' | 'slew' }
  | {
      readonly kind: 'berkeley.ignored';
      readonly reason: 'stale-term' | 'stale-round' | 'not-leader' | 'unasked' | 'panic';
      readonly from: NodeId;
    }
  | ExclusionEvent
  | FittedEvent
  | StatusChanged;

/** The coordinator's clocks when it sent the probes of a round. */
interface ProbeDeparture {
  readonly target: ClockTime;
  readonly raw: RawTime;
}

/** The probes of one peer in one round. */
interface ProbeSummary {
  /**
   * The minimum apparent delays to the peer and back. Their sum is the round-trip delay, and half their difference is
   * the offset.
   */
  readonly forth: Duration;
  readonly back: Duration;
  readonly roundTrip: Duration;
  readonly answers: number;
  /** The coordinator's clocks when the latest report arrived. */
  readonly received: Instant;
  /** The peer's raw clock when the first poll arrived. */
  readonly since: RawTime;
}

export interface PeerReading {
  readonly of: NodeId;
  /** The peer's target clock minus ours. */
  readonly offset: Duration;
  /** The maximum error of `offset` at any instant of the round. */
  readonly error: Duration;
  readonly roundTrip: Duration;
  /**
   * The time on the peer's raw clock at which the error bound is `error`. After that time, the bound grows with the
   * possible drift.
   */
  readonly asOf: RawTime;
  /** The estimated rate at which the peer's raw clock runs faster than ours. */
  readonly rate: Ppm;
  /**
   * The maximum error of `offset` and the possible range of `rate`, assuming that the rates of the raw clocks change
   * only slowly.
   */
  readonly steady?: SteadyReading | undefined;
}

/** How precisely the coordinator has read the group: the error of its typical reading. */
export const typicalError = (readings: readonly PeerReading[]): Duration =>
  readings.length > 0 ? median(readings.map(({ error }) => error)) : none;

export interface SteadyReading {
  readonly error: Duration;
  readonly rates: readonly [slowest: Ppm, fastest: Ppm];
}

/** A clock that takes part in the average. */
export type Voter = Pick<PeerReading, 'of' | 'offset'>;

/** The result of a round. */
export interface Decision {
  /** The clocks from which the rule chose, and those that it chose. */
  readonly voters: readonly Voter[];
  readonly counted: readonly Voter[];
  readonly rule: Average;
  readonly average: Duration;
}

/** Why a round has no result. */
export interface Refusal {
  readonly reason: string;
}

/** Whether a node has corrected its clock since its start, or has refused its latest adjustment. */
export type CorrectionStatus = NonNullable<Report['status']>;

export interface Gathering {
  readonly sent: ProbeDeparture;
  /** The coordinator's clocks when it sent its latest poll. */
  readonly lastSent: Instant;
  /** The latest incarnation of each peer that has reported. */
  readonly incarnations: ReadonlyMap<NodeId, Incarnation>;
  readonly probed: ReadonlyMap<NodeId, ProbeSummary>;
  /** The status in each peer's latest report. */
  readonly statuses: ReadonlyMap<NodeId, CorrectionStatus>;
  /** The peers whose clocks were seen to jump against the coordinator's in this round. */
  readonly jumpedPeers: ReadonlySet<NodeId>;
  /** The peers that have reported since a clock was first seen to jump in this round, if one was. */
  readonly heardSinceJump: ReadonlySet<NodeId> | undefined;
  /**
   * The number of probes sent so far in a round that spreads its probes over the period. It stays 0 if all probes are
   * sent at once.
   */
  readonly spread: number;
  /** How often slow polls were repeated. */
  readonly repeats: number;
}

export interface State {
  readonly member: Member;
  readonly sync: SyncState;
  readonly round: number;
  /** The coordinator's current round: when it started, and the reports so far. */
  readonly gathering: Gathering | undefined;
  /** The coordinator's record of each peer's clock. */
  readonly followed: ReadonlyMap<NodeId, TrackedPeer>;
  readonly holdover: CoordinatorHoldover | undefined;
  /** The outlier record of each peer, and the time of the coordinator's last completed round. */
  readonly trusts: Trusts;
  readonly completed: Instant | undefined;
  readonly lastReports: ReadonlyMap<NodeId, LastReport>;
  /** How many rounds in a row the coordinator has refused. A round without any answer counts as the first. */
  readonly refusals: number;
  /** The peers that answered in the previous round, and those that the failure detector trusts. */
  readonly answered: readonly NodeId[];
  readonly reachable: readonly NodeId[];
  /** The coordinator's own adjustment in its last completed round, if that was beyond the panic limit. Otherwise 0. */
  readonly unapplied: Duration;
  /** The last round in which this peer reported, and whether it has applied that round's adjustment. */
  readonly reported: { readonly round: number; readonly adjusted: boolean } | undefined;
}

export const initialState = (member: Member): State => ({
  member,
  sync: initialSyncState,
  round: 0,
  gathering: undefined,
  followed: new Map(),
  holdover: undefined,
  trusts: new Map(),
  completed: undefined,
  lastReports: new Map(),
  refusals: 0,
  answered: [],
  reachable: [],
  unapplied: none,
  reported: undefined,
});

/** The state of a round that has no reports yet. */
export const emptyGathering = (now: Reading): Gathering => ({
  sent: { target: targetOf(now), raw: now.raw },
  lastSent: instantOf(now),
  incarnations: new Map(),
  probed: new Map(),
  statuses: new Map(),
  jumpedPeers: new Set(),
  heardSinceJump: undefined,
  spread: 0,
  repeats: 0,
});
