/**
 * The disciplined clock: a correction on top of the raw clock, which cannot be set. `clock = raw + applied correction`.
 *
 * The target is the sum of all corrections decided so far. The applied correction reaches it either at once (a step) or
 * by running slightly fast or slow (a slew). With a slew rate below 1,000,000 ppm, the clock never goes backwards
 * between steps. This is Cristian's amortisation (1989, section 5), except that the slew rate is fixed here, and the
 * length of the slew depends on the size of the correction.
 *
 * A frequency correction compensates for the drift of the raw clock. It changes the target and the applied correction
 * by the same amount.
 */
import { defaultPolicy, maxSlewRate } from '../../core/correction-policy.ts';
import type { Adjustment } from '../../core/protocol.ts';
import {
  type ClockTime,
  type Duration,
  driftOver,
  elapsed,
  later,
  magnitude,
  minus,
  negated,
  none,
  type Ppm,
  ppm,
  type RawTime,
  sum,
} from '../../core/time.ts';

export interface CorrectionState {
  /** The correction already applied at `since`. */
  readonly base: Duration;
  readonly since: RawTime;
  /** The correction that remained to be slewed at `since`. It is slewed at `rate`. */
  readonly slewing: Duration;
  readonly rate: Ppm;
  /** The frequency correction: how much faster than the raw clock this clock runs when there is no slew. */
  readonly frequency: Ppm;
}

export const noCorrection: CorrectionState = {
  base: none,
  since: 0 as RawTime,
  slewing: none,
  rate: ppm(0),
  frequency: ppm(0),
};

/** Reads the disciplined clock at raw time `raw`. */
export const readDisciplined = (d: CorrectionState, raw: RawTime): ClockTime =>
  (raw + appliedCorrection(d, raw)) as ClockTime;

/** The correction that is decided but not yet applied. Positive means that the clock still has to move forward. */
export const pendingCorrection = (d: CorrectionState, raw: RawTime): Duration => minus(d.slewing, slewedAmount(d, raw));

/** The signed slew rate just after `raw`, or 0 once the slew has ended. */
export const slewRate = (d: CorrectionState, raw: RawTime): Ppm =>
  pendingCorrection(d, raw) === 0 ? ppm(0) : ppm(Math.sign(d.slewing) * d.rate);

/**
 * The raw time at which the slew ends, or `undefined` if there is no slew. `pendingCorrection` cannot answer this: it
 * rounds to zero slightly earlier, by up to a millisecond for a slow slew.
 */
export function slewEndsAt(d: CorrectionState, raw: RawTime): RawTime | undefined {
  if (d.slewing === 0) return undefined;
  const end = later(d.since, Math.ceil((magnitude(d.slewing) * 1e6) / d.rate) as Duration);
  return raw < end ? end : undefined;
}

/**
 * Changes the target. An unfinished slew continues; only a step is applied at once. An adjustment that is not finite
 * changes nothing: no later one could undo it, and the frequency even survives a restart.
 */
export function applyAdjustment(
  d: CorrectionState,
  raw: RawTime,
  adjustment: Adjustment,
  maxFrequency: Ppm = defaultPolicy.frequency,
): CorrectionState {
  const { by } = adjustment;
  if (!Number.isFinite(by + (adjustment.frequency ?? 0) + (adjustment.how === 'slew' ? adjustment.rate : 0))) return d;
  const frequency = ppm(Math.min(Math.max(adjustment.frequency ?? d.frequency, -maxFrequency), maxFrequency));
  const now = { ...d, since: raw, frequency };
  if (adjustment.how === 'step')
    return { ...now, base: sum(appliedCorrection(d, raw), by), slewing: pendingCorrection(d, raw) };
  const rate = ppm(Math.min(adjustment.rate, maxSlewRate));
  return { ...now, base: appliedCorrection(d, raw), slewing: sum(pendingCorrection(d, raw), by), rate };
}

/**
 * Handles a jump of the raw clock from `from` to `to`. The applied correction stays, and the remaining slew continues
 * from `to`.
 */
export const carryOverJump = (d: CorrectionState, from: RawTime, to: RawTime): CorrectionState => ({
  ...d,
  base: appliedCorrection(d, from),
  since: to,
  slewing: pendingCorrection(d, from),
});

/** The part of all corrections that has been applied to the clock. */
const appliedCorrection = (d: CorrectionState, raw: RawTime): Duration =>
  (d.base + slewedAmount(d, raw) + driftOver(elapsed(d.since, raw), d.frequency)) as Duration;

function slewedAmount(d: CorrectionState, raw: RawTime): Duration {
  if (d.slewing === 0) return none;
  // Nothing has been slewed if `raw` is earlier than the correction.
  const maxSlewed = Math.max(0, driftOver(elapsed(d.since, raw), d.rate));
  const slewed = Math.min(magnitude(d.slewing), maxSlewed) as Duration;
  return d.slewing < 0 ? negated(slewed) : slewed;
}
