/** Which offsets the axis of the minute's chart covers. Times and offsets are in microseconds. */

import { minRangeUs } from '../../../../shared/monitor/steps/clocks/draw-chart.ts';
import type { ClockLimits } from '../../../../shared/runtime/clock-limits.ts';
import type { CurvePoint, LastMinute } from '../../data/analysis/last-minute.ts';

/** The axis follows at least this time, or one period if that is longer. */
const recentUs = 15_000_000;
/** Older points stop counting in blocks of this length, so that the axis shrinks at most once in that time. */
const blockUs = 5_000_000;
/** The axis keeps the whole minute if that needs at most this many times 2ρT, as for a short partition. */
const maxWholeDrifts = 3;
/** The clocks' first offsets stay on the axis for this long after the first correction. */
const startShownUs = 10_000_000;
/** A new axis has this part of the needed range free at each end, and stays until that range fills less than `minFill` of it. */
const margin = 0.15;
const minFill = 0.6;
/** The part of the needed range by which the axis may run ahead of lines that rise or fall. */
const maxLead = 0.1;

export interface Range {
  readonly lowUs: number;
  readonly highUs: number;
}

const lengthOf = ({ lowUs, highUs }: Range): number => highUs - lowUs;
const middleOf = ({ lowUs, highUs }: Range): number => (lowUs + highUs) / 2;

function rangeOf(points: readonly CurvePoint[]): Range {
  const lowUs = points.reduce((low, { us }) => Math.min(low, us), points[0]?.us ?? 0);
  return { lowUs, highUs: points.reduce((high, { us }) => Math.max(high, us), lowUs) };
}

const holds = (outer: Range, inner: Range): boolean => outer.lowUs <= inner.lowUs && outer.highUs >= inner.highUs;

/** A node starts with a clock that can be seconds away. Once it is corrected, that offset must not flatten the teeth. */
function neededRangeOf({ toUs, curves }: LastMinute, { periodUs, driftUs }: ClockLimits, shown?: Range): Range {
  const sinceUs = blockUs * Math.floor((toUs - Math.max(recentUs, periodUs)) / blockUs);
  const all = curves.flatMap(({ pieces }) => pieces.flat());
  const hasTeeth =
    driftUs >= minRangeUs && all.some((point) => !point.isUncorrected && point.atUs < toUs - startShownUs);
  // If no clock runs any more, the last offsets count as the present ones.
  const lastUs = all.reduce((last, { atUs }) => Math.max(last, atUs), 0);
  const counted = all.filter(({ atUs, isUncorrected }) => atUs === lastUs || !(hasTeeth && isUncorrected));
  const isRecent = ({ atUs }: CurvePoint): boolean => atUs >= Math.min(sinceUs, lastUs);
  const whole = rangeOf(counted);
  // The axis does not grow again for lines that have left it.
  const showsOlder = shown === undefined || holds(shown, rangeOf(counted.filter((point) => !isRecent(point))));
  return showsOlder && lengthOf(whole) <= maxWholeDrifts * driftUs ? whole : rangeOf(counted.filter(isRecent));
}

/**
 * The range of the axis, which is `shown` as long as that fits. It has room for 2ρT, so that teeth which flatten are not
 * enlarged again.
 */
export function offsetRangeOf(minute: LastMinute, limits: ClockLimits, shown?: Range): Range {
  const needed = neededRangeOf(minute, limits, shown);
  const neededUs = Math.max(minRangeUs, limits.driftUs, lengthOf(needed));
  const hasSize = (range: Range): boolean => lengthOf(range) >= neededUs && lengthOf(range) * minFill <= neededUs;
  if (shown !== undefined && holds(shown, needed) && hasSize(shown)) return shown;
  // Lines that have risen or fallen together will probably go on, so that end gets most of the free room.
  const movedUs = shown === undefined || holds(shown, needed) ? 0 : middleOf(needed) - middleOf(shown);
  const leadUs = Math.max(-maxLead * neededUs, Math.min(maxLead * neededUs, movedUs));
  const halfUs = neededUs * (0.5 + margin);
  return { lowUs: middleOf(needed) + leadUs - halfUs, highUs: middleOf(needed) + leadUs + halfUs };
}
