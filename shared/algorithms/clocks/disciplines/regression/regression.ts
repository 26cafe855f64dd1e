/**
 * Weighted regression, as in chrony (M. Lichvar, regress.c and sourcestats.c). It fits a least-squares line to the
 * midpoints of the exchanges, and gives faster exchanges more weight. A runs test, which finds long series of points on
 * one side of the line, drops the exchanges from before a change of rate.
 *
 * The error of an average of n samples falls as 1/sqrt(n). But delays are never negative, and the fit in
 * `shared/algorithms/clocks/disciplines/strip/strip.ts` uses that fact to do better. This regression exists for comparison.
 */
import { square } from '../../../../core/maths.ts';
import { elapsed, type Ppm, ppm } from '../../../../core/time.ts';
import { type Exchange, halfWidthOf, midpointOf } from '../../estimation/exchange.ts';
import { isStraight, regress, sumOf } from '../../estimation/regression.ts';
import type { FittedLine } from '../descriptor.ts';

/** The maximum and minimum number of samples in a fit, as in chrony. */
const maxSamples = 64;
const minSamples = 3;

export function regression(exchanges: readonly [Exchange, ...Exchange[]], expected: Ppm): FittedLine {
  for (let count = Math.min(exchanges.length, maxSamples); count >= minSamples; count--) {
    const { line, hasRateChange } = fitWeighted(exchanges.slice(-count));
    if (line !== undefined && !hasRateChange) return line;
  }
  const last = exchanges.at(-1) ?? exchanges[0];
  return { at: last.at, ahead: midpointOf(last), rate: expected, margin: halfWidthOf(last), exchanges: 1 };
}

function fitWeighted(exchanges: readonly Exchange[]): {
  readonly line: FittedLine | undefined;
  readonly hasRateChange: boolean;
} {
  const { at } = exchanges.at(-1) as Exchange;
  const minWidth = Math.min(...exchanges.map(halfWidthOf));
  const meanExcess = Math.max(1, sumOf(exchanges, (e) => halfWidthOf(e) - minWidth) / exchanges.length);
  const points = exchanges.map((e) => ({
    x: -elapsed(e.at, at) / 1e6,
    y: midpointOf(e),
    weight: 1 / square(1 + (halfWidthOf(e) - minWidth) / meanExcess),
  }));
  const result = regress(points);
  if (result === undefined) return { line: undefined, hasRateChange: false };
  const { slope, residuals } = result;
  const margin = Math.sqrt(sumOf(residuals, (r) => square(r)) / exchanges.length);
  return {
    line: { at, ahead: result.at(0), rate: ppm(slope), margin, exchanges: exchanges.length },
    hasRateChange: !isStraight(residuals),
  };
}
