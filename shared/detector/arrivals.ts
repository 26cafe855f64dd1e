/**
 * How regularly a peer's heartbeats arrive, and so how long a silence of its means nothing: an accrual failure detector
 * (Hayashibara, Défago, Yared, Katayama 2004, SRDS, pages 66-78).
 *
 * The mean and the variance of the recent intervals say how unlikely a silence is. It is suspect when it is longer than the
 * mean by so many standard deviations. Where beats are punctual that is little, and the fixed time-out is longer; on a busy
 * machine it grows before anybody is suspected wrongly, or after the first time.
 */
import { square } from '../maths.ts';
import { type Duration, longest, microseconds, shortest } from '../time.ts';

export interface Arrivals {
  readonly count: number;
  /** Of the intervals between two beats, in microseconds, and microseconds squared. */
  readonly mean: number;
  readonly variance: number;
}

/** Later intervals weigh as if there were no more than so many: what a machine was like a while ago is forgotten. */
const remembered = 50;
const deviations = 8;

/** Before the first beat: a little more than nothing is expected of a peer, and its first few beats tell better. */
export const unheard = (every: Duration): Arrivals => ({ count: 0, mean: every, variance: square(every) });

/** After an interval of this length (Welford's update, with a weight that does not fall below that of the last fifty). */
export function arrived({ count, mean, variance }: Arrivals, interval: Duration): Arrivals {
  const weight = 1 / (Math.min(count + 1, remembered) + 1);
  const off = interval - mean;
  return { count: count + 1, mean: mean + weight * off, variance: (1 - weight) * (variance + weight * square(off)) };
}

/** The longest silence that is usual, but neither below `least` nor above `most`. */
export const adaptiveTimeout = ({ mean, variance }: Arrivals, least: Duration, most: Duration): Duration =>
  shortest(most, longest(least, microseconds(mean + deviations * Math.sqrt(variance))));
