/**
 * A Kalman filter over offset and rate (Kalman 1960, J. Basic Eng. 82(1):35-45), as in ntpd-rs. The measurement noise
 * is estimated from the variance of recent round trips. The process noise (the wander, or slow random change, of the
 * rate) adapts to how well the filter predicts each exchange. The filter assumes normal, and thus symmetric, errors,
 * although network delays are one-sided.
 */
import { square } from '../../../../core/maths.ts';
import { elapsed, type Ppm, ppm } from '../../../../core/time.ts';
import { type Exchange, halfWidthOf, midpointOf } from '../../estimation/exchange.ts';
import type { FittedLine } from '../descriptor.ts';

interface State {
  /**
   * The offset in microseconds, its rate in ppm, and their covariance matrix: `p00` is the variance of the offset,
   * `p11` that of the rate.
   */
  readonly ahead: number;
  readonly rate: number;
  readonly p00: number;
  readonly p01: number;
  readonly p11: number;
  /** The growth of the rate's variance per second. */
  readonly wander: number;
  /** Rises with each prediction that was worse than expected, and falls with each that was better. */
  readonly score: number;
}

/** The typical difference between the true and the expected rate, in ppm. */
const typicalRateError = 100;
/** The number of recent round trips from which the measurement noise is estimated. */
const noiseWindow = 8;
/** The wander is multiplied or divided by 4 when the score reaches this magnitude. */
const hysteresis = 16;
const lowerThird = 0.186;
const upperThird = 0.936;

export function kalman(exchanges: readonly [Exchange, ...Exchange[]], expected: Ppm): FittedLine {
  const [first, ...rest] = exchanges;
  const initial: State = {
    ahead: midpointOf(first),
    rate: expected,
    p00: square(halfWidthOf(first)),
    p01: 0,
    p11: square(typicalRateError),
    wander: 1,
    score: 0,
  };
  const { ahead, rate, p00 } = rest.reduce(
    (state, next, i) =>
      updateFilter(
        state,
        exchanges[i] ?? first,
        next,
        estimateNoise(exchanges.slice(Math.max(0, i + 2 - noiseWindow), i + 2)),
      ),
    initial,
  );
  return {
    at: (exchanges.at(-1) ?? first).at,
    ahead,
    rate: ppm(rate),
    margin: Math.sqrt(p00),
    exchanges: exchanges.length,
  };
}

/** The measurement noise. The variance of an offset is a quarter of the variance of its round trip. */
function estimateNoise(exchanges: readonly Exchange[]): number {
  const mean = exchanges.reduce((sum, e) => sum + halfWidthOf(e), 0) / exchanges.length;
  return Math.max(1, exchanges.reduce((sum, e) => sum + square(halfWidthOf(e) - mean), 0) / (exchanges.length - 1));
}

function updateFilter(s: State, before: Exchange, next: Exchange, variance: number): State {
  const dt = elapsed(before.at, next.at) / 1e6;
  const predicted = s.ahead + s.rate * dt;
  const p00 = s.p00 + 2 * dt * s.p01 + dt * dt * s.p11 + (s.wander * dt * dt * dt) / 3;
  const p01 = s.p01 + dt * s.p11 + (s.wander * dt * dt) / 2;
  const p11 = s.p11 + s.wander * dt;
  const innovation = midpointOf(next) - predicted;
  const total = p00 + variance;
  const gain = p00 / total;
  const rateGain = p01 / total;
  return {
    ahead: predicted + gain * innovation,
    rate: s.rate + rateGain * innovation,
    p00: (1 - gain) * p00,
    p01: (1 - gain) * p01,
    p11: p11 - rateGain * p01,
    ...adaptWander(s, square(innovation) / total, gain),
  };
}

/**
 * Adapts the wander. `chi` is the squared prediction error over its expected variance. One third of its values should
 * exceed `upperThird`.
 */
function adaptWander({ wander, score: before }: State, chi: number, gain: number): Pick<State, 'wander' | 'score'> {
  const score = nextScore(before, chi, gain);
  if (Math.abs(score) < hysteresis) return { wander, score };
  return { wander: score > 0 ? wander * 4 : wander / 4, score: 0 };
}

function nextScore(score: number, chi: number, gain: number): number {
  if (chi > upperThird) return score + 1;
  if (chi < lowerThird && gain > 0.1) return score - 1;
  // Any other prediction moves the score towards zero.
  return score - Math.sign(score);
}
