/** Derives the error bound of a reading, and checks its samples against each other and against the previous reading. */
import type { Reading } from '../../../../core/protocol.ts';
import { type Duration, elapsed, maxDriftOver, minus, none, type Ppm, ppm, sum } from '../../../../core/time.ts';
import type { FittedLine } from '../../disciplines/descriptor.ts';
import type { DriftSample } from '../../estimation/drift.ts';
import type { SteadyOffsetBounds } from '../../estimation/steady-rates.ts';
import {
  type ErrorBound,
  findContradiction,
  maxRelativeDrift,
  maxRemoteRate,
  type SyncState,
} from '../../sync-state.ts';
import {
  type Assumptions,
  type Estimate,
  estimateIntersection,
  roundTrip,
  type Sample,
  type Samples,
} from '../estimators.ts';
import type { Reply } from '../messages.ts';

/**
 * `sample` is set if the new reading contradicts the previous one. It is absent if the samples of the new reading
 * contradict each other.
 */
export type Contradiction = Extract<Conclusion, { kind: 'contradiction' }>;

export interface AcceptedReading {
  readonly kind: 'accepted';
  readonly errorBound: ErrorBound;
  readonly sample: DriftSample;
  /**
   * The fitted line, if one was used; the frequency that matches the server's rate; and the bounds that assume that the
   * rates of the raw clocks change only slowly.
   */
  readonly line: FittedLine | undefined;
  readonly frequency: Ppm;
  readonly steady: SteadyOffsetBounds | undefined;
}

export type Conclusion =
  AcceptedReading | { readonly kind: 'contradiction'; readonly why: string; readonly sample?: DriftSample };

/** `newest` is the last reply, which gives the correction that the server still has to slew. */
export function concludeFromEstimate(
  result: Estimate | undefined,
  samples: Samples,
  newest: Reply,
  sync: SyncState,
  now: Reading,
  assumptions: Assumptions,
): Conclusion {
  // Contradictory samples mean that a clock jumped, froze or drifted too fast, whichever sample the estimator would
  // choose.
  if (result === undefined || estimateIntersection(samples, assumptions) === undefined)
    return { kind: 'contradiction', why: 'the samples of one reading contradict each other' };
  const errorBound = errorBoundOf(result, samples, newest, assumptions);
  const sample = {
    at: result.asOf,
    correction: result.correction,
    pending: newest.pending,
    error: errorBound.error,
    growth: errorBound.growth,
    free: minus(result.correction, newest.corrected),
    apart: maxRelativeDrift(assumptions.rho),
  };
  const why = findContradiction(sync, sample, now);
  return why === undefined
    ? { kind: 'accepted', errorBound, sample, line: undefined, frequency: ppm(0), steady: undefined }
    : { kind: 'contradiction', why, sample };
}

function errorBoundOf(result: Estimate, samples: Samples, newest: Reply, { rho }: Assumptions): ErrorBound {
  const last = samples.at(-1) ?? samples[0];
  const slewRate = maxRemoteRate(newest.limit, rho);
  // The reply says how much the server still had to slew. The server may have slewed further while the reply was in
  // transit.
  const slewed = maxDriftOver(elapsed(last.sent, result.asOf), slewRate);
  return {
    leaderPending: newest.pending,
    error: sum(result.error, slewed),
    asOf: result.asOf,
    growth: ppm(maxRelativeDrift(rho) + slewRate),
  };
}

/** A round trip shorter than twice the assumed minimum delay disproves that assumption. */
export const disprovesMinDelay = (sample: Sample, leastDelay: Duration): boolean =>
  leastDelay > none && roundTrip(sample) < 2 * leastDelay;
