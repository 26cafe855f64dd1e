/**
 * Guaranteed bounds on the offset of another raw clock. They widen over time, because two correct clocks diverge at up
 * to twice rho. Rho is the assumed maximum drift of a raw clock.
 */
import { type Ppm, ppm, type RawTime } from '../../../core/time.ts';

/** At `at`, the other raw clock is between `low` and `high` microseconds ahead of ours. */
export interface OffsetBounds {
  readonly at: RawTime;
  readonly high: number;
  readonly low: number;
}

/**
 * The maximum rate at which two raw clocks diverge, if each drifts by at most `rho`. The extra 1 ppm covers rounding to
 * whole microseconds.
 */
export const maxDivergenceRate = (rho: Ppm): Ppm => ppm((2 * rho) / (1 - rho / 1e6) + 1);

/** Widens the bounds so that they still hold at `at`. */
export function ageBounds({ at: before, high, low }: OffsetBounds, at: RawTime, rho: Ppm): OffsetBounds {
  const divergence = (Math.max(0, at - before) * maxDivergenceRate(rho)) / 1e6;
  return { at, high: high + divergence, low: low - divergence };
}
