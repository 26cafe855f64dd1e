/** Estimates another node's raw clock from a line fitted to the exchanges with that node. */
import { type CorrectionPolicy, rateScaleOf } from '../../../core/correction-policy.ts';
import { type Duration, type Ppm, ppm, type RawTime } from '../../../core/time.ts';
import type { DisciplineDescriptor, FittedLine } from '../disciplines/descriptor.ts';
import { aheadAt, type Prediction, withHoldover } from '../holdover.ts';
import { ageBounds, type OffsetBounds } from './offset-bounds.ts';
import { targetAt } from './remote-target.ts';
import { type SteadyOffsetBounds, steadyOffsetBounds } from './steady-rates.ts';
import type { Track } from './track.ts';

interface FitEstimate {
  readonly line: FittedLine;
  /**
   * Bounds from the same exchanges that assume that the rates of the raw clocks change only slowly. They are narrower
   * than `bounds`.
   */
  readonly steady: SteadyOffsetBounds | undefined;
  /** The guaranteed bounds on the offset of the other raw clock, as of now. */
  readonly bounds: OffsetBounds;
  /** The estimated offset of the other raw clock as of now, in microseconds. */
  readonly ahead: number;
}

/**
 * Fits a line to the recent exchanges. Returns `undefined` if they give none.
 *
 * The disciplines expect the rates of a real quartz. If the policy allows rates that are k times larger, the offsets are
 * divided by k for the fit, and its result is multiplied by k.
 */
export function fitLine(
  discipline: DisciplineDescriptor,
  { exchanges, expected }: Track,
  policy: CorrectionPolicy,
): FittedLine | undefined {
  const k = rateScaleOf(policy);
  const scaled =
    k === 1
      ? exchanges
      : exchanges.map((e) => ({ ...e, high: (e.high / k) as Duration, low: (e.low / k) as Duration }));
  if (!isNonEmpty(scaled)) return undefined;
  const line = discipline.fit(scaled, ppm(expected / k));
  return ifFinite({ ...line, ahead: line.ahead * k, rate: ppm(line.rate * k), margin: line.margin * k });
}
const ifFinite = (line: FittedLine): FittedLine | undefined =>
  Number.isFinite(line.ahead + line.rate + line.margin) ? line : undefined;
const isNonEmpty = <T>(list: readonly T[]): list is readonly [T, ...T[]] => list.length > 0;

/**
 * Evaluates `measured`, a result of `fitLine`, at `now`. Just after a change of leader (holdover), the line is first
 * combined with the `prediction`, which comes from the time under the old leader.
 */
export function evaluateFit(
  discipline: DisciplineDescriptor,
  measured: FittedLine,
  track: Track,
  now: RawTime,
  rho: Ppm,
  prediction?: Prediction,
): FitEstimate {
  const line = (prediction && ifFinite(withHoldover(discipline, measured, track, prediction))) ?? measured;
  const bounds = ageBounds(track.bounds, now, rho);
  const fittedOffset = aheadAt(line, now);
  // Clamp the estimate to the guaranteed bounds. A new leader that is still learning the group's time may be wrong while
  // the prediction is right, so the estimate may then also lie between those bounds and the prediction.
  const isSettling = prediction?.maxWeight !== undefined && prediction.maxWeight < track.exchanges.length;
  const predicted = isSettling
    ? [fittedOffset + aheadAt(prediction.group, now) - targetAt(prediction.remote, now, fittedOffset)]
    : [];
  const ahead = Math.min(
    Math.max(fittedOffset, Math.min(bounds.low, ...predicted)),
    Math.max(bounds.high, ...predicted),
  );
  return { line, bounds, ahead, steady: steadyOffsetBounds(track.exchanges, rho) };
}
