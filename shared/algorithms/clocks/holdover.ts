/**
 * Holdover: after a change of leader, a clock keeps its time and rate until the new measurements are better.
 *
 * A line fitted to the first few exchanges estimates the new leader's clock poorly. But our own clock also estimates
 * it, because both clocks followed the old leader. These two estimates are independent. They are combined like a
 * prediction and a measurement in a Kalman filter, each weighted by its precision. The error bounds do not depend on
 * this: they come from `shared/algorithms/clocks/estimation/track.ts`, and are computed for whichever estimate is used.
 */
import { type CorrectionPolicy, rateScaleOf } from '../../core/correction-policy.ts';
import { median, square } from '../../core/maths.ts';
import type { Reading } from '../../core/protocol.ts';
import { type Duration, elapsed, type Ppm, ppm, type RawTime } from '../../core/time.ts';
import type { DisciplineDescriptor, FittedLine } from './disciplines/descriptor.ts';
import { rateWander } from './disciplines/strip/plot.ts';
import { type Exchange, halfWidthOf } from './estimation/exchange.ts';
import { matchingFrequency, type TargetClock, targetAt } from './estimation/remote-target.ts';
import { maxExchanges, type Track } from './estimation/track.ts';
import { type SyncState, targetOf } from './sync-state.ts';

/**
 * The measurements behind the group's time: a number of exchanges, one every `spacing`, the last at `until` on our raw
 * clock.
 */
export interface Evidence {
  readonly exchanges: number;
  readonly spacing: Duration;
  readonly until: RawTime;
}

/** Our own target clock at the change of leader, as a function of our raw clock. */
export interface Holdover {
  readonly clock: TargetClock;
  readonly evidence: Evidence;
}

/**
 * A clock as a linear function of our raw clock. At `at`, it is `ahead` of our raw clock, in microseconds, and it runs
 * faster by `rate`.
 */
export type ClockEstimate = Pick<FittedLine, 'at' | 'ahead' | 'rate'>;

/** How often a clock algorithm measures: `perPeriod` exchanges for each correction. */
export interface Schedule {
  readonly period: Duration;
  readonly perPeriod: number;
}

export const evidenceOf = ({ period, perPeriod }: Schedule, corrections: number, until: RawTime): Evidence => ({
  exchanges: Math.min(corrections * perPeriod, maxExchanges),
  spacing: (period / perPeriod) as Duration,
  until,
});

/** A clock with a large drift keeps the group's time only if it has a rate correction, `frequency`. */
export const keepsTime = (policy: CorrectionPolicy, frequency: Ppm): boolean =>
  frequency !== 0 || rateScaleOf(policy) === 1;

/** Returns `undefined` for a clock that was never corrected, or that is known to be faulty. */
export function holdoverOf(
  { status, updates, corrected }: SyncState,
  schedule: Schedule,
  now: Reading,
): Holdover | undefined {
  if (updates === 0 || corrected === undefined || status === 'disrupted') return undefined;
  const clock = { corrected: (targetOf(now) - now.raw) as Duration, frequency: now.frequency, asOf: now.raw };
  return { clock, evidence: evidenceOf(schedule, updates, corrected.asOf) };
}

/**
 * Holdover ends when the track (the record of recent exchanges) is full, because the new measurements cannot get any
 * better. It also ends when a clock has jumped.
 */
export const isHoldoverOver = ({ exchanges, contradicted }: Track): boolean =>
  contradicted || exchanges.length >= maxExchanges;

/** How far the estimated clock is ahead of our raw clock at `when`, in microseconds. */
export const aheadAt = ({ at, ahead, rate }: ClockEstimate, when: RawTime): number =>
  ahead + (rate * elapsed(at, when)) / 1e6;

export const ownEstimate = ({ asOf, corrected, frequency }: TargetClock): ClockEstimate => ({
  at: asOf,
  ahead: corrected,
  rate: frequency,
});

/** Another node's target clock, if its raw clock follows `line`. */
export const remoteEstimate = (remote: TargetClock, line: ClockEstimate): ClockEstimate => ({
  at: line.at,
  ahead: targetAt(remote, line.at, line.ahead),
  rate: matchingFrequency(remote.frequency, line.rate),
});

/**
 * The median time and the median rate, so that a minority of wrong clocks has no influence. `estimates` must not be
 * empty.
 */
export const medianEstimate = (estimates: readonly ClockEstimate[], at: RawTime): ClockEstimate => ({
  at,
  ahead: median(estimates.map((estimate) => aheadAt(estimate, at))),
  rate: ppm(median(estimates.map(({ rate }) => rate))),
});

/** The holdover prediction: the remote node's target clock, `remote`, shows the time of the `group`. */
export interface Prediction {
  readonly remote: TargetClock;
  readonly group: ClockEstimate;
  readonly evidence: Evidence;
  /**
   * The measurement counts as at most this many exchanges, because the remote node is itself still learning the group's
   * time.
   */
  readonly maxWeight?: number;
}

/**
 * The squared Mahalanobis distance beyond which a measurement contradicts the prediction. About 1 in 3000 exceeds it by
 * chance.
 */
const maxDistanceSquared = 16;
/** If the measurement contradicts the prediction, the prediction's variance is multiplied by this until the two agree. */
const inflationFactor = 4;
/** After this many steps, the prediction is dropped. */
const maxInflations = 12;

/** Moves `line`, the measured line of a remote raw clock, towards the holdover prediction. */
export function withHoldover(
  { scatter }: DisciplineDescriptor,
  line: FittedLine,
  { exchanges }: Track,
  { remote, group, evidence, maxWeight = maxExchanges }: Prediction,
): FittedLine {
  const used = exchanges.slice(-line.exchanges);
  const span = elapsed((used[0] as Exchange).at, line.at);
  // One pause of a process delays all exchanges that are sent together, and nodes are busiest just after an election.
  // So such exchanges count as one.
  const independent = Math.min(used.length, maxWeight, 1 + Math.max(0, span) / evidence.spacing);
  const jitter = jitterOf(used, line.rate, independent);
  const measured = lineCovariance(scatter(independent) * jitter, span / 1e6, 0);
  const age = Math.max(0, elapsed(evidence.until, line.at) / 1e6);
  const oneClock = sum(
    lineCovariance(scatter(evidence.exchanges) * jitter, (evidence.exchanges * evidence.spacing) / 1e6, age),
    wanderCovariance(age),
  );
  const observed = remoteEstimate(remote, line);
  const innovation: Pair = [observed.ahead - aheadAt(group, line.at), observed.rate - group.rate];
  // Both clocks followed the old leader, each with an error of its own.
  for (
    let steps = 0, predicted = scale(oneClock, 2);
    steps <= maxInflations;
    steps += 1, predicted = scale(predicted, inflationFactor)
  ) {
    const weighted = solve(sum(predicted, measured), innovation);
    if (innovation[0] * weighted[0] + innovation[1] * weighted[1] > maxDistanceSquared) continue;
    const [timeNoise, rateNoise] = multiply(measured, weighted);
    // Clamp the rate between the measured and the predicted one. Otherwise a clock jump would be mistaken for a large
    // drift.
    const rateChange = median([0, rateNoise, innovation[1]]);
    return { ...line, ahead: line.ahead - timeNoise, rate: ppm(line.rate - rateChange) };
  }
  return line;
}

/**
 * The delay of a typical message above that of the fastest one, in microseconds. If there are few exchanges, all may be
 * slow, so a fraction of the fastest one's delay is added.
 */
function jitterOf(exchanges: readonly Exchange[], rate: Ppm, independent: number): number {
  const { at: start } = exchanges[0] as Exchange;
  let lowestHigh = Number.POSITIVE_INFINITY;
  let highestLow = Number.NEGATIVE_INFINITY;
  for (const { at, high, low } of exchanges) {
    const drift = (rate * elapsed(start, at)) / 1e6;
    lowestHigh = Math.min(lowestHigh, high - drift);
    highestLow = Math.max(highestLow, low - drift);
  }
  const fastest = lowestHigh - highestLow;
  const typical = 2 * median(exchanges.map(halfWidthOf));
  return Math.max(1, (typical - fastest + Math.max(0, fastest) / independent) / 2);
}

/** A time in microseconds, and a rate in parts per million. */
type Pair = readonly [time: number, rate: number];

/** The covariance matrix of a `Pair`. */
interface Covariance {
  readonly time: number;
  readonly both: number;
  readonly rate: number;
}

/** Exchanges that span less than this many seconds give no information about the rate. */
const minSpan = 0.001;

/**
 * The covariance of a fit, `age` seconds after its last exchange. The exchanges span `span` seconds, and `error` is the
 * error at their midpoint.
 */
function lineCovariance(error: number, span: number, age: number): Covariance {
  const rate = (12 * square(error)) / square(Math.max(span, minSpan));
  const lever = span / 2 + age;
  return { time: square(error) + rate * square(lever), both: rate * lever, rate };
}

/** The covariance that a random walk of the rate adds in `age` seconds. */
const wanderCovariance = (age: number): Covariance =>
  scale({ time: (square(age) * age) / 3, both: square(age) / 2, rate: age }, square(rateWander));

const sum = (a: Covariance, b: Covariance): Covariance => ({
  time: a.time + b.time,
  both: a.both + b.both,
  rate: a.rate + b.rate,
});
const scale = ({ time, both, rate }: Covariance, by: number): Covariance => ({
  time: time * by,
  both: both * by,
  rate: rate * by,
});
const multiply = ({ time, both, rate }: Covariance, [x, y]: Pair): Pair => [time * x + both * y, both * x + rate * y];

function solve({ time, both, rate }: Covariance, pair: Pair): Pair {
  return multiply(scale({ time: rate, both: -both, rate: time }, 1 / (time * rate - square(both))), pair);
}
