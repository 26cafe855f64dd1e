/**
 * Narrower bounds on another raw clock, under one more assumption: oscillators are steady, which means that their rates
 * change only slowly.
 *
 * Without that assumption a rate may jump from -rho to +rho, so the guaranteed bounds must widen at twice rho. With the
 * assumption, the relative rate changes by at most `omega` times the square root of the elapsed seconds. An exchange
 * then also says something about later times. Each request gives an upper limit on offset and rate, and each reply a
 * lower limit. Only a small range of rates satisfies all limits, and the bounds widen only by that range. The bounds
 * are computed at the lowest and the highest rate of that range (Moon, Skelly and Towsley 1999 find the line itself in
 * this way).
 */
import { elapsed, type Ppm, ppm, seconds } from '../../../core/time.ts';
import { findMaximum, lowerEdge, lowerHull } from '../disciplines/edges.ts';
import type { Exchange } from './exchange.ts';
import { maxDivergenceRate, type OffsetBounds } from './offset-bounds.ts';

/**
 * The maximum change of one oscillator's rate, in ppm per square root of a second. The relative rate of two changes by
 * twice as much.
 */
export const maxSteadyWander = ppm(4);
const omega = 2 * maxSteadyWander;
/** Older exchanges are ignored, and the bounds expire after this time. */
export const steadyWindow = seconds(64);

export interface SteadyOffsetBounds extends OffsetBounds {
  /** The minimum and maximum rate at which the other raw clock runs faster than ours. */
  readonly slowest: Ppm;
  readonly fastest: Ppm;
}

/**
 * The maximum deviation from a constant rate after `age` seconds, in microseconds. A partial second counts as a whole
 * one.
 */
function maxDeviation(age: number): number {
  const paddedAge = Math.max(0, age) + 1;
  return (omega * (paddedAge * Math.sqrt(paddedAge) - 1)) / 1.5;
}

/**
 * The limits that measurements set: the age of each in seconds, and its value, widened by the possible deviation since.
 */
interface Limits {
  readonly ages: number[];
  readonly values: number[];
}

const emptyLimits = (count: number): Limits => ({ ages: new Array<number>(count), values: new Array<number>(count) });

function setLimit({ ages, values }: Limits, index: number, age: number, value: number): void {
  ages[index] = age;
  values[index] = value + maxDeviation(age) + 1;
}

/**
 * Computes the bounds as of the last exchange. Returns `undefined` if the recent exchanges are impossible with steady
 * oscillators.
 */
export function steadyOffsetBounds(exchanges: readonly Exchange[], rho: Ppm): SteadyOffsetBounds | undefined {
  const at = exchanges.at(-1)?.at;
  if (at === undefined) return undefined;
  const isRecent = ({ asked }: Exchange): boolean => elapsed(asked, at) <= steadyWindow;
  const recent = exchanges.every(isRecent) ? exchanges : exchanges.filter(isRecent);
  const upper = emptyLimits(recent.length);
  const lower = emptyLimits(recent.length);
  for (let i = 0; i < recent.length; i += 1) {
    const exchange = recent[i] as Exchange;
    setLimit(upper, i, elapsed(exchange.asked, at) / 1e6, exchange.high);
    setLimit(lower, i, elapsed(exchange.at, at) / 1e6, -exchange.low);
  }
  const requests = lowerHull(upper.ages, upper.values);
  const replies = lowerHull(lower.ages, lower.values);
  const high = (rate: number): number => lowerEdge(requests, rate);
  const low = (rate: number): number => -lowerEdge(replies, -rate);
  const gap = (rate: number): number => high(rate) - low(rate);
  const maxRate = maxDivergenceRate(rho);
  const bestRate = findMaximum(gap, maxRate);
  if (gap(bestRate) < 0) return undefined;
  const slowest = findRateLimit(gap, bestRate, -maxRate);
  const fastest = findRateLimit(gap, bestRate, maxRate);
  return { at, low: low(slowest), high: high(fastest), slowest: ppm(slowest), fastest: ppm(fastest) };
}

/** Enough steps for a precision of one millionth of the range. */
const bisectionSteps = 20;

/**
 * Bisects from the feasible rate `from` towards `end`, to find where `gap` becomes negative. The result lies just
 * beyond that point, so no feasible rate is excluded.
 */
function findRateLimit(gap: (rate: number) => number, from: number, end: number): number {
  if (gap(end) >= 0) return end;
  let inside = from;
  let outside = end;
  for (let i = 0; i < bisectionSteps; i += 1) {
    const middle = (inside + outside) / 2;
    if (gap(middle) >= 0) inside = middle;
    else outside = middle;
  }
  return outside;
}

/**
 * Widens the steady bounds so that they hold at `bounds.at`, and intersects them with `bounds`. Returns `undefined` if
 * they have expired or the two do not overlap.
 */
export function ageSteadyBounds(
  { at: before, low, high, slowest, fastest }: SteadyOffsetBounds,
  bounds: OffsetBounds,
): OffsetBounds | undefined {
  const age = elapsed(before, bounds.at) / 1e6;
  if (age * 1e6 > steadyWindow) return undefined;
  const result = {
    at: bounds.at,
    low: Math.max(bounds.low, low + slowest * age - maxDeviation(age)),
    high: Math.min(bounds.high, high + fastest * age + maxDeviation(age)),
  };
  return result.low <= result.high ? result : undefined;
}

/** The range of rates at which the other raw clock may run faster than ours until the bounds expire. */
export function rateRangeOf({ slowest, fastest }: SteadyOffsetBounds): readonly [slowest: Ppm, fastest: Ppm] {
  const maxChange = omega * Math.sqrt(steadyWindow / 1e6 + 1);
  return [ppm(slowest - maxChange), ppm(fastest + maxChange)];
}
