/**
 * The retransmission timeout: the mean round-trip time plus four times its mean deviation (Jacobson and Karels 1988,
 * "Congestion avoidance and control", appendix A). The peer may delay an acknowledgement to piggyback it on a message,
 * so the timeout is at least `minTimeout`.
 */
import { type Duration, longest, magnitude, microseconds, milliseconds, minus } from '../../core/time.ts';

export interface RoundTrip {
  readonly mean: Duration;
  readonly deviation: Duration;
}

/** The timeout until the first round trip is measured. */
export const initialTimeout = milliseconds(250);
const minTimeout = milliseconds(100);

export function updateRoundTrip(estimate: RoundTrip | undefined, sample: Duration): RoundTrip {
  if (estimate === undefined) return { mean: sample, deviation: microseconds(sample / 2) };
  const error = minus(sample, estimate.mean);
  return {
    mean: microseconds(estimate.mean + error / 8),
    deviation: microseconds(estimate.deviation + (magnitude(error) - estimate.deviation) / 4),
  };
}

export const timeoutOf = ({ mean, deviation }: RoundTrip): Duration =>
  longest(minTimeout, microseconds(mean + 4 * deviation));
