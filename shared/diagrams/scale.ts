/** The scale of a linear axis. */

import { log } from '../core/maths.ts';

/** Returns the smallest step of 1, 2 or 5 times a power of ten that is at least `min`. */
export function niceStep(min: number): number {
  const power = Number(`1e${Math.floor(log(min) / Math.LN10)}`);
  return power * ([1, 2, 5, 10].find((m) => m * power >= min * 0.999) ?? 10);
}
