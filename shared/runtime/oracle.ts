/**
 * The oracle computes the true error of every clock at every instant.
 *
 * The runtime publishes each clock segment when it begins, and the oracle computes the clock at any time within it.
 * Algorithms must not import this file; a test enforces that.
 */
import type { Status } from '../algorithms/clocks/sync-state.ts';
import { toOffset } from '../core/offset.ts';
import type { NodeId } from '../core/protocol.ts';
import { type Duration, driftOver, elapsed, minus, type Ppm, ppm, sum, type TrueTime } from '../core/time.ts';

/**
 * A clock segment: a period in which a node's clock runs at a constant rate, from `trueUs` until its next segment.
 * Times are in microseconds, and rates are relative to true time.
 */
export interface ClockSegment {
  readonly trueUs: TrueTime;
  /**
   * The disciplined clock (the raw clock plus all corrections) minus true time. Positive means that the clock is ahead.
   */
  readonly errorUs: Duration;
  readonly ratePpm: Ppm;
  /** The drift of the raw clock. Positive means fast. */
  readonly driftPpm: Ppm;
  /** The frequency correction: how much faster the disciplined clock runs than the raw one, not counting slews. */
  readonly frequencyPpm: Ppm;
  /** The correction that remains to be slewed. */
  readonly pendingUs: Duration;
  readonly slewing: boolean;
  /**
   * The node's estimate of the leader's clock minus its own, or `null` if it has no error bound. Only segments,
   * which histories store, have this sign.
   */
  readonly offsetUs: Duration | null;
  readonly offsetPpm: Ppm;
  /** The error bound that the node reports for `offsetUs`. */
  readonly boundUs: Duration | null;
  readonly boundPpm: Ppm;
  /** A narrower error bound that also assumes steady rates of the raw clocks, if the node has such a bound. */
  readonly steadyUs?: Duration | undefined;
  readonly steadyPpm?: Ppm | undefined;
  readonly status: Status;
  readonly leader: NodeId | null;
  readonly term: string | null;
}

/** A clock at one instant. Both offsets are positive if it is ahead of the leader's clock. */
export interface ClockAt {
  readonly errorUs: Duration;
  readonly offsetFromLeaderUs: Duration | null;
  readonly trueOffsetFromLeaderUs: Duration | null;
  readonly boundUs: Duration | null;
  readonly steadyUs?: Duration;
}

/**
 * The correction that remains to be slewed at `at`. The slew rate is the part of the clock's rate that drift and
 * frequency do not explain.
 */
export function pendingAt(segment: ClockSegment, at: TrueTime): Duration {
  const { driftPpm: drift, frequencyPpm: frequency, ratePpm } = segment;
  return extrapolate(segment, segment.pendingUs, ppm(drift + frequency * (1 + drift / 1e6) - ratePpm), at);
}

export const errorAt = (segment: ClockSegment, at: TrueTime): Duration =>
  extrapolate(segment, segment.errorUs, segment.ratePpm, at);

/** The target clock minus true time. */
export const targetErrorAt = (segment: ClockSegment, at: TrueTime): Duration =>
  sum(errorAt(segment, at), pendingAt(segment, at));

/**
 * Evaluates `segment` at `at`. `leader` is the current segment of the node's leader, which may be the node itself. An
 * error bound applies to one term only, so there is no true offset if the terms differ.
 */
export function clockAt(segment: ClockSegment, leader: ClockSegment | undefined, at: TrueTime): ClockAt {
  const errorUs = errorAt(segment, at);
  const isComparable = leader !== undefined && leader.term === segment.term;
  const clock = {
    errorUs,
    offsetFromLeaderUs: toOffset(storedOffsetAt(segment, at)),
    trueOffsetFromLeaderUs: isComparable ? minus(errorUs, errorAt(leader, at)) : null,
    boundUs: segment.boundUs === null ? null : extrapolate(segment, segment.boundUs, segment.boundPpm, at),
  };
  if (segment.steadyUs === undefined) return clock;
  return { ...clock, steadyUs: extrapolate(segment, segment.steadyUs, segment.steadyPpm ?? ppm(0), at) };
}

/** The `offsetUs` of a segment that would continue this one at `at`. */
export const storedOffsetAt = (segment: ClockSegment, at: TrueTime): Duration | null =>
  segment.offsetUs === null ? null : extrapolate(segment, segment.offsetUs, segment.offsetPpm, at);

/**
 * Whether the true offset is within the error bound, or `undefined` if either is unknown. Each of the three values is
 * rounded to a microsecond, so the comparison tolerates three microseconds.
 */
export function isWithinBound(clock: Omit<ClockAt, 'errorUs'>): boolean | undefined {
  const { offsetFromLeaderUs: estimate, trueOffsetFromLeaderUs: truth, boundUs } = clock;
  if (estimate === null || truth === null || boundUs === null) return undefined;
  return Math.abs(estimate - truth) <= boundUs + rounding;
}

const rounding = 3;

const extrapolate = (segment: ClockSegment, value: Duration, rate: Ppm, at: TrueTime): Duration =>
  (value + driftOver(elapsed(segment.trueUs, at), rate)) as Duration;

/** The part of a correction that remains, and the speed at which it is applied. */
export interface Slew {
  readonly pendingUs: number;
  readonly ratePpm: number;
}

export function slewAt(segment: ClockSegment, at: TrueTime): Slew | undefined {
  if (!segment.slewing) return undefined;
  const slewedUs = pendingAt(segment, (segment.trueUs + 1e6) as TrueTime) - segment.pendingUs;
  return { pendingUs: pendingAt(segment, at), ratePpm: Math.abs(slewedUs) };
}
