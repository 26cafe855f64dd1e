/**
 * Weighted regression, as chrony does it (M. Lichvar, regress.c and sourcestats.c): the line of least squares through the middles of what
 * exchanges allow for, of which the quicker ones weigh more, and a runs test that drops what lies before a bend.
 *
 * An average of n errs by 1/sqrt(n). Where delays only ever add, the widest strip does better: that is what this one is for.
 */
import { square } from '../../../maths.ts';
import { elapsed, type Ppm, ppm } from '../../../time.ts';
import { type Exchange, middle, width } from '../../estimation/exchange.ts';
import { isStraight, regress, sumOf } from '../../estimation/regression.ts';
import type { Line } from '../descriptor.ts';

/** Of chrony: as many samples are kept, and a line needs so many. */
const most = 64;
const fewest = 3;

export function regression(exchanges: readonly [Exchange, ...Exchange[]], expected: Ppm): Line {
  for (let newest = Math.min(exchanges.length, most); newest >= fewest; newest--) {
    const { line, isBent } = through(exchanges.slice(-newest));
    if (line !== undefined && !isBent) return line;
  }
  const last = exchanges.at(-1) ?? exchanges[0];
  return { at: last.at, ahead: middle(last), rate: expected, margin: width(last), exchanges: 1 };
}

function through(exchanges: readonly Exchange[]): { readonly line: Line | undefined; readonly isBent: boolean } {
  const { at } = exchanges.at(-1) as Exchange;
  const quickest = Math.min(...exchanges.map(width));
  const usual = Math.max(1, sumOf(exchanges, (e) => width(e) - quickest) / exchanges.length);
  const points = exchanges.map((e) => ({ x: -elapsed(e.at, at) / 1e6, y: middle(e), weight: 1 / square(1 + (width(e) - quickest) / usual) }));
  const fitted = regress(points);
  if (fitted === undefined) return { line: undefined, isBent: false };
  const { slope, residuals } = fitted;
  const margin = Math.sqrt(sumOf(residuals, (r) => square(r)) / exchanges.length);
  return { line: { at, ahead: fitted.at(0), rate: ppm(slope), margin, exchanges: exchanges.length }, isBent: !isStraight(residuals) };
}
