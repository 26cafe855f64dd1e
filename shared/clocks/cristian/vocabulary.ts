/**
 * The words of Cristian's algorithm: what is configured, what travels, what happens, what a client remembers.
 */
import type { Member, NodeId, Protocol } from '../../protocol.ts';
import { type ClockTime, type Duration, milliseconds, ppm, seconds } from '../../time.ts';
import { type CorrectionPolicy, defaultPolicy } from '../correction.ts';
import type { Discipline, Fitted } from '../disciplines/index.ts';
import type { Told } from '../estimation/remote-target.ts';
import type { Track } from '../estimation/track.ts';
import type { Holdover } from '../holdover.ts';
import { type StatusChanged, type SyncState, unheard } from '../sync-state.ts';
import type { Assumptions, Estimator, Sample } from './estimators.ts';
import type { Reply, Request } from './messages.ts';
import type { Compared } from './reading.ts';

export interface Config extends Assumptions {
  /** From the start of one reading to the start of the next. */
  readonly period: Duration;
  /** From hearing of a leader to the first reading of a clock that was never corrected; another is read at once. */
  readonly settle: Duration;
  /** How many exchanges make a reading. */
  readonly samples: number;
  /** How the clock is run: along a line, whose exchanges are spread evenly over the period, or by an estimator and no line. */
  readonly discipline: Discipline;
  readonly estimator: Estimator;
  /** How long to wait for each reply. */
  readonly answerWithin: Duration;
  /** How many exchanges are tried for a reading; those that fail or take too long are not samples. */
  readonly attempts: number;
  /** Samples with a longer round trip are not used (Cristian's 2U). */
  readonly acceptWithin: Duration;
  readonly policy: CorrectionPolicy;
  /** Without a sample for this long, nothing is claimed any more. */
  readonly voidAfter: Duration;
  /** Plants a bug (`mutants.ts`). */
  readonly plant?: (rule: Protocol<Cristian>) => Protocol<Cristian>;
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
  /** A reading was accepted: the clock is `by` from where it should be, and is corrected. */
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
  | { readonly kind: 'cristian.failed'; readonly reason: 'timeout' | 'contradiction' | 'panic' | 'server-not-synchronized'; readonly of: NodeId }
  | { readonly kind: 'cristian.ignored'; readonly reason: 'stale-term' | 'not-leader' | 'unasked' | 'slow'; readonly from: NodeId }
  /** What the three estimators make of the same samples: how far the clock is off, and how sure that is. */
  | ({ readonly kind: 'cristian.compared' } & Compared)
  /** A round trip was shorter than twice the assumed minimum delay, which is taken as nothing from now on. */
  | { readonly kind: 'cristian.disproved'; readonly leastDelay: Duration; readonly roundTrip: Duration }
  | Fitted
  | StatusChanged;

/** One reading under way: the exchanges so far, and the request that is waited for. */
export interface Exchanges {
  readonly attempts: number;
  /** The request whose answer is missing. */
  readonly awaited: number | undefined;
  readonly samples: readonly Sample[];
  /** The newest reply: it says how much of the server's own correction is unfinished. */
  readonly newest: Reply | undefined;
}

/** A member whose clock was corrected under an earlier leader. */
interface Source {
  readonly track: Track;
  /** Its target clock at its first reply. Later ones contain corrections by this leader, which must not follow itself. */
  readonly clock: Told;
  /** False once its raw clock has jumped. */
  readonly sound: boolean;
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
  /** Numbers the requests, so that a late reply is not taken for the one waited for. */
  readonly attempt: number;
  readonly exchanges: Exchanges | undefined;
  /** What is known of the server's raw clock; nothing before the first exchange with it. */
  readonly track: Track | undefined;
  /** The clock as it was at the last change of leader, while that is still better known than the new leader's. */
  readonly holdover: Holdover | undefined;
  /** Set while this node leads and takes its time from the other members. */
  readonly adoption: Adoption | undefined;
  /** The minimum delay that is still assumed. */
  readonly leastDelay: Duration;
}

export const initialState = ({ leastDelay }: Config, member: Member): State => ({
  member,
  sync: unheard,
  attempt: 0,
  exchanges: undefined,
  track: undefined,
  holdover: undefined,
  adoption: undefined,
  leastDelay,
});
