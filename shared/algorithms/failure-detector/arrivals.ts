/**
 * Statistics of a peer's heartbeat intervals, which set an adaptive timeout. Based on the accrual failure detector
 * (Hayashibara, Défago, Yared, Katayama 2004, SRDS, pages 66-78).
 *
 * A silence is suspicious if it exceeds the mean interval by a fixed number of standard deviations. With regular
 * heartbeats, that limit is shorter than the configured timeout, so the configured timeout applies. On a busy machine
 * the intervals vary and the limit grows, either before any false suspicion or after the first one.
 */
import { square } from '../../core/maths.ts';
import { type Duration, microseconds } from '../../core/time.ts';

export interface Arrivals {
  readonly count: number;
  /** The mean interval between heartbeats in microseconds, and its variance in microseconds squared. */
  readonly mean: number;
  readonly variance: number;
}

/**
 * A new interval is weighted as if there were at most this many earlier intervals, so that old intervals gradually lose
 * their influence.
 */
const windowSize = 50;
const deviations = 8;

/** The statistics before the first heartbeat. The variance is large, and the first few heartbeats correct it. */
export const initialArrivals = (every: Duration): Arrivals => ({ count: 0, mean: every, variance: square(every) });

/** Adds an interval, by Welford's update with a lower limit on the weight. */
export function recordInterval({ count, mean, variance }: Arrivals, interval: Duration): Arrivals {
  const weight = 1 / (Math.min(count + 1, windowSize) + 1);
  const deviation = interval - mean;
  return {
    count: count + 1,
    mean: mean + weight * deviation,
    variance: (1 - weight) * (variance + weight * square(deviation)),
  };
}

/** The longest normal silence, clamped between `min` and `max`. */
export const adaptiveTimeout = ({ mean, variance }: Arrivals, min: Duration, max: Duration): Duration =>
  Math.min(max, Math.max(min, microseconds(mean + deviations * Math.sqrt(variance)))) as Duration;
