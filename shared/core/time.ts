/**
 * Time, in whole microseconds.
 *
 * Lockstep has four timescales, whose readings must never be mixed:
 * - `true`:  an ideal clock. Only runtimes, the checkers and the oracle may
 *   read it.
 * - `mono`:  a node's monotonic counter, which never jumps or freezes. Timers, leases and failure detectors use it.
 * - `raw`:   a node's free-running oscillator. It drifts and may be faulty, but is never set. Clock samples use it.
 * - `clock`: the node's disciplined clock, `raw` plus every correction so far. Messages carry it.
 *
 * Instants and durations are branded numbers, so mixing timescales does not compile, while frames stay plain JSON. A
 * double holds a count of microseconds since 1970 exactly until the year 2255.
 */
declare const timescale: unique symbol;
declare const quantity: unique symbol;

export type Timescale = 'true' | 'mono' | 'raw' | 'clock';
export type Instant<S extends Timescale> = number & { readonly [timescale]: S };
export type TrueTime = Instant<'true'>;
export type MonoTime = Instant<'mono'>;
export type RawTime = Instant<'raw'>;
export type ClockTime = Instant<'clock'>;

/** A signed length of time. The unit is the same on every timescale. */
export type Duration = number & { readonly [quantity]: 'microseconds' };
/** A rate error in parts per million: at +50 ppm a clock gains 50 microseconds each second. */
export type Ppm = number & { readonly [quantity]: 'ppm' };

/**
 * Rounds to the nearest whole microsecond. The result equals that of `Math.round`, which is three times slower, except
 * that it is never -0: some comparisons distinguish -0 from 0. The outer `Math.floor` changes no value. It makes V8
 * store the result, and the times that are computed from it, as small integers, which need no allocation.
 */
export function microseconds(n: number): Duration {
  const whole = Math.floor(n);
  return Math.floor(whole + Number(n - whole >= 0.5)) as Duration;
}
export const milliseconds = (n: number): Duration => microseconds(n * 1_000);
export const seconds = (n: number): Duration => microseconds(n * 1_000_000);
export const ppm = (n: number): Ppm => n as Ppm;
/** The zero duration. */
export const none = 0 as Duration;

/** The time from `earlier` to `later`, which must be on the same timescale. */
export const elapsed = <S extends Timescale>(earlier: Instant<S>, later: NoInfer<Instant<S>>): Duration =>
  (later - earlier) as Duration;
export const later = <S extends Timescale>(at: Instant<S>, by: Duration): Instant<S> => (at + by) as Instant<S>;

export function sum(...ds: readonly Duration[]): Duration {
  let total = 0;
  for (let i = 0; i < ds.length; i += 1) total += ds[i] as Duration;
  return total as Duration;
}
export const minus = (a: Duration, b: Duration): Duration => (a - b) as Duration;
export const negated = (d: Duration): Duration => (0 - d) as Duration;
/** The mean, rounded to the nearest microsecond. */
export const mean = (ds: readonly Duration[]): Duration =>
  microseconds(ds.reduce((total, d) => total + d, 0) / ds.length);
export const half = (d: Duration): Duration => microseconds(d / 2);
export const magnitude = (d: Duration): Duration => Math.abs(d) as Duration;
export const shortest = (...ds: readonly Duration[]): Duration => Math.min(...ds) as Duration;
export const longest = (...ds: readonly Duration[]): Duration => Math.max(...ds) as Duration;

/** The time that a clock with a rate error of `rate` gains over `span`, rounded to the nearest microsecond. */
export const driftOver = (span: Duration, rate: Ppm): Duration => microseconds((span * rate) / 1e6);
/** Like `driftOver`, but for error bounds: it uses the magnitude of `span` and rounds up. */
export const maxDriftOver = (span: Duration, rate: Ppm): Duration =>
  Math.ceil((Math.abs(span) * rate) / 1e6) as Duration;

const unitNames: readonly (readonly [factor: number, names: RegExp])[] = [
  [1, /^(?:[uµμ]s|usecs?|microseconds?)$/],
  [1e3, /^(?:ms|msecs?|milliseconds?)$/],
  [1e6, /^(?:s|secs?|seconds?)$/],
  [60e6, /^(?:mins?|minutes?)$/],
  [3600e6, /^(?:h|hrs?|hours?)$/],
];
const factorOf = (unit: string): number | undefined =>
  unitNames.find(([, names]) => names.test(unit.toLowerCase()))?.[0];
/** Whether `word` is a unit of time, so that a parser of lines can join `6` and `s`. */
export const isTimeUnit = (word: string): boolean => factorOf(word) !== undefined;

/** Splits the text into number and unit. Word processors write the minus sign as U+2212 or U+2013. */
function splitDuration(text: string): readonly [number: string, unit: string] {
  const [, number = '', unit = ''] = /^([+-]?[\d.,]*)\s*(.*)$/s.exec(text.trim().replace(/^[−–]/, '-')) ?? [];
  return [number, unit];
}
const decimal = /^[+-]?(?:\d+(?:\.\d+)?|\.\d+)$/;

/**
 * Parses `500ms`, `-1.5s`, `250us`, `10min`, `6 s` or `2 Seconds`. Returns `undefined` if the text is not a duration,
 * or is too long to represent exactly; `explainDuration` gives the cause.
 */
export function parseDuration(text: string): Duration | undefined {
  const [number, unit] = splitDuration(text);
  const factor = factorOf(unit);
  const count = factor === undefined || !decimal.test(number) ? Number.NaN : microseconds(Number(number) * factor);
  return Number.isSafeInteger(count) ? (count as Duration) : undefined;
}

/**
 * Explains why `parseDuration` rejects text that starts like a duration, and how to fix it. Returns `undefined` for
 * valid durations and other text.
 */
export function explainDuration(text: string): string | undefined {
  const [number, unit] = splitDuration(text);
  if (!/\d/.test(number) || parseDuration(text) !== undefined) return undefined;
  if (/^[+-]?\d+,\d{3}$/.test(number))
    return `the comma is ambiguous: write ${number.replace(',', '')}${unit} or ${number.replace(',', '.')}${unit}`;
  if (number.includes(',')) return 'a number cannot contain a comma: use a point for decimals, and do not group digits';
  if (!decimal.test(number)) return `${number} is not a number`;
  if (unit === '') return `the unit is missing: write ${number}s or ${number}ms`;
  if (unit.toLowerCase() === 'm') return `the unit m is ambiguous: write ${number}min or ${number}ms`;
  return isTimeUnit(unit) ? 'the duration is too long' : 'use one number and one of the units us, ms, s, min and h';
}
