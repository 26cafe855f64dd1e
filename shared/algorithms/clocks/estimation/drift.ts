/**
 * Estimates the drift of a raw clock against the leader by weighted regression over the last few minutes, as in chrony
 * (regress.c and sourcestats.c). More precise samples get more weight, and a runs test drops the samples from before a
 * change of rate. That test finds long series of samples on one side of the line.
 */
import { square } from '../../../core/maths.ts';
import { type Duration, elapsed, type Ppm, ppm, type RawTime } from '../../../core/time.ts';
import { isStraight, regress, sumOf } from './regression.ts';

/**
 * At `at` on our raw clock, the leader's target clock was `correction` ± `error` ahead of our raw clock. `pending` is
 * the correction that the leader had not applied yet.
 */
export interface DriftSample {
  readonly at: RawTime;
  readonly correction: Duration;
  readonly pending: Duration;
  readonly error: Duration;
  /** The maximum rate at which the leader's corrected clock and our raw clock diverge after `at`. */
  readonly growth: Ppm;
  /**
   * `free` is the leader's raw (free-running) clock minus ours. `apart` is the maximum relative drift of two correct
   * raw clocks.
   */
  readonly free: Duration;
  readonly apart: Ppm;
}

export interface Drift {
  /** The drift of our raw clock against the leader's clock. Positive means that ours is fast. */
  readonly rate: Ppm;
  /** The error of `rate` at 99.9 % confidence, assuming normal residuals. */
  readonly uncertainty: Ppm;
  /**
   * The worst-case error of `rate`, assuming only that each sample is within its error bound. Samples over a short time
   * can lie on a steep line by chance, even if the clocks do not drift.
   */
  readonly worst: Ppm;
  readonly samples: number;
}

const minSamples = 6;
const maxSamples = 64;

/** Appends a sample, and drops the oldest ones beyond the limit. */
export const appendDriftSample = (samples: readonly DriftSample[], next: DriftSample): readonly DriftSample[] =>
  [...samples, next].slice(-maxSamples);

/** Returns `undefined` if there are too few samples. */
export function estimateDrift(samples: readonly DriftSample[]): Drift | undefined {
  for (let from = 0; samples.length - from >= minSamples; from++) {
    const recent = samples.slice(from);
    const line = fitDrift(recent);
    if (line !== undefined && isStraight(line.residuals)) return { ...line.drift, samples: recent.length };
  }
  return undefined;
}

/**
 * Whether a line with a slope below `maxRate` passes within the error of every sample. If so, an estimated drift cannot
 * exceed `maxRate` by more than that estimate's worst-case error. The caller can then skip `estimateDrift`, which may
 * run one regression per sample.
 */
export function isDriftBelow(samples: readonly DriftSample[], maxRate: Ppm): boolean {
  const [first] = samples;
  const last = samples.at(-1);
  if (first === undefined || last === undefined) return true;
  const slope = (last.free - first.free) / Math.max(1, elapsed(first.at, last.at));
  const residualOf = ({ at, free }: DriftSample): number => Math.abs(free - first.free - slope * elapsed(first.at, at));
  return Math.abs(slope) * 1e6 < maxRate && samples.every((sample) => residualOf(sample) <= sample.error);
}

interface DriftFit {
  readonly drift: Omit<Drift, 'samples'>;
  readonly residuals: readonly number[];
}

/** Returns `undefined` if all samples have the same time. */
function fitDrift(samples: readonly DriftSample[]): DriftFit | undefined {
  const [first] = samples;
  if (first === undefined) return undefined;
  const weightOf = createWeighting(samples);
  // Use the raw clocks, because the leader's corrections would distort the line.
  const points = samples.map((s) => ({
    x: elapsed(first.at, s.at) as number,
    y: s.free as number,
    weight: weightOf(s),
    error: s.error,
  }));
  const line = regress(points);
  if (line === undefined) return undefined;
  const { slope, residuals, meanX, spread } = line;
  const degreesOfFreedom = samples.length - 2;
  const variance = sumOf(points, ({ x, y, weight }) => weight * square(y - line.at(x))) / degreesOfFreedom;
  const worst = sumOf(points, ({ x, weight, error }) => weight * Math.abs(x - meanX) * error) / spread;
  // If our clock is slow, the leader's offset grows, so the sign is inverted.
  return {
    drift: {
      rate: ppm(-slope * 1e6),
      uncertainty: ppm(studentQuantile(degreesOfFreedom) * Math.sqrt(variance / spread) * 1e6),
      worst: ppm(worst * 1e6),
    },
    residuals,
  };
}

/**
 * Each weight is 1 / (1 + distance)^2. The distance is the sample's error minus the smallest error of all samples, in
 * standard deviations of the corrections.
 */
function createWeighting(samples: readonly DriftSample[]): (sample: DriftSample) => number {
  const minError = Math.min(...samples.map((s) => s.error));
  const mean = sumOf(samples, (s) => s.correction) / samples.length;
  const deviation = Math.sqrt(sumOf(samples, (s) => square(s.correction - mean)) / (samples.length - 1));
  return (s) => (deviation === 0 ? 1 : 1 / square(1 + (s.error - minError) / deviation));
}

/** Two-sided 99.9 % quantiles of Student's t, for 1, 2, ... degrees of freedom. A constant is used beyond the table. */
const quantiles = [
  636.6, 31.6, 12.92, 8.61, 6.869, 5.959, 5.408, 5.041, 4.781, 4.587, 4.437, 4.318, 4.221, 4.14, 4.073, 4.015, 3.965,
  3.922, 3.883, 3.85, 3.819, 3.792, 3.768, 3.745, 3.725, 3.707, 3.69, 3.674, 3.659, 3.646,
];
const studentQuantile = (degreesOfFreedom: number): number => quantiles[degreesOfFreedom - 1] ?? 3.551;
