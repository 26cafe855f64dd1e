/** The limits within which a clock is corrected. The clock algorithms keep them, and the views explain them. */
import { type Duration, milliseconds, type Ppm, ppm, seconds } from './time.ts';

/** The slew rates, and the conditions for a step. */
export interface CorrectionPolicy {
  readonly follower: Ppm;
  /** The leader usually slews slowly, so that the error bounds of its followers grow slowly. */
  readonly leader: Ppm;
  /** The largest rate correction, in either direction. */
  readonly frequency: Ppm;
  /** A leader should complete any correction within this many periods. */
  readonly periodsToCatchUp: number;
  readonly stepAbove: Duration;
  /** Only this many initial corrections may be steps. After them, the clock never jumps. */
  readonly stepsWithin: number;
}

export const defaultPolicy: CorrectionPolicy = {
  follower: ppm(50_000),
  leader: ppm(500),
  frequency: ppm(1_000),
  periodsToCatchUp: 5,
  stepAbove: milliseconds(100),
  stepsWithin: 3,
};

/** The maximum slew rate, far below the rate at which a clock would run backwards. */
export const maxSlewRate = ppm(100_000);

/** After the first few corrections, a correction that is larger than this is refused. */
export const panicLimit = seconds(1000);
/** The limit for the first few corrections. Clocks in Lockstep start at most two hours apart. */
export const earlyPanicLimit = seconds(24 * 3_600);

/** An error of up to this size does not show that a clock has jumped, or was set to another time. */
export const usualErrorUs = 60e6;

/** How many times larger than those of a real quartz the rates may be. */
export const rateScaleOf = ({ frequency }: CorrectionPolicy): number => frequency / defaultPolicy.frequency;

/** Clocks that hardly drift in a period are in sync within this, which allows for the error of their readings. */
export const minInSyncUs = milliseconds(10);
