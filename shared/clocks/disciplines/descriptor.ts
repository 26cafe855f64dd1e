/**
 * What a discipline is: a way to lay a line through what exchanges say of another clock, along which ours is then run.
 *
 * How right the line is decides how good our clock is, and nothing else: what is claimed of it rests on `track.ts`.
 */
import type { Ppm, RawTime } from '../../time.ts';
import type { Exchange } from '../estimation/exchange.ts';

/** At `at` on our raw clock the other one was `ahead` of it, in microseconds, and gains on it by `rate`. */
export interface Line {
  readonly at: RawTime;
  readonly ahead: number;
  readonly rate: Ppm;
  /** How far the exchanges leave room to both sides of the line, or scatter around it, in microseconds. */
  readonly margin: number;
  /** How many of the newest exchanges it was laid through: older ones belong to another line. */
  readonly exchanges: number;
}

/** At least one exchange, the newest last. `expected` is the rate that the other clock was known to have before. */
export type Fit = (exchanges: readonly [Exchange, ...Exchange[]], expected: Ppm) => Line;

export interface AboutDiscipline {
  readonly name: string;
  /** As a heading. */
  readonly title: string;
  /** Authors, year and place. */
  readonly source: string;
  readonly fit: Fit;
  /** The typical error in the middle of a line through so many exchanges, as a share of the mean delay beyond the minimum. */
  readonly scatter: (exchanges: number) => number;
}
