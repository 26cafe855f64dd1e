/**
 * The widest strip between what exchanges say (Moon, Skelly and Towsley 1999, "Estimation and removal of clock skew from network delay
 * measurements", INFOCOM; Jeske 2005, IEEE Trans. Reliability 54(3); Geng and others 2018, "Huygens", NSDI).
 *
 * A delay only ever adds: requests put the other clock too far ahead, replies too far behind, each by what it was under way. Drawn over time,
 * requests lie above the truth and replies below it, and the line in the middle of the widest strip that is free of both is the likeliest
 * where delays beyond the least one are exponential. It errs by 1/n of their mean, where an average of n errs by 1/sqrt(n).
 */
import { elapsed, type Ppm, ppm } from '../../../time.ts';
import type { Exchange } from '../../estimation/exchange.ts';
import type { Line } from '../descriptor.ts';
import { edge, hull, type Point, peak } from '../edges.ts';
import { between, largest, likelihood, mean, type Strip } from './likelihood.ts';

/** A crystal's rate wanders: by so many parts per million in a second, and by the root of the time in longer. */
export const wander = 0.5;
/** A line has bent where its newest exchanges alone are so much likelier, as a logarithm; fewer than these cannot tell. */
const bent = 24;
const fewest = 8;

/** The line through as many exchanges as lie along one. */
export function widestStrip(exchanges: readonly [Exchange, ...Exchange[]], before: Ppm): Line {
  // Rates are searched only up to `largest`. An expectation beyond it would make the weights of the mean overflow.
  const expected = ppm(Math.min(Math.max(before, -largest), largest));
  const strips = [widest(exchanges, expected)];
  for (let newest = fewest; 2 * newest <= exchanges.length; newest *= 2) strips.push(widest(exchanges.slice(-newest), expected));
  const straight = strips.filter((strip) => strips.every((recent) => recent.exchanges >= strip.exchanges || !isBent(strip, recent, exchanges)));
  const longest = straight.reduce((one, other) => (other.exchanges > one.exchanges ? other : one));
  return mean(longest, expected);
}

/** Whether the newest exchanges press the longer line aside. Where they were only slower, as on a busy path, they leave it all the more room. */
function isBent(line: Strip, recent: Strip, exchanges: readonly Exchange[]): boolean {
  if ((2 * recent.exchanges * (recent.margin - line.margin)) / line.slack <= bent) return false;
  const room = exchanges.slice(-recent.exchanges).map(({ at, high, low }) => {
    const ahead = line.ahead - (line.rate * elapsed(at, line.at)) / 1e6;
    return Math.min(high - ahead, ahead - low);
  });
  return Math.min(...room) < line.margin + line.slack;
}

function widest(exchanges: readonly Exchange[], expected: Ppm): Strip {
  const at = (exchanges.at(-1) as Exchange).at;
  const points = (value: (e: Exchange) => number): readonly Point[] =>
    hull(
      exchanges.map((e) => {
        const age = elapsed(e.at, at) / 1e6;
        return { age, value: value(e) + (wander * age * Math.sqrt(age)) / Math.sqrt(3) };
      }),
    );
  const [requests, replies] = [points((e) => e.high), points((e) => -e.low)];
  // How much delays add to the least one in the mean, if the strip has the width that it has at this rate.
  const apart = exchanges.reduce((sum, { high, low }) => sum + high - low, 0) / exchanges.length;
  const slackAt = (rate: number): number => Math.max(1, (apart - edge(requests, rate) - edge(replies, -rate)) / 2);
  const strip = { at, exchanges: exchanges.length, slack: slackAt(expected), requests, replies };
  const rate = peak(likelihood(strip, expected), largest);
  return { ...strip, ...between(strip, rate), slack: slackAt(rate) };
}
