/** The types of Berkeley's algorithm: configuration, events and state. */
import type { Incarnation, Member, NodeId, Protocol } from '../../../core/protocol.ts';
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
import { type CorrectionPolicy, defaultPolicy } from '../correction.ts';
import type { Discipline, FittedEvent } from '../disciplines/index.ts';
import { initialSyncState, type StatusChanged, type SyncState } from '../sync-state.ts';
import { type Agreement, type Average, median } from './averaging-rules.ts';
import type { CoordinatorHoldover, TrackedPeer } from './fitted/types.ts';
import type { Message } from './messages.ts';
import type { ExclusionEvent, Trusts } from './safeguards/outliers.ts';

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
  readonly average: Average;
  /**
   * The rule that replaces `gamma` in a cluster's first round, if no majority of the clocks agrees. The mean is the lab
   * sheet's rule, but one faulty clock can move it. A round is the first if it reads every member's clock, and none of
   * them has been corrected.
   */
  readonly firstRound: 'mean' | 'median';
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
 * The `reason` of a round without any reply. Do not reword it: a scenario looks for this text, also in histories that
 * earlier releases wrote.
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
      /** The nodes whose clocks were averaged, and the averaging rule. */
      readonly averaged: readonly NodeId[];
      readonly rule: Average;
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
  readonly voters: readonly Voter[];
  readonly rule: Average;
  readonly agreement: Agreement;
}

export interface Agreed extends Decision {
  readonly agreement: Extract<Agreement, { kind: 'agreed' }>;
}

export interface Gathering {
  readonly sent: ProbeDeparture;
  /** The latest incarnation of each peer that has reported. */
  readonly incarnations: ReadonlyMap<NodeId, Incarnation>;
  readonly probed: ReadonlyMap<NodeId, ProbeSummary>;
  /** The peers whose reports have shown that their clocks were corrected before this round. */
  readonly correctedPeers: ReadonlySet<NodeId>;
  /** The peers whose clocks were seen to jump against the coordinator's in this round. */
  readonly jumpedPeers: ReadonlySet<NodeId>;
  /** The peers that have reported since a clock was first seen to jump in this round, if one was. */
  readonly heardSinceJump: ReadonlySet<NodeId> | undefined;
  /**
   * The number of probes sent so far in a round that spreads its probes over the period. It stays 0 if all probes are
   * sent at once.
   */
  readonly spread: number;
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
  /** The outlier record of each peer, and the raw time of the coordinator's last completed round. */
  readonly trusts: Trusts;
  readonly completed: RawTime | undefined;
  /** Whether the coordinator refused its last round. */
  readonly hasRefused: boolean;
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
  hasRefused: false,
  unapplied: none,
  reported: undefined,
});

/** The state of a round that has no reports yet. */
export const emptyGathering = (sent: ProbeDeparture): Gathering => ({
  sent,
  incarnations: new Map(),
  probed: new Map(),
  correctedPeers: new Set(),
  jumpedPeers: new Set(),
  heardSinceJump: undefined,
  spread: 0,
});
