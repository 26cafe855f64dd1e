/**
 * Logarithm, power, sine and median, with bit-identical results in every JavaScript engine.
 *
 * ECMAScript leaves the accuracy of `Math.log` and similar functions to the engine, and a delay that differs by one
 * microsecond changes a run. These versions use only operations that IEEE 754 defines exactly: sums, products,
 * quotients and square roots.
 */

/** The natural logarithm. Factors out a power of two, then sums the series of 2 artanh((m - 1) / (m + 1)). */
export function log(x: number): number {
  if (!(x > 0 && x < Number.POSITIVE_INFINITY)) return x === 0 ? Number.NEGATIVE_INFINITY : x < 0 ? Number.NaN : x;
  let m = x;
  let doublings = 0;
  for (; m > Math.SQRT2; m /= 2) doublings += 1;
  for (; m < Math.SQRT1_2; m *= 2) doublings -= 1;
  const s = (m - 1) / (m + 1);
  let series = 0;
  for (let k = 21; k > 0; k -= 2) series = series * s * s + 1 / k;
  return doublings * Math.LN2 + 2 * s * series;
}

/** e to the power of `x`. Factors out a power of two, then sums the Taylor series. */
export function exp(x: number): number {
  const doublings = Math.round(x / Math.LN2);
  const rest = x - doublings * Math.LN2;
  let series = 1;
  for (let n = 18; n > 0; n -= 1) series = 1 + (series * rest) / n;
  return series * 2 ** doublings;
}

/** `base` must be positive. */
export const power = (base: number, exponent: number): number => exp(exponent * log(base));
export const square = (x: number): number => x * x;

/** The middle value, or the mean of the middle two. `values` must not be empty. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return ((sorted[(sorted.length - 1) >> 1] as number) + (sorted[sorted.length >> 1] as number)) / 2;
}

/**
 * The sine of an angle given in turns. The angle is reduced to ±1/4 turn, where the Taylor series converges quickly.
 */
export function sine(turns: number): number {
  const turn = turns - Math.round(turns);
  const folded = Math.abs(turn) > 0.25 ? Math.sign(turn) / 2 - turn : turn;
  const x = 2 * Math.PI * folded;
  let series = 1;
  for (let n = 22; n > 0; n -= 2) series = 1 - (series * x * x) / (n * (n + 1));
  return x * series;
}
