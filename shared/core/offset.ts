/**
 * The sign of an offset, and the conversion from the opposite sign that stored and transmitted data has.
 *
 * Histories, the console's API and the metrics hold the leader's clock minus a node's clock. That sign is a released
 * interface. Everything that people read converts it with the functions of this file.
 */

import { decodeReason } from './reasons.ts';
import { describeSigned } from './text/duration.ts';
import type { Duration } from './time.ts';

declare const sign: unique symbol;

/**
 * A clock minus its reference, which is normally the leader's clock. A clock that is ahead has a positive offset. The
 * amount by which a clock is to be moved is a correction or an adjustment, and is not of this type.
 */
export type Offset = Duration & { readonly [sign]: 'ahead is positive' };

/** Converts the leader's clock minus a node's clock, as in `offsetUs` and `trueOffsetUs`. */
export function toOffset(storedUs: number): Offset;
export function toOffset(storedUs: number | null | undefined): Offset | null;
export function toOffset(storedUs: number | null | undefined): Offset | null {
  // Unlike a negation, a subtraction never gives -0.
  return storedUs === null || storedUs === undefined ? null : ((0 - storedUs) as Offset);
}

/** The words for the `why` of `clock.status`, which holds a change of the offset with the stored sign. */
export function describeClockReason(why: string, formatSigned: (us: Duration) => string = describeSigned): string {
  const reason = decodeReason(why);
  if (reason.kind !== 'contradiction') return why;
  const change = formatSigned(toOffset(reason.change));
  const limit = formatSigned(reason.limit).slice(1);
  return `a clock jumped, froze or drifts too fast: the offset from the leader changed by ${change}, but only ±${limit} is possible`;
}
