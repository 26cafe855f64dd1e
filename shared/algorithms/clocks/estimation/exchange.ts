/** One request and reply, as bounds on the offset of the other node's raw clock from ours. */
import type { Duration, RawTime } from '../../../core/time.ts';

/**
 * The other raw clock was at most `high` ahead of ours at `asked` (the request), and at least `low` ahead at `at` (the
 * reply).
 */
export interface Exchange {
  readonly asked: RawTime;
  readonly at: RawTime;
  readonly high: Duration;
  readonly low: Duration;
}

/** The midpoint and the half-width of the exchange's interval, in microseconds. */
export const midpointOf = ({ high, low }: Exchange): number => (high + low) / 2;
export const halfWidthOf = ({ high, low }: Exchange): number => (high - low) / 2;
