/** The formats of a duration: `describeDuration` is the rounded one, and `describeExactly` the exact one. */

/** Three digits, but no microseconds unless that is all there is. From one minute on, two units. */
function usualStepOf(length: number): number {
  if (length >= 60e6) return length < 3_600e6 ? 1e6 : 60e6;
  return length < 10 ? 1 : ([10, 100, 1e3, 1e4].find((step) => length < 1_000 * step) ?? 1e5);
}

/**
 * The magnitude of `us` microseconds: `0.35 ms`, `980 ms`, `12.5 s`, `1 min 30 s`, `3 h 20 min`. It is rounded to a
 * multiple of `stepUs`.
 */
export function describeDuration(us: number, stepUs = usualStepOf(Math.abs(us))): string {
  if (!Number.isFinite(us)) return 'an unknown time';
  const length = Math.round(Math.abs(us) / stepUs) * stepUs;
  if (length < 1e6 && stepUs < 1e6) return `${length / 1e3} ms`;
  const parts = { h: Math.floor(length / 3_600e6), min: Math.floor(length / 60e6) % 60, s: (length % 60e6) / 1e6 };
  const shown = Object.entries(parts).filter(([, count]) => count > 0);
  return shown.map(([unit, count]) => `${count} ${unit}`).join(' ') || '0 s';
}

/** The value that `describeDuration` shows, with its sign. */
export function roundDuration(us: number): number {
  const stepUs = usualStepOf(Math.abs(us));
  return Math.sign(us) * Math.round(Math.abs(us) / stepUs) * stepUs;
}

/** `describeDuration` to the microsecond: `12.345 ms`, `1 min 30.25 s`. */
export const describeExactly = (us: number): string => describeDuration(us, 1);

/** A duration that is compared with a limit. Rounding must not make the two look equal. */
export const describeAgainst = (us: number, limitUs: number): string =>
  describeDuration(us) === describeDuration(limitUs) ? describeExactly(us) : describeDuration(us);

/** The time since the start of a run, for a column or an axis: `1.250 s`. */
export const formatElapsed = (us: number, decimals = 3): string => `${(us / 1e6).toFixed(decimals)} s`;

/** An age or an estimate, in whole seconds, and from two minutes on in whole minutes: `12 s`, `3 min`. */
export const describeAge = (us: number): string => describeDuration(Math.max(0, us), us < 120e6 ? 1e6 : 60e6);

/**
 * Offsets and bounds are compared in columns and added up. So below ten seconds they stay in milliseconds, and a larger
 * number has fewer decimals.
 */
function describeMeasured(us: number, isExact: boolean): string {
  const ms = Math.abs(us) / 1e3;
  if (ms === 0 || !(ms < 9_999.95)) return isExact ? describeExactly(us) : describeDuration(us);
  return `${ms.toFixed(isExact ? 3 : ms < 99.95 ? 2 : 1)} ms`;
}

/** An offset or a correction: `+3.42 ms`, `-350.0 ms`, `+25 min`. A value that rounds to zero has no sign. */
export function describeSigned(us: number, isExact = false): string {
  const size = describeMeasured(us, isExact);
  const roundsToZero = Math.abs(us) < (isExact ? 0.5 : 5);
  if (roundsToZero) return size;
  return us < 0 ? `-${size}` : `+${size}`;
}

/** An error bound: `±0.85 ms`. */
export const describeBound = (us: number, isExact = false): string => `±${describeMeasured(us, isExact)}`;
