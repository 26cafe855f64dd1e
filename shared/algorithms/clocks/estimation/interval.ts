/**
 * An interval that contains the leader's time, like TrueTime's `now` (Corbett et al. 2012, "Spanner", section 3).
 *
 * A transaction takes the latest possible time as its timestamp, and waits until that time has certainly passed (commit
 * wait). Its timestamp is then later than that of every transaction that ended before it began, on any node. The wait
 * is twice the error bound.
 */
import type { Reading } from '../../../core/protocol.ts';
import { type ClockTime, later, minus, none } from '../../../core/time.ts';
import { boundOf, offsetOf, type SyncState } from '../sync-state.ts';

export interface Interval {
  readonly earliest: ClockTime;
  readonly latest: ClockTime;
}

/** The interval that contains the leader's corrected clock now, or `undefined` if the node has no error bound. */
export function leaderInterval(sync: SyncState, now: Pick<Reading, 'clock' | 'raw' | 'pending'>): Interval | undefined {
  const offset = offsetOf(sync, now);
  const bound = boundOf(sync, now);
  if (offset === undefined || bound === undefined) return undefined;
  const middle = later(now.clock, offset);
  return { earliest: later(middle, minus(none, bound)), latest: later(middle, bound) };
}

/** Whether `timestamp` has certainly passed on the leader's clock. */
export const isPast = (timestamp: ClockTime, now: Interval): boolean => now.earliest > timestamp;
