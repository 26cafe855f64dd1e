/**
 * Fits the widest strip between requests and replies (Moon, Skelly and Towsley 1999, "Estimation and removal of clock
 * skew from network delay measurements", INFOCOM; Jeske 2005, IEEE Trans. Reliability 54(3); Geng and others 2018,
 * "Huygens", NSDI).
 *
 * Delays are never negative, so a request overestimates the other clock's offset by its delay, and a reply
 * underestimates it. Plotted over time, requests lie above the true offset and replies below it. If the delay above the
 * minimum is exponential, the centre of the widest empty strip between them is the maximum-likelihood line. With n
 * exchanges, its error is 1/n of the mean delay, compared with 1/sqrt(n) for an average of n samples.
 */
import { elapsed, type Ppm, ppm } from '../../../../core/time.ts';
import type { Exchange } from '../../estimation/exchange.ts';
import type { FittedLine } from '../descriptor.ts';
import { findMaximum, lowerEdge, lowerHull } from '../edges.ts';
import { centreLine, logLikelihood, maxStripRate, type Strip, weightedMeanLine } from './likelihood.ts';
import { maxMargin, type Plot, plotExchanges } from './plot.ts';

/**
 * Recent exchanges indicate a change of rate if a separate line for them raises the log-likelihood by more than the
 * threshold. That test needs at least `minExchanges`.
 */
const rateChangeThreshold = 24;
const minExchanges = 8;

/** Fits a line to the longest run of recent exchanges that shows no change of rate. */
export function widestStrip(exchanges: readonly [Exchange, ...Exchange[]], previousRate: Ppm): FittedLine {
  // Rates are searched only up to `maxStripRate`. An expected rate beyond it would make the weights of the mean
  // overflow.
  const expected = ppm(Math.min(Math.max(previousRate, -maxStripRate), maxStripRate));
  const plot = plotExchanges(exchanges);
  // The lengths of the shorter runs, in ascending order. A strip is fitted only when it is needed.
  const counts: number[] = [];
  for (let count = minExchanges; 2 * count <= exchanges.length; count *= 2) counts.push(count);
  const fitted = new Map<number, Strip>();
  const stripOf = (count: number): Strip => {
    const strip = fitted.get(count) ?? findWidestStrip(plot, count, expected);
    fitted.set(count, strip);
    return strip;
  };
  const conflicts = (line: Strip, count: number): boolean =>
    isMuchWider(line, count, maxMargin(plot, count)) && hasRateChange(line, stripOf(count), exchanges);
  let longest = findWidestStrip(plot, exchanges.length, expected);
  while (counts.some((count) => conflicts(longest, count))) longest = stripOf(counts.pop() as number);
  return weightedMeanLine(longest, expected);
}

/**
 * Whether a strip with this margin, fitted to the last `count` exchanges, is significantly more likely than the longer
 * fit. True for NaN.
 */
const isMuchWider = (line: Strip, count: number, margin: number): boolean =>
  !((2 * count * (margin - line.margin)) / line.slack <= rateChangeThreshold);

/**
 * Whether the recent exchanges conflict with the longer fit. Exchanges that were only slower, as on a busy path, lie
 * further from the line and do not conflict.
 */
function hasRateChange(line: Strip, recent: Strip, exchanges: readonly Exchange[]): boolean {
  if (!isMuchWider(line, recent.exchanges, recent.margin)) return false;
  const clearances = exchanges.slice(-recent.exchanges).map(({ at, high, low }) => {
    const ahead = line.ahead - (line.rate * elapsed(at, line.at)) / 1e6;
    return Math.min(high - ahead, ahead - low);
  });
  return Math.min(...clearances) < line.margin + line.slack;
}

function sumRoundTrips(exchanges: readonly Exchange[], first: number): number {
  let sum = 0;
  for (let i = first; i < exchanges.length; i += 1) {
    const { high, low } = exchanges[i] as Exchange;
    sum = sum + high - low;
  }
  return sum;
}

/** The widest strip of the last `count` exchanges. */
function findWidestStrip(plot: Plot, count: number, expected: Ppm): Strip {
  const { at } = plot.exchanges.at(-1) as Exchange;
  const first = plot.exchanges.length - count;
  const requests = lowerHull(plot.ages, plot.requests, first);
  const replies = lowerHull(plot.ages, plot.replies, first);
  const meanRoundTrip = sumRoundTrips(plot.exchanges, first) / count;
  // `slackAt` estimates the mean delay above the minimum, given the width of the strip at that rate.
  const slackAt = (rate: number): number =>
    Math.max(1, (meanRoundTrip - lowerEdge(requests, rate) - lowerEdge(replies, -rate)) / 2);
  const points = { at, exchanges: count, slack: slackAt(expected), requests, replies };
  const { ahead, rate, margin } = centreLine(points, findMaximum(logLikelihood(points, expected), maxStripRate));
  return { at, exchanges: count, slack: slackAt(rate), requests, replies, ahead, rate, margin };
}
