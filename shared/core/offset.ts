/**
 * A clock that is ahead has a positive offset. Stored events have the opposite sign in two places, which this file
 * converts: `offsetUs` of `clock.line`, and `why` of `clock.status`.
 */

import { decodeReason } from './reasons.ts';
import { describeSigned } from './text/duration.ts';
import type { Duration } from './time.ts';

/** Converts the leader's clock minus a node's clock. Unlike a negation, a subtraction never gives -0. */
export function toOffset(storedUs: number): Duration;
export function toOffset(storedUs: number | null): Duration | null;
export function toOffset(storedUs: number | null): Duration | null {
  return storedUs === null ? null : ((0 - storedUs) as Duration);
}

/** The words for the `why` of `clock.status`, which holds a change of the offset with the stored sign. */
export function describeClockReason(why: string, formatSigned: (us: Duration) => string = describeSigned): string {
  const reason = decodeReason(why);
  if (reason.kind !== 'contradiction') return why;
  const change = formatSigned(toOffset(reason.change));
  const limit = formatSigned(reason.limit).slice(1);
  return `a clock jumped, froze or drifts too fast: the offset from the leader changed by ${change}, but only ±${limit} is possible`;
}
