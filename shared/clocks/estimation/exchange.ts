/** What one exchange with another node says of its raw clock, as seen from ours. */
import type { Duration, RawTime } from '../../time.ts';

/** The other raw clock was at most `high` ahead of ours at `asked`, and at least `low` at `at`. */
export interface Exchange {
  readonly asked: RawTime;
  readonly at: RawTime;
  readonly high: Duration;
  readonly low: Duration;
}

/** In microseconds: the middle of what an exchange allows for, and how far that reaches to either side. */
export const middle = ({ high, low }: Exchange): number => (high + low) / 2;
export const width = ({ high, low }: Exchange): number => (high - low) / 2;
