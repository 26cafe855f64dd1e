/** Tells how well the size of a clock fault fits the error that was found. */

import { log } from '../../core/maths.ts';
import type { TrueTime } from '../../core/time.ts';
import type { Cause } from '../broken-assumptions.ts';

/**
 * Rates a fault by the logarithm of the factor between `errorUs` and the nearest error that the fault can have caused
 * by `at`. `readAt` is the time of the last reading, if that has removed the earlier error.
 */
export function compareSizes(errorUs: number, at: TrueTime, readAt = at): NonNullable<Cause['misfitOf']> {
  const misfit = (us: number): number => (us > 0 ? Math.abs(log(us / Math.max(1, errorUs))) : Number.POSITIVE_INFINITY);
  return ({ assumption, from, until, size }) => {
    if (size === undefined) return undefined;
    if ('us' in size) return misfit(assumption === 'honest-clocks' && from > readAt ? 0 : size.us);
    const gainedSince = (start: number): number => (size.ppm * (Math.min(until, at) - start)) / 1e6;
    if (until < at) return misfit(gainedSince(from));
    // The readings since the start of a wrong rate may have removed any part of the error until then.
    const least = gainedSince(Math.max(from, readAt));
    return misfit(Math.min(Math.max(errorUs, least), gainedSince(from)));
  };
}
