/**
 * A node's synchronisation state: its status, its estimated offset from the leader's clock, and the error bound of that
 * estimate.
 *
 * The bound applies to the disciplined clocks, so it includes the unfinished slews of both nodes. Omitting them is a
 * common bug. The bound grows until the next sample, because both clocks drift and the leader may slew. A node that
 * cannot guarantee a bound reports none.
 */

import { compareTerms, type NodeId, type Reading, type Term } from '../../core/protocol.ts';
import { encodeReason } from '../../core/reasons.ts';
import {
  type ClockTime,
  type Duration,
  elapsed,
  later,
  magnitude,
  maxDriftOver,
  minus,
  none,
  type Ppm,
  ppm,
  type RawTime,
  shortest,
  sum,
} from '../../core/time.ts';
import { appendDriftSample, type DriftSample, estimateDrift, isDriftBelow } from './estimation/drift.ts';

export type Status = 'unknown' | 'synchronized' | 'free-running' | 'disrupted';

/** Computed when a sample is accepted, and valid from then on. */
export interface ErrorBound {
  /**
   * The correction that the leader has not yet slewed. The two target clocks agree, because every accepted sample
   * corrects ours to the leader's.
   */
  readonly leaderPending: Duration;
  /** The maximum error of the sample, at `asOf` on our raw clock. */
  readonly error: Duration;
  readonly asOf: RawTime;
  /** The growth rate of the bound: twice rho, plus the leader's maximum slew rate. */
  readonly growth: Ppm;
  /**
   * A second bound as of `asOf`, which is narrower because it assumes steady oscillators: raw clocks whose rates change
   * only slowly.
   */
  readonly steady?: SteadyBound | undefined;
}

export type SteadyBound = Pick<ErrorBound, 'error' | 'growth'>;

/** The last correction: it left our target clock within `error` of the leader's, at `asOf` on our raw clock. */
export interface LastCorrection {
  readonly error: Duration;
  readonly asOf: RawTime;
  readonly in: Round | undefined;
}

/** Identifies a round of corrections. `round` is 0 if the algorithm has no rounds. */
export interface Round {
  readonly term: Term;
  readonly round: number;
}

export interface SyncState {
  readonly status: Status;
  /** The reason for the status, as histories store it. One that code must recognise comes from `encodeReason`. */
  readonly why: string;
  readonly leader: NodeId | undefined;
  /** The newest known term. Messages from older terms are ignored. */
  readonly term: Term | undefined;
  readonly leading: boolean;
  /**
   * The slew rate that this leader has announced, or 0 if it has announced no more than the usual one. See
   * `shared/algorithms/clocks/leader-slew.ts`.
   */
  readonly slewLimit: Ppm;
  readonly errorBound: ErrorBound | undefined;
  /**
   * The number of corrections since this node started. It decides whether the clock may still be corrected by a jump (a
   * step).
   */
  readonly updates: number;
  /** The last correction. Unlike the error bound, it survives a change of leader. */
  readonly corrected: LastCorrection | undefined;
  /** Whether this node has refused a Berkeley adjustment beyond the panic limit, and has had no correction since. */
  readonly isRefusing: boolean;
  /** The samples for estimating the drift of our raw clock against this leader. */
  readonly samples: readonly DriftSample[];
}

export const initialSyncState: SyncState = {
  status: 'unknown',
  why: 'no leader is known yet',
  leader: undefined,
  term: undefined,
  leading: false,
  slewLimit: ppm(0),
  errorBound: undefined,
  updates: 0,
  corrected: undefined,
  isRefusing: false,
  samples: [],
};

/** Switches to a new leader, or a new term of the same one. There is no error bound until the first sample. */
export function withLeader(s: SyncState, leader: NodeId, term: Term, self: NodeId): SyncState {
  const leading = leader === self;
  const status = s.status === 'synchronized' && !leading ? 'free-running' : s.status;
  return {
    ...s,
    leader,
    term,
    leading,
    slewLimit: ppm(0),
    status,
    why: encodeReason({ kind: 'leader-changed' }),
    errorBound: undefined,
    samples: [],
  };
}

/**
 * The wait after learning of a leader. Nodes need time to connect when a cluster starts, but not after a change of
 * leader.
 */
export const settleDelay = (s: SyncState, settle: Duration): Duration => (s.updates > 0 ? none : settle);

/**
 * The state after this node has stepped down and knows no other leader. Its clock follows no other clock, and no other
 * node may follow it.
 */
export const withoutLeader = (s: SyncState): SyncState => ({
  ...s,
  status: s.status === 'synchronized' ? 'free-running' : s.status,
  why: encodeReason({ kind: 'stepped-down' }),
  leader: undefined,
  leading: false,
  errorBound: undefined,
  samples: [],
});

/** Whether `term` is older than the newest known term, so that its messages must be ignored. */
export const isStale = (s: SyncState, term: Term): boolean => s.term !== undefined && compareTerms(term, s.term) < 0;
export const isNewer = (s: SyncState, term: Term): boolean => s.term === undefined || compareTerms(term, s.term) > 0;

/**
 * Returns a reason if `sample` contradicts the previous sample. Both estimate the leader's clock, so they must agree
 * within their current errors.
 */
export function findContradiction(s: SyncState, sample: DriftSample, now: Pick<Reading, 'raw'>): string | undefined {
  const last = s.samples.at(-1);
  if (last === undefined) return undefined;
  const change = minus(minus(sample.correction, sample.pending), minus(last.correction, last.pending));
  const limit = sum(sampleErrorAt(last, now.raw), sampleErrorAt(sample, now.raw), rounding);
  if (magnitude(change) <= limit || isLeaderStep(last, sample, change, limit)) return undefined;
  return encodeReason({ kind: 'contradiction', change, limit });
}

/**
 * Whether a step that the leader itself reports explains the `change`. Only a user's program steps the clock of a
 * leader that has followers.
 */
function isLeaderStep(last: DriftSample, sample: DriftSample, change: Duration, limit: Duration): boolean {
  const rawChange = minus(sample.free, last.free);
  return (
    magnitude(rawChange) <= limit &&
    magnitude(minus(change, rawChange)) > maxDriftOver(elapsed(last.at, sample.at), sample.growth)
  );
}

/** The maximum error of `sample` at raw time `raw`. */
const sampleErrorAt = (sample: DriftSample, raw: RawTime): Duration =>
  sum(sample.error, maxDriftOver(elapsed(sample.at, raw), sample.growth));

/**
 * Records an accepted sample and its correction. If the samples prove that the clocks drift apart faster than the bound
 * assumes, the status becomes `disrupted` and there is no bound.
 */
export function acceptSample(s: SyncState, errorBound: ErrorBound, sample: DriftSample, round = 0): SyncState {
  const samples = appendDriftSample(s.samples, sample);
  const corrected = recordCorrection({ ...s, samples }, errorBound, round);
  const limit = ppm(samples.reduce((most, { apart }) => Math.max(most, apart), sample.apart as number));
  const drift = isDriftBelow(samples, limit) ? undefined : estimateDrift(samples);
  if (drift !== undefined && Math.abs(drift.rate) - Math.max(drift.uncertainty, drift.worst) > limit) {
    const why = `the measured drift against the leader is ${drift.rate.toFixed(0)} ppm, but two correct clocks differ by at most ${limit.toFixed(0)} ppm`;
    return { ...corrected, status: 'disrupted', why, errorBound: undefined };
  }
  return { ...corrected, status: 'synchronized', why: 'a sample was accepted', errorBound };
}

export const recordCorrection = (s: SyncState, { error, asOf }: Omit<LastCorrection, 'in'>, round = 0): SyncState => ({
  ...s,
  updates: s.updates + 1,
  isRefusing: false,
  corrected: { error, asOf, in: s.term && { term: s.term, round } },
});

/** The leader's clock is the reference, by definition. */
export const asReference = (s: SyncState): SyncState => ({
  ...s,
  status: 'synchronized',
  why: 'this node is the leader, so its clock is the reference',
  errorBound: undefined,
});

/**
 * Degrades the status after a time without samples: first to `free-running`, with a bound that keeps growing, then to
 * `unknown`, without a bound.
 */
export function degradeStatus(s: SyncState): SyncState {
  if (s.leading) return s;
  if (s.status === 'synchronized')
    return { ...s, status: 'free-running', why: 'it was not corrected for three periods' };
  return s.status === 'free-running'
    ? { ...s, status: 'unknown', why: 'it was not corrected for a long time', errorBound: undefined }
    : s;
}

/**
 * Degrades the status and returns the effects. A free-running clock sets the timer again, so that its bound expires
 * after `voidAfter`.
 */
export function applySilence<T extends string>(before: SyncState, timer: T, voidAfter: Duration) {
  const sync = degradeStatus(before);
  const expiryTimer = sync.status === 'free-running' ? [{ kind: 'set-timer', timer, after: voidAfter } as const] : [];
  return { sync, effects: [...statusChange(before, sync), ...expiryTimer] };
}

/**
 * Withdraws the error bound and drops the old samples, because a raw clock is faulty or an assumption is broken. The
 * `sample` that revealed this is retained: a new bound needs two samples that agree.
 */
export const markDisrupted = (s: SyncState, why: string, sample?: DriftSample): SyncState => ({
  ...s,
  status: 'disrupted',
  why,
  errorBound: undefined,
  samples: sample === undefined ? [] : [sample],
});

/** The event for a change of status. */
export interface StatusChanged {
  readonly kind: 'clock.status';
  readonly status: Status;
  readonly why: string;
}

/** The effect that emits the change of status, or no effect if the status is unchanged. */
export const statusChange = (
  before: SyncState,
  after: SyncState,
): readonly { readonly kind: 'emit'; readonly event: StatusChanged }[] =>
  before.status === after.status
    ? []
    : [{ kind: 'emit', event: { kind: 'clock.status', status: after.status, why: after.why } }];

/**
 * A node slews: it applies each correction gradually. Its disciplined clock, which programs read, has the corrections
 * applied so far. Its target clock is the value that the clock would show if all of them were already applied. Samples
 * compare target clocks, because a disciplined clock changes its rate by far more than rho during a slew.
 */
export const targetOf = (now: Pick<Reading, 'clock' | 'pending'>): ClockTime => later(now.clock, now.pending);

/** The rate at which two clocks, each within rho of true time, can drift apart. */
export const maxRelativeDrift = (rho: Ppm): Ppm => ppm(2 * rho);

/**
 * Rho on a node's own clock, on which it measures the age of a reading. That clock may be slow: while it advances by
 * 1 - rho, two clocks drift apart by 2 rho. The papers neglect this, as a term in rho squared.
 */
export const rhoOnOwnClock = (rho: Ppm): Ppm => ppm(rho / (1 - rho / 1e6));

/** The most that a `rate` on another node's raw clock can be on ours. `rho` is that on our own clock. */
export const maxRemoteRate = (rate: Ppm, rho: Ppm): Ppm => ppm(rate * (1 + maxRelativeDrift(rho) / 1e6));

/** Allowance for rounding: each clock reading and each slew is rounded to a microsecond. */
const rounding = 2 as Duration;

/** Our estimate of the leader's clock minus ours, or `undefined` if there is no error bound. */
export function offsetOf(s: SyncState, now: Pick<Reading, 'pending'>): Duration | undefined {
  if (s.leading) return s.status === 'synchronized' ? none : undefined;
  return s.errorBound && minus(now.pending, s.errorBound.leaderPending);
}

/** The maximum error of `offsetOf`. */
export function boundOf(s: SyncState, now: Pick<Reading, 'raw'>): Duration | undefined {
  if (s.leading) return s.status === 'synchronized' ? none : undefined;
  return s.errorBound && boundAt(s.errorBound, s.errorBound.asOf, now.raw);
}

/**
 * Like `boundOf`, but assuming steady oscillators. Only a synchronised follower has this bound, and it never exceeds
 * the guaranteed one.
 */
export function steadyBoundOf(
  { leading, status, errorBound }: SyncState,
  { raw }: Pick<Reading, 'raw'>,
): Duration | undefined {
  if (leading || status !== 'synchronized' || errorBound?.steady === undefined) return undefined;
  return shortest(boundAt(errorBound.steady, errorBound.asOf, raw), boundAt(errorBound, errorBound.asOf, raw));
}

const boundAt = ({ error, growth }: SteadyBound, asOf: RawTime, now: RawTime): Duration =>
  sum(error, maxDriftOver(elapsed(asOf, now), growth), rounding);
