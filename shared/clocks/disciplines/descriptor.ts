/**
 * A discipline fits a line to the exchanges with another clock. Our clock then follows that line in time and rate.
 *
 * The fit affects only the accuracy of our clock. The error bound does not depend on it: see `shared/clocks/estimation/track.ts`.
 */
import type { Ppm, RawTime } from '../../time.ts';
import type { Exchange } from '../estimation/exchange.ts';

/** A fitted line. At `at` on our raw clock, the other raw clock was `ahead` of ours, in microseconds, and it gains on ours at `rate`. */
export interface FittedLine {
  readonly at: RawTime;
  readonly ahead: number;
  readonly rate: Ppm;
  /** The free space on each side of the line, or the scatter of the exchanges around it, in microseconds. */
  readonly margin: number;
  /** The number of most recent exchanges that the fit used. Older ones follow a different line. */
  readonly exchanges: number;
}

/** Fits a line to the exchanges, which are ordered oldest first. `expected` is the previous estimate of the other clock's rate. */
export type FitFunction = (exchanges: readonly [Exchange, ...Exchange[]], expected: Ppm) => FittedLine;

export interface DisciplineDescriptor {
  readonly name: string;
  /** The name to show in headings. */
  readonly title: string;
  /** Authors, year and publication. */
  readonly source: string;
  readonly fit: FitFunction;
  /** The typical error at the midpoint of a fit to this many exchanges, as a fraction of the mean delay above the minimum. */
  readonly scatter: (exchanges: number) => number;
}
