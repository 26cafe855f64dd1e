/**
 * Distributions of one-way link delay. A delay is sampled for each frame (one transmission of a message) and direction.
 */
import { log, power } from '../../core/maths.ts';
import { between, normal, type Random } from '../../core/random.ts';
import { type Duration, longest, microseconds, minus, none, parseDuration, seconds } from '../../core/time.ts';

export type Delay =
  | { readonly distribution: 'constant'; readonly value: Duration }
  | { readonly distribution: 'uniform'; readonly least: Duration; readonly most: Duration }
  | { readonly distribution: 'normal'; readonly mean: Duration; readonly deviation: Duration }
  | { readonly distribution: 'exponential'; readonly mean: Duration }
  /** The minimum delay `least`, plus an exponential delay with the mean `mean`. */
  | { readonly distribution: 'shifted'; readonly least: Duration; readonly mean: Duration }
  /**
   * A heavy tail: P(delay > d) = (least / d) ** shape. The variance is infinite if `shape` is below 2, and the mean is
   * infinite if it is below 1.
   */
  | { readonly distribution: 'pareto'; readonly least: Duration; readonly shape: number }
  /** Delays recorded on a real link, one per frame. The trace repeats when it ends. */
  | { readonly distribution: 'trace'; readonly delays: readonly Duration[] };

/** One example of each distribution, for help and error messages. */
export const delayExamples =
  'constant:10ms, uniform:5ms:25ms, normal:20ms:5ms, exponential:10ms, shifted:10ms:10ms, pareto:5ms:2.5 or trace:5ms:7ms:30ms';

/** The cap on a Pareto delay. */
const maxParetoDelay = seconds(60);

export const constantDelay = (value: Duration): Delay => ({ distribution: 'constant', value });
export const uniformDelay = (least: Duration, most: Duration): Delay => ({ distribution: 'uniform', least, most });

/**
 * A negative sample of a normal distribution becomes zero. `frame` is the number of frames sent on the link so far,
 * which indexes a trace.
 */
export function sampleDelay(delay: Delay, random: Random, frame = 0): Duration {
  switch (delay.distribution) {
    case 'constant':
      return delay.value;
    case 'uniform':
      return microseconds(between(random, delay.least, delay.most));
    case 'normal':
      return microseconds(Math.max(0, delay.mean + delay.deviation * normal(random)));
    case 'exponential':
      return microseconds(-delay.mean * log(1 - random()));
    case 'shifted':
      return microseconds(delay.least - delay.mean * log(1 - random()));
    case 'pareto':
      return microseconds(Math.min(maxParetoDelay, delay.least / power(1 - random(), 1 / delay.shape)));
    case 'trace':
      return delay.delays[frame % delay.delays.length] ?? (0 as Duration);
  }
}

/** Formats a delay as the text that `parseDelay` reads. */
export function formatDelay(delay: Delay, format = (us: number): string => `${us}us`): string {
  switch (delay.distribution) {
    case 'constant':
      return `constant:${format(delay.value)}`;
    case 'uniform':
      return `uniform:${format(delay.least)}:${format(delay.most)}`;
    case 'normal':
      return `normal:${format(delay.mean)}:${format(delay.deviation)}`;
    case 'exponential':
      return `exponential:${format(delay.mean)}`;
    case 'shifted':
      return `shifted:${format(delay.least)}:${format(delay.mean)}`;
    case 'pareto':
      return `pareto:${format(delay.least)}:${delay.shape}`;
    case 'trace':
      return `trace:${delay.delays.map(format).join(':')}`;
  }
}

/**
 * One quantile, in the form that each distribution needs. Uniform and trace: a fraction of the range (`share`). Normal:
 * standard `deviations` above the mean. Exponential: a multiple of the mean (`means`). Pareto: the delay that one frame
 * in `oneIn` exceeds.
 */
interface Quantile {
  readonly share: number;
  readonly deviations: number;
  readonly means: number;
  readonly oneIn: number;
}

function delayAtQuantile(delay: Delay, { share, deviations, means, oneIn }: Quantile): Duration {
  switch (delay.distribution) {
    case 'constant':
      return delay.value;
    case 'uniform':
      return microseconds(delay.least + share * (delay.most - delay.least));
    case 'normal':
      return microseconds(delay.mean + deviations * delay.deviation);
    case 'exponential':
      return microseconds(means * delay.mean);
    case 'shifted':
      return microseconds(delay.least + means * delay.mean);
    case 'pareto':
      return microseconds(Math.min(maxParetoDelay, delay.least * power(oneIn, 1 / delay.shape)));
    case 'trace': {
      const sorted = delay.delays.toSorted((a, b) => a - b);
      return sorted[Math.min(sorted.length - 1, Math.floor(share * sorted.length))] ?? none;
    }
  }
}

/** The maximum delay. For an unbounded distribution, at most about 0.1% of frames take longer than this. */
export const maxDelayOf = (delay: Delay): Duration =>
  delayAtQuantile(delay, { share: 1, deviations: 4, means: 7, oneIn: 1_000 });

/** A delay that fewer than one in a billion frames exceeds. */
export const worstDelayOf = (delay: Delay): Duration =>
  delayAtQuantile(delay, { share: 1, deviations: 6, means: 21, oneIn: 1e9 });

/** The 90th percentile. */
export const p90DelayOf = (delay: Delay): Duration =>
  delayAtQuantile(delay, { share: 0.9, deviations: 1.28, means: 2.3, oneIn: 10 });

export const medianDelayOf = (delay: Delay): Duration =>
  delayAtQuantile(delay, { share: 0.5, deviations: 0, means: Math.LN2, oneIn: 2 });

/** The minimum delay. For a normal distribution, hardly any frame is faster than this. */
export const minDelayOf = (delay: Delay): Duration =>
  longest(none, delayAtQuantile(delay, { share: 0, deviations: -4, means: 0, oneIn: 1 }));

/** By how much nine frames in ten exceed the minimum delay, at most. */
export const jitterOf = (delay: Delay): Duration => minus(p90DelayOf(delay), minDelayOf(delay));

/** The highest `measure` among the delays of a cluster's links. */
export const slowestOf = (delays: Delay | readonly Delay[], measure: (delay: Delay) => Duration): Duration =>
  longest(none, ...[delays].flat().map(measure));

/**
 * Parses the forms in `delayExamples`. `normal` takes a mean and a standard deviation; `pareto` takes the minimum delay
 * and the shape.
 */
export function parseDelay(text: string): Delay | undefined {
  const [distribution, ...texts] = text.toLowerCase().split(':');
  if (distribution === 'pareto') return parsePareto(texts);
  const values = texts.map(parseDuration);
  const [a, b] = values;
  if (values.some((v) => v === undefined || v < 0) || a === undefined) return undefined;
  if (distribution === 'trace') return { distribution, delays: values as readonly Duration[] };
  if (values.length === 1 && distribution === 'constant') return { distribution, value: a };
  if (values.length === 1 && distribution === 'exponential') return { distribution, mean: a };
  if (b === undefined || values.length !== 2) return undefined;
  if (distribution === 'uniform') return a <= b ? { distribution, least: a, most: b } : undefined;
  if (distribution === 'normal') return { distribution, mean: a, deviation: b };
  if (distribution === 'shifted') return { distribution, least: a, mean: b };
  return undefined;
}

/** For a setting or an option, where a plain duration is a constant delay. The stored formats do not have that form. */
export const parseDelaySetting = (text: string): Delay | undefined =>
  parseDelay(text) ?? parseDelay(`constant:${text}`);

function parsePareto([least = '', shape = '', ...rest]: readonly string[]): Delay | undefined {
  const value = parseDuration(least);
  const exponent = /^\d*\.?\d+$/.test(shape) ? Number(shape) : 0;
  return value === undefined || value <= 0 || exponent < 0.1 || exponent > 100 || rest.length > 0
    ? undefined
    : { distribution: 'pareto', least: value, shape: exponent };
}
