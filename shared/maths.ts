/**
 * Logarithm, power, sine and median, with bit-identical results in every JavaScript engine.
 *
 * ECMAScript leaves the accuracy of `Math.log` and similar functions to the engine, and a delay that differs by one microsecond changes a run. These
 * versions use only operations that IEEE 754 defines exactly: sums, products, quotients and square roots.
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

const expTerms = 18;

/** `2 ** n` is slow, so the common powers come from a table. */
const tableLimit = 64;
const powersOfTwo = Float64Array.from({ length: 2 * tableLimit + 1 }, (_, i) => 2 ** (i - tableLimit));
const twoToThe = (n: number): number => (Math.abs(n) <= tableLimit ? (powersOfTwo[n + tableLimit] as number) : 2 ** n);

/** e to the power of `x`. Factors out a power of two, then sums the Taylor series. */
export function exp(x: number): number {
  const doublings = Math.round(x / Math.LN2);
  const rest = x - doublings * Math.LN2;
  let series = 1;
  for (let n = expTerms; n > 0; n -= 1) series = 1 + (series * rest) / n;
  return series * twoToThe(doublings);
}

/** The same as `xs.map(exp)`, but faster: the series are summed side by side, so no division waits for the one before it. */
export function expOfEach(xs: readonly number[]): readonly number[] {
  const rests = xs.slice();
  for (let i = 0; i < xs.length; i += 1) rests[i] = (xs[i] as number) - Math.round((xs[i] as number) / Math.LN2) * Math.LN2;
  const series = rests.slice();
  for (let i = 0; i < xs.length; i += 1) series[i] = 1 + (rests[i] as number) / expTerms;
  for (let n = expTerms - 1; n > 0; n -= 1) for (let i = 0; i < xs.length; i += 1) series[i] = 1 + ((series[i] as number) * (rests[i] as number)) / n;
  for (let i = 0; i < xs.length; i += 1) series[i] = (series[i] as number) * twoToThe(Math.round((xs[i] as number) / Math.LN2));
  return series;
}

/** `base` must be positive. */
export const power = (base: number, exponent: number): number => exp(exponent * log(base));
export const square = (x: number): number => x * x;

/** The middle value, or the mean of the middle two. `values` must not be empty. */
export function median(values: readonly number[]): number {
  const list = values.slice();
  return (select(list, (list.length - 1) >> 1) + select(list, list.length >> 1)) / 2;
}

/** Reorders `list` until the index `rank` holds the value that sorting would put there, and returns that value (Hoare 1961, "Find"). */
function select(list: number[], rank: number): number {
  let first = 0;
  let last = list.length - 1;
  while (first < last) {
    const pivot = list[rank] as number;
    let left = first;
    let right = last;
    while (left <= right) {
      while ((list[left] as number) < pivot) left += 1;
      while ((list[right] as number) > pivot) right -= 1;
      if (left > right) break;
      const moved = list[left] as number;
      list[left++] = list[right] as number;
      list[right--] = moved;
    }
    if (right < rank) first = left;
    if (rank < left) last = right;
  }
  return list[rank] as number;
}

/** The sine of an angle given in turns. The angle is reduced to ±1/4 turn, where the Taylor series converges quickly. */
export function sine(turns: number): number {
  const turn = turns - Math.round(turns);
  const folded = Math.abs(turn) > 0.25 ? Math.sign(turn) / 2 - turn : turn;
  const x = 2 * Math.PI * folded;
  let series = 1;
  for (let n = 22; n > 0; n -= 2) series = 1 - (series * x * x) / (n * (n + 1));
  return x * series;
}
