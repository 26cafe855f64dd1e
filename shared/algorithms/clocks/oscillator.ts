/**
 * A node's raw clock: an oscillator with an initial offset, a drift and possibly faults. It is never set.
 *
 * Its reading is linear in true time between breakpoints, the instants at which its rate or value changes. So the
 * oracle knows the exact reading at every instant, not only at samples. The caller must advance the oscillator to an
 * instant before reading it there.
 */
import { sine } from '../../core/maths.ts';
import { normal, type Random, stream } from '../../core/random.ts';
import {
  type Duration,
  driftOver,
  elapsed,
  later,
  milliseconds,
  negated,
  type Ppm,
  ppm,
  type RawTime,
  seconds,
  type TrueTime,
} from '../../core/time.ts';

export interface Oscillator {
  /**
   * The current segment, which is the period since the last breakpoint. The clock reads `value` at `since` and runs at
   * `1 + rate`, unless it is frozen.
   */
  readonly since: TrueTime;
  readonly value: RawTime;
  readonly rate: Ppm;
  readonly frozen: boolean;
  readonly baseRate: Ppm;
  readonly variation: Variation | undefined;
  /** The time of the next breakpoint of the variation, if there is one. */
  readonly nextBreakpoint: TrueTime | undefined;
}

/** A recurring change of the clock. It has a breakpoint at intervals of `every`, and a constant rate in between. */
export type Variation =
  /** A random walk: each breakpoint adds a normally distributed step with this standard deviation to the rate. */
  | { readonly kind: 'wander'; readonly deviation: Ppm; readonly every: Duration; readonly random: Random }
  /** A slow sine wave, like a daily temperature cycle: the rate varies by ±`amplitude`. */
  | {
      readonly kind: 'periodic';
      readonly amplitude: Ppm;
      readonly period: Duration;
      readonly every: Duration;
      readonly from: TrueTime;
    }
  /** The clock jumps by `by`, and jumps back at the next breakpoint. */
  | { readonly kind: 'strobe'; readonly by: Duration; readonly every: Duration };

/** Creates an oscillator that is `offset` ahead of true time at `at` and runs fast by `drift`. */
export function createOscillator(at: TrueTime, offset: Duration, drift: Ppm, variation?: Variation): Oscillator {
  return {
    since: at,
    value: (at + offset) as RawTime,
    rate: drift,
    frozen: false,
    baseRate: drift,
    variation,
    nextBreakpoint: variation === undefined ? undefined : later(at, variation.every),
  };
}

export const wander = (deviation: Ppm, random: Random, every: Duration = seconds(1)): Variation => ({
  kind: 'wander',
  deviation,
  every,
  random,
});
export const periodic = (
  amplitude: Ppm,
  period: Duration,
  from: TrueTime,
  every: Duration = seconds(1),
): Variation => ({
  kind: 'periodic',
  amplitude,
  period,
  every,
  from,
});

/** The reading at `at`, rounded to the nearest microsecond. `at` must not be later than the next breakpoint. */
export const readOscillator = (o: Oscillator, at: TrueTime): RawTime =>
  (o.frozen ? o.value : o.value + elapsed(o.since, at) + driftOver(elapsed(o.since, at), o.rate)) as RawTime;

/** How much faster than true time the clock runs. A frozen clock has a rate of -1,000,000 ppm. */
export const rateOf = (o: Oscillator): Ppm => (o.frozen ? ppm(-1_000_000) : o.rate);

/**
 * Applies every breakpoint up to `at`. A caller that records each segment in the history must advance one breakpoint at
 * a time, in order.
 */
export function advanceOscillator(o: Oscillator, at: TrueTime): Oscillator {
  let next = o;
  while (next.nextBreakpoint !== undefined && next.nextBreakpoint <= at)
    next = applyBreakpoint(next, next.nextBreakpoint);
  return next;
}

function applyBreakpoint(o: Oscillator, at: TrueTime): Oscillator {
  const { variation } = o;
  if (variation === undefined) return o;
  const next: Oscillator = { ...rebase(o, at), nextBreakpoint: later(at, variation.every) };
  if (variation.kind !== 'strobe') return { ...next, rate: nextRate(o, variation, at) };
  return { ...next, value: later(next.value, variation.by), variation: { ...variation, by: negated(variation.by) } };
}

function nextRate(o: Oscillator, variation: Exclude<Variation, { kind: 'strobe' }>, at: TrueTime): Ppm {
  switch (variation.kind) {
    case 'wander':
      return ppm(o.rate + variation.deviation * normal(variation.random));
    case 'periodic':
      return ppm(o.baseRate + variation.amplitude * sine(elapsed(variation.from, at) / variation.period));
  }
}

/** A fault of the raw clock. Synchronisation never changes the raw clock. */
export type ClockFault =
  /** The clock jumps by `by`. */
  | { readonly fault: 'step'; readonly by: Duration }
  /** The clock runs fast by `rate` from now on. */
  | { readonly fault: 'drift'; readonly rate: Ppm }
  /** The clock freezes, or resumes from its frozen value. */
  | { readonly fault: 'freeze' | 'thaw' }
  /** The rate follows a random walk, with one step of this standard deviation per second. */
  | { readonly fault: 'wander'; readonly deviation: Ppm; readonly seed: number }
  /** The clock repeatedly jumps by `by` and back. */
  | { readonly fault: 'strobe'; readonly by: Duration }
  /** The rate varies by ±`amplitude`, like a temperature cycle. */
  | { readonly fault: 'sine'; readonly amplitude: Ppm; readonly period: Duration }
  /** One bit of the microsecond counter flips, so the clock jumps by a power of two. */
  | { readonly fault: 'flip'; readonly bit: number }
  /** The clock returns to its constant base rate. */
  | { readonly fault: 'steady' };

/** Applies `fault` to the oscillator at `at`. */
export function applyClockFault(o: Oscillator, at: TrueTime, fault: ClockFault): Oscillator {
  const next = rebase(o, at);
  switch (fault.fault) {
    case 'step':
      return { ...next, value: later(next.value, fault.by) };
    case 'drift':
      return { ...next, rate: fault.rate, baseRate: fault.rate };
    case 'freeze':
      return { ...next, frozen: true };
    case 'thaw':
      return { ...next, frozen: false };
    case 'wander':
      return withVariation(next, wander(fault.deviation, stream(fault.seed, 'wander')));
    case 'strobe':
      return withVariation(next, { kind: 'strobe', by: fault.by, every: milliseconds(500) });
    case 'sine':
      return withVariation(next, periodic(fault.amplitude, fault.period, at));
    case 'flip':
      return { ...next, value: later(next.value, bitFlipJump(next.value, fault.bit)) };
    case 'steady':
      return { ...next, rate: next.baseRate, variation: undefined, nextBreakpoint: undefined };
  }
}

/** The jump of a counter when this bit flips. */
const bitFlipJump = (value: number, bit: number): Duration =>
  (Math.floor(value / 2 ** bit) % 2 === 0 ? 2 ** bit : -(2 ** bit)) as Duration;

const withVariation = (o: Oscillator, variation: Variation): Oscillator => ({
  ...o,
  variation,
  nextBreakpoint: later(o.since, variation.every),
});

/** The same clock, with its segment starting at `at`. */
const rebase = (o: Oscillator, at: TrueTime): Oscillator => ({ ...o, since: at, value: readOscillator(o, at) });

/** The true time at which the oscillator reads `raw` if its rate does not change, or `undefined` if it is frozen. */
export const timeOfReading = (o: Oscillator, raw: RawTime): TrueTime | undefined =>
  o.frozen ? undefined : later(o.since, Math.ceil(elapsed(o.value, raw) / (1 + o.rate / 1e6)) as Duration);
