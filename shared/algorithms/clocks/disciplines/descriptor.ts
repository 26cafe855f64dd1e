/**
 * A discipline is a method by which a clock follows another clock. It fits a line to the exchanges with that clock. Our
 * clock then follows that line in time and rate.
 *
 * The fit affects only the accuracy of our clock. The error bound does not depend on it: see
 * `shared/algorithms/clocks/estimation/track.ts`.
 */
import type { Ppm, RawTime } from '../../../core/time.ts';
import type { Exchange } from '../estimation/exchange.ts';

/**
 * A fitted line. At `at` on our raw clock, the other raw clock was `ahead` of ours, in microseconds, and it runs faster
 * than ours by `rate`.
 */
export interface FittedLine {
  readonly at: RawTime;
  readonly ahead: number;
  readonly rate: Ppm;
  /**
   * In microseconds. Depending on the discipline, this is the distance from the line to the nearest exchange on each
   * side, or the scatter of the exchanges around the line.
   */
  readonly margin: number;
  /** The number of most recent exchanges that the fit used. Older ones follow a different line. */
  readonly exchanges: number;
}

/**
 * Fits a line to the exchanges, which are ordered oldest first. `expected` is the previous estimate of the other
 * clock's rate.
 */
export type FitFunction = (exchanges: readonly [Exchange, ...Exchange[]], expected: Ppm) => FittedLine;

export interface DisciplineDescriptor {
  readonly name: string;
  /** The name to show in headings. */
  readonly title: string;
  /** Authors, year and publication. */
  readonly source: string;
  readonly fit: FitFunction;
  /**
   * The typical error of a line that is fitted to this many exchanges, at the middle of their time span. It is a
   * fraction of the mean extra delay, which is the mean message delay minus the minimum delay.
   */
  readonly scatter: (exchanges: number) => number;
}
