/**
 * Logarithm, power, sine and median, the same to the last bit in every engine.
 *
 * ECMAScript leaves their accuracy to the engine, and a delay that is a microsecond longer makes another run. Here stands nothing but
 * what IEEE 754 fixes: sums, products, quotients and roots.
 */

/** The natural logarithm: a power of two is split off, and the rest is twice the series of artanh((m - 1) / (m + 1)). */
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

/** e to the power of `x`: a power of two is split off, and the rest is Taylor's series. */
export function exp(x: number): number {
  const doublings = Math.round(x / Math.LN2);
  const rest = x - doublings * Math.LN2;
  let series = 1;
  for (let n = 18; n > 0; n -= 1) series = 1 + (series * rest) / n;
  return series * 2 ** doublings;
}

/** `base` above nought. */
export const power = (base: number, exponent: number): number => exp(exponent * log(base));
export const square = (x: number): number => x * x;

/** The middle value, or the mean of the middle two. `values` must not be empty. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  return ((sorted[Math.floor((sorted.length - 1) / 2)] as number) + (sorted[Math.floor(sorted.length / 2)] as number)) / 2;
}

/** The sine of an angle in turns: folded into a quarter to each side of nought, where Taylor's series is short. */
export function sine(turns: number): number {
  const turn = turns - Math.round(turns);
  const folded = Math.abs(turn) > 0.25 ? Math.sign(turn) / 2 - turn : turn;
  const x = 2 * Math.PI * folded;
  let series = 1;
  for (let n = 22; n > 0; n -= 2) series = 1 - (series * x * x) / (n * (n + 1));
  return x * series;
}
