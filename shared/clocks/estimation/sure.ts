/** An interval that surely contains another raw clock, and how it widens: two sound clocks part by at most twice rho. */
import { type Ppm, ppm, type RawTime } from '../../time.ts';

/** How far the other raw clock is ahead of ours at `at`: surely no more than `high`, and no less than `low`, in microseconds. */
export interface Sure {
  readonly at: RawTime;
  readonly high: number;
  readonly low: number;
}

/** How fast two raw clocks can part of which each is within `rho` of true time; one part per million is for readings in whole microseconds. */
export const parting = (rho: Ppm): Ppm => ppm((2 * rho) / (1 - rho / 1e6) + 1);

/** What was sure of the other clock, as it still is at `at`. */
export function aged({ at: before, high, low }: Sure, at: RawTime, rho: Ppm): Sure {
  const parted = (Math.max(0, at - before) * parting(rho)) / 1e6;
  return { at, high: high + parted, low: low - parted };
}
