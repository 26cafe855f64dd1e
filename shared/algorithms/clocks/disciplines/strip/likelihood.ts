/**
 * The likelihood of each slope, and the likelihood-weighted mean of all lines.
 *
 * In a plot of measured clock offsets over time, requests lie above the true offset and replies below it. A strip is an
 * empty band between the two. Strips with nearby slopes are almost as wide as the widest one, but have different centre
 * lines. The mean of these lines, weighted by likelihood, has a smaller error than the widest strip alone (Pitman 1939,
 * Biometrika 30:391-421).
 */
import { exp, square } from '../../../../core/maths.ts';
import { type Ppm, ppm } from '../../../../core/time.ts';
import type { FittedLine } from '../descriptor.ts';
import { lowerEdge, type Point } from '../edges.ts';

/** The typical difference between the true and the expected rate, and the maximum rate, in ppm. */
const typicalRateError = 100;
export const maxStripRate = 1_000;

export interface Strip extends FittedLine {
  /** The mean message delay minus the minimum delay, in microseconds. */
  readonly slack: number;
  /** The convex hulls of the requests (above the strip) and of the replies (below it), by age. */
  readonly requests: readonly Point[];
  readonly replies: readonly Point[];
}

type StripPoints = Pick<Strip, 'at' | 'exchanges' | 'slack' | 'requests' | 'replies'>;

/**
 * The log-likelihood of a rate. It rises with the width of the strip, and falls with the distance from the expected
 * rate.
 */
export const logLikelihood =
  (strip: StripPoints, expected: Ppm) =>
  (rate: number): number =>
    logLikelihoodAtWidth(strip, expected, rate, lowerEdge(strip.requests, rate) + lowerEdge(strip.replies, -rate));

const logLikelihoodAtWidth = ({ exchanges, slack }: StripPoints, expected: Ppm, rate: number, width: number): number =>
  (exchanges * width) / slack - square((rate - expected) / typicalRateError) / 2;

/** The centre line of the strip with this slope. */
export function centreLine({ at, exchanges, requests, replies }: StripPoints, rate: number): FittedLine {
  const high = lowerEdge(requests, rate);
  const low = -lowerEdge(replies, -rate);
  return { at, ahead: (high + low) / 2, rate: ppm(rate), margin: (high - low) / 2, exchanges };
}

/** The mean of the centre lines of all rates, weighted by likelihood. */
export function weightedMeanLine(strip: Strip, expected: Ppm): FittedLine {
  const logLikelihoodOf = logLikelihood(strip, expected);
  const best = logLikelihoodOf(strip.rate);
  const findRangeEnd = (side: -1 | 1): number => {
    let distance = minDistance;
    while (distance < maxStripRate && logLikelihoodOf(strip.rate + side * distance) > best - maxLogDrop) distance *= 2;
    return side * distance;
  };
  const from = findRangeEnd(-1);
  const to = findRangeEnd(1);
  const aheads = new Array<number>(steps + 1);
  const rates = new Array<number>(steps + 1);
  const logWeights = new Array<number>(steps + 1);
  for (let i = 0; i <= steps; i += 1) {
    const line = centreLine(strip, strip.rate + from + ((to - from) * i) / steps);
    aheads[i] = line.ahead;
    rates[i] = line.rate;
    logWeights[i] = logLikelihoodAtWidth(strip, expected, line.rate, 2 * line.margin) - best;
  }
  const weights = logWeights.map(exp);
  let total = 0;
  let ahead = 0;
  let rate = 0;
  for (let i = 0; i <= steps; i += 1) {
    const weight = weights[i] as number;
    total += weight;
    ahead += weight * (aheads[i] as number);
    rate += weight * (rates[i] as number);
  }
  return { ...centreLine(strip, rate / total), ahead: ahead / total };
}
/** The mean ignores rates whose log-likelihood is more than this below the best. */
const maxLogDrop = 6;
/** The search for that range starts at this many ppm, and doubles. */
const minDistance = 0.05;
/** The range is then divided into this many intervals. */
const steps = 32;
