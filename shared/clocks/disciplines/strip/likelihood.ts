/**
 * How likely the line of each slope is, and the mean of them all.
 *
 * Strips of other slopes are nearly as wide, and tell of other lines. The mean of them all, each as likely as it is wide, errs less than the widest
 * alone (Pitman 1939, Biometrika 30:391-421).
 */
import { exp, square } from '../../../maths.ts';
import { type Ppm, ppm } from '../../../time.ts';
import type { Line } from '../descriptor.ts';
import { edge, type Point } from '../edges.ts';

/** How far two crystals usually are from the rate that is expected, and at most, in parts per million. */
const usual = 100;
export const largest = 1_000;

export interface Strip extends Line {
  /** How much delays add to the least one in the mean. */
  readonly slack: number;
  /** What requests and replies leave free above and below, by age: their hulls. */
  readonly requests: readonly Point[];
  readonly replies: readonly Point[];
}

type Cloud = Pick<Strip, 'at' | 'exchanges' | 'slack' | 'requests' | 'replies'>;

/** How likely a rate is, as a logarithm: the wider its strip is the more, and the less the further it is from what is expected. */
export const likelihood =
  ({ exchanges, slack, requests, replies }: Cloud, expected: Ppm) =>
  (rate: number): number =>
    (exchanges * (edge(requests, rate) + edge(replies, -rate))) / slack - square((rate - expected) / usual) / 2;

/** The line in the middle of the strip of this slope. */
export function between({ at, exchanges, requests, replies }: Cloud, rate: number): Line {
  const [high, low] = [edge(requests, rate), -edge(replies, -rate)];
  return { at, ahead: (high + low) / 2, rate: ppm(rate), margin: (high - low) / 2, exchanges };
}

/** The mean of the lines of all rates, each as likely as it is. */
export function mean(strip: Strip, expected: Ppm): Line {
  const of = likelihood(strip, expected);
  const best = of(strip.rate);
  const reach = (side: -1 | 1): number => {
    let far = closest;
    while (far < largest && of(strip.rate + side * far) > best - least) far *= 2;
    return side * far;
  };
  const [from, to] = [reach(-1), reach(1)];
  let [total, ahead, rate] = [0, 0, 0];
  for (let i = 0; i <= steps; i += 1) {
    const line = between(strip, strip.rate + from + ((to - from) * i) / steps);
    const weight = exp(of(line.rate) - best);
    total += weight;
    ahead += weight * line.ahead;
    rate += weight * line.rate;
  }
  return { ...between(strip, rate / total), ahead: ahead / total };
}
/** Rates that are less likely than this, as a logarithm, have no say. They are sought from so near on, in parts per million, and asked at so many places. */
const [least, closest, steps] = [6, 0.05, 32];
