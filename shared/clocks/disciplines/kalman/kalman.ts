/**
 * A Kalman filter over offset and rate (Kalman 1960, J. Basic Eng. 82(1):35-45), as ntpd-rs does it: how much an exchange is believed follows
 * from how much the last round trips differ, and how much the rate may wander from how well the filter foretells the next exchange.
 *
 * It takes errors to be normal, and so to lie to both sides of the truth. Delays lie to one.
 */
import { square } from '../../../maths.ts';
import { elapsed, type Ppm, ppm } from '../../../time.ts';
import { type Exchange, middle, width } from '../../estimation/exchange.ts';
import type { Line } from '../descriptor.ts';

interface State {
  /** In microseconds, and in microseconds a second. */
  readonly ahead: number;
  readonly rate: number;
  /** Their covariance: `p00` of the offset, `p11` of the rate. */
  readonly p00: number;
  readonly p01: number;
  readonly p11: number;
  /** By how much the variance of the rate grows in a second. */
  readonly wander: number;
  /** How often in a row exchanges were foretold too badly, or below nought too well. */
  readonly score: number;
}

/** How far two crystals usually are from the rate that is expected, in parts per million. */
const usual = 100;
/** Round trips whose variance tells how much an exchange is worth. */
const recent = 8;
/** The wander is quadrupled or quartered once so many more exchanges lay in the outer or inner third of what was foretold than did not. */
const hysteresis = 16;
const [inner, outer] = [0.186, 0.936];

export function kalman(exchanges: readonly [Exchange, ...Exchange[]], expected: Ppm): Line {
  const [first, ...rest] = exchanges;
  const begun: State = { ahead: middle(first), rate: expected, p00: square(width(first)), p01: 0, p11: square(usual), wander: 1, score: 0 };
  const { ahead, rate, p00 } = rest.reduce(
    (state, next, i) => absorb(state, exchanges[i] ?? first, next, noise(exchanges.slice(Math.max(0, i + 2 - recent), i + 2))),
    begun,
  );
  return { at: (exchanges.at(-1) ?? first).at, ahead, rate: ppm(rate), margin: Math.sqrt(p00), exchanges: exchanges.length };
}

/** The variance of an offset is a quarter of that of its round trip. */
function noise(exchanges: readonly Exchange[]): number {
  const mean = exchanges.reduce((sum, e) => sum + width(e), 0) / exchanges.length;
  return Math.max(1, exchanges.reduce((sum, e) => sum + square(width(e) - mean), 0) / (exchanges.length - 1));
}

function absorb(s: State, before: Exchange, next: Exchange, variance: number): State {
  const dt = elapsed(before.at, next.at) / 1e6;
  const foretold = s.ahead + s.rate * dt;
  const p00 = s.p00 + 2 * dt * s.p01 + dt * dt * s.p11 + (s.wander * dt * dt * dt) / 3;
  const p01 = s.p01 + dt * s.p11 + (s.wander * dt * dt) / 2;
  const p11 = s.p11 + s.wander * dt;
  const surprise = middle(next) - foretold;
  const total = p00 + variance;
  const [gain, rateGain] = [p00 / total, p01 / total];
  return {
    ahead: foretold + gain * surprise,
    rate: s.rate + rateGain * surprise,
    p00: (1 - gain) * p00,
    p01: (1 - gain) * p01,
    p11: p11 - rateGain * p01,
    ...adapted(s, square(surprise) / total, gain),
  };
}

/** `chi` is the surprise as a share of what was allowed for, both squared. */
function adapted({ wander, score: before }: State, chi: number, gain: number): Pick<State, 'wander' | 'score'> {
  const score = chi > outer ? before + 1 : chi < inner && gain > 0.1 ? before - 1 : before - Math.sign(before);
  if (Math.abs(score) < hysteresis) return { wander, score };
  return { wander: score > 0 ? wander * 4 : wander / 4, score: 0 };
}
