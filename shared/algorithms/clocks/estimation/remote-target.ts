/**
 * Estimates another node's target clock from the correction that it reported and the bounds on its raw clock.
 *
 * A target clock equals the raw clock plus a correction that grows at a constant rate, the frequency. The node reports
 * the correction and the frequency, so only the offset between the raw clocks must be measured. Corrections on either
 * side do not disturb that offset.
 */
import { type ClockTime, type Duration, elapsed, later, type Ppm, ppm, type RawTime } from '../../../core/time.ts';
import type { SteadyBound } from '../sync-state.ts';
import type { Exchange } from './exchange.ts';
import { maxDivergenceRate, type OffsetBounds } from './offset-bounds.ts';
import { ageSteadyBounds, rateRangeOf, type SteadyOffsetBounds } from './steady-rates.ts';

/**
 * When the other raw clock read `asOf`, its target clock was `corrected` ahead of that raw clock, and ran faster than
 * it by `frequency`.
 */
export interface TargetClock {
  readonly corrected: Duration;
  readonly frequency: Ppm;
  readonly asOf: RawTime;
}

/** The clock fields of a reply. `origin` is the departure time of the request, on the requester's raw clock. */
export interface ClockReply {
  readonly origin: RawTime;
  readonly arrived: RawTime;
  /** The sender's target clock when the request arrived, and that target clock minus its raw clock. */
  readonly clock: ClockTime;
  readonly corrected: Duration;
  readonly frequency: Ppm;
}

/** The sender's raw clock when the request arrived, derived from the reported target clock. */
const rawOf = ({ clock, corrected }: ClockReply): RawTime => (clock - corrected) as number as RawTime;

export const targetClockOf = (reply: ClockReply): TargetClock => ({
  corrected: reply.corrected,
  frequency: reply.frequency,
  asOf: rawOf(reply),
});

/**
 * Builds the exchange for a reply that left at `departed` and arrived at `received`. Each direction took at least
 * `leastDelay`.
 */
export function exchangeOf(reply: ClockReply, departed: RawTime, received: RawTime, leastDelay: Duration): Exchange {
  const arrived = rawOf(reply);
  const processingTime = elapsed(reply.arrived, departed);
  const asked = later(reply.origin, leastDelay);
  return {
    asked,
    at: received,
    high: (arrived - reply.origin - leastDelay) as Duration,
    low: (arrived + processingTime - received + leastDelay) as Duration,
  };
}

/**
 * The other target clock minus our raw clock at `at`, in microseconds, given that the other raw clock is `ahead` of
 * ours.
 */
export const targetAt = ({ corrected, frequency, asOf }: TargetClock, at: RawTime, ahead: number): number =>
  ahead + corrected + ((at + ahead - asOf) * frequency) / 1e6;

/** Allowance for rounding: each of the two target clocks is read twice, in whole microseconds. */
const rounding = 2;

/**
 * The maximum distance between the two target clocks, if ours is `target` ahead of our raw clock. The distance is
 * computed for the lower and the upper bound, and the larger result is used.
 */
export function maxTargetError(bounds: OffsetBounds, remote: TargetClock, target: Duration): Duration {
  const atLow = Math.abs(targetAt(remote, bounds.at, bounds.low) - target);
  const atHigh = Math.abs(targetAt(remote, bounds.at, bounds.high) - target);
  return (Math.ceil(Math.max(atLow, atHigh)) + rounding) as Duration;
}

/**
 * The maximum rate at which two corrected clocks diverge. Their raw clocks drift by at most `rho`, their frequency
 * corrections are `theirs` and `ours`, and the other clock may also slew at a rate of up to `limit`.
 */
export const growthOf = (rho: Ppm, theirs: Ppm, ours: Ppm, limit: Ppm): Ppm =>
  ppm(maxDivergenceRate(rho) * (1 + (Math.abs(theirs) + limit) / 1e6) + Math.abs(theirs - ours) + limit);

/**
 * Like `maxTargetError` and `growthOf`, but assuming that the rates of the raw clocks change only slowly. That gives a
 * narrower bound.
 */
export function computeSteadyBound(
  steady: SteadyOffsetBounds | undefined,
  bounds: OffsetBounds,
  remote: TargetClock,
  target: Duration,
  ours: Ppm,
  limit: Ppm,
): SteadyBound | undefined {
  const steadyBounds = steady && ageSteadyBounds(steady, bounds);
  if (steady === undefined || steadyBounds === undefined) return undefined;
  const [slowest, fastest] = rateRangeOf(steady);
  const divergence = Math.max(
    Math.abs(matchingFrequency(remote.frequency, slowest) - ours),
    Math.abs(matchingFrequency(remote.frequency, fastest) - ours),
  );
  return { error: maxTargetError(steadyBounds, remote, target), growth: ppm(divergence + limit + 1) };
}

/**
 * The frequency correction that makes our clock run as fast as another clock. The other clock has the frequency
 * correction `theirs`, and its raw clock runs faster than ours by `rate`.
 */
export const matchingFrequency = (theirs: Ppm, rate: Ppm): Ppm => ppm(theirs + rate + (theirs * rate) / 1e6);
