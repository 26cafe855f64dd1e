/**
 * The types of Cristian's algorithm: configuration, events and state.
 *
 * An exchange is one request and its reply. A reading is one measurement of the server's clock from several exchanges.
 */

import { type CorrectionPolicy, defaultPolicy } from '../../../core/correction-policy.ts';
import type { Member, NodeId, Protocol } from '../../../core/protocol.ts';
import { type ClockTime, type Duration, milliseconds, ppm, seconds } from '../../../core/time.ts';
import type { Discipline, FittedEvent } from '../disciplines/index.ts';
import type { TargetClock } from '../estimation/remote-target.ts';
import type { Track } from '../estimation/track.ts';
import type { Holdover } from '../holdover.ts';
import { initialSyncState, type StatusChanged, type SyncState } from '../sync-state.ts';
import type { Assumptions, Estimator, Sample } from './estimators.ts';
import type { Reply, Request } from './messages.ts';

export interface Config extends Assumptions {
  /** From the start of one reading to the start of the next. */
  readonly period: Duration;
  /**
   * The wait between learning of a leader and the first reading, for a clock that was never corrected. Any other clock
   * starts at once.
   */
  readonly settle: Duration;
  /** The number of exchanges in a reading. */
  readonly samples: number;
  /**
   * The method of correction. `offset` corrects only the time, using `estimator`. The other disciplines spread the
   * exchanges over the period, fit a line to them, and also correct the rate.
   */
  readonly discipline: Discipline;
  readonly estimator: Estimator;
  /** How long to wait for each reply. */
  readonly answerWithin: Duration;
  /** The maximum number of requests in a reading. Requests that fail or take too long give no sample. */
  readonly attempts: number;
  /** Samples with a longer round trip are not used (Cristian's 2U). */
  readonly acceptWithin: Duration;
  /** If set, the next reading begins this soon after one that gave no time, or no rate. Otherwise the period passes first. */
  readonly retryAfter?: Duration;
  readonly policy: CorrectionPolicy;
  /** The error bound is withdrawn after this long without a sample. */
  readonly voidAfter: Duration;
  /** Turns the protocol into a mutant: see `shared/algorithms/clocks/cristian/mutants.ts`. */
  readonly plant?: (protocol: Protocol<Cristian>) => Protocol<Cristian>;
}

export const defaults: Config = {
  period: seconds(2),
  settle: milliseconds(500),
  samples: 8,
  discipline: 'strip',
  estimator: 'min-rtt',
  answerWithin: milliseconds(200),
  attempts: 8,
  acceptWithin: milliseconds(200),
  rho: ppm(200),
  leastDelay: milliseconds(0),
  policy: defaultPolicy,
  voidAfter: seconds(1000),
};

export interface Cristian {
  readonly state: State;
  readonly message: Request | Reply;
  readonly timer: 'cristian.reading' | 'cristian.attempt' | 'cristian.silence';
  readonly command: never;
  readonly event: Event;
}

export type Event =
  | { readonly kind: 'cristian.sampled'; readonly of: NodeId; readonly server: ClockTime; readonly roundTrip: Duration }
  /** A reading was accepted, and the clock is corrected by `by`. */
  | {
      readonly kind: 'cristian.read';
      readonly of: NodeId;
      readonly by: Duration;
      readonly how: 'step' | 'slew';
      readonly error: Duration;
      readonly roundTrip: Duration;
      readonly samples: number;
      readonly attempts: number;
    }
  | {
      readonly kind: 'cristian.failed';
      readonly reason: 'timeout' | 'contradiction' | 'panic' | 'server-not-synchronized';
      readonly of: NodeId;
    }
  | {
      readonly kind: 'cristian.ignored';
      readonly reason: 'stale-term' | 'not-leader' | 'unasked' | 'slow';
      readonly from: NodeId;
    }
  /** The offset and error that each of the three estimators computes from the same samples. */
  | ({ readonly kind: 'cristian.compared' } & EstimatorComparison)
  /** A round trip was shorter than twice the assumed minimum delay. The client assumes zero from now on. */
  | { readonly kind: 'cristian.disproved'; readonly leastDelay: Duration; readonly roundTrip: Duration }
  | FittedEvent
  | StatusChanged;

/** The offset and error that each estimator computes from the same samples. */
export interface EstimatorComparison {
  readonly single: Duration;
  readonly singleError: Duration;
  readonly minRtt: Duration;
  readonly minRttError: Duration;
  readonly intersection: Duration;
  readonly intersectionError: Duration;
}

/** The reading in progress. */
export interface CurrentReading {
  readonly attempts: number;
  /** The attempt number of the request that has no reply yet. */
  readonly awaited: number | undefined;
  readonly samples: readonly Sample[];
  /** The newest reply, which gives the correction that the server still has to apply. */
  readonly newest: Reply | undefined;
}

/** A member whose clock was corrected under an earlier leader. */
interface Source {
  readonly track: Track;
  /**
   * The member's target clock at its first reply. Later replies include corrections from this leader, and the leader
   * must not follow its own corrections.
   */
  readonly clock: TargetClock;
  /** False once its raw clock has jumped. */
  readonly isUsable: boolean;
}

export interface Adoption {
  readonly sources: ReadonlyMap<NodeId, Source>;
  /** The members that have no time to offer, because they were never corrected either. */
  readonly uncorrected: ReadonlySet<NodeId>;
  /** How many readings are complete, and how many requests each member was sent in the current one. */
  readonly readings: number;
  readonly requests: number;
}

export interface State {
  readonly member: Member;
  readonly sync: SyncState;
  /** Numbers the requests, so that a late reply is not mistaken for the expected one. */
  readonly attempt: number;
  readonly exchanges: CurrentReading | undefined;
  /**
   * The recent exchanges, and the bounds that they give on the server's raw clock, or `undefined` before the first
   * exchange.
   */
  readonly track: Track | undefined;
  /**
   * Our clock at the last change of leader, for as long as that is a better estimate than the measurements of the new
   * leader.
   */
  readonly holdover: Holdover | undefined;
  /** Set while this node is the leader and adopts the time of the other members. */
  readonly adoption: Adoption | undefined;
  /** The minimum delay that is still assumed. */
  readonly leastDelay: Duration;
}

export const initialState = ({ leastDelay }: Config, member: Member): State => ({
  member,
  sync: initialSyncState,
  attempt: 0,
  exchanges: undefined,
  track: undefined,
  holdover: undefined,
  adoption: undefined,
  leastDelay,
});
