/** Number formats of the web UI. A value is signed if its sign has a meaning. A dash stands for an unknown value. */

import { termNumberOf } from '../../core/protocol.ts';
import { describeBound, describeDuration, describeSigned, roundDuration } from '../../core/text/duration.ts';
import { formatCount } from '../../core/text/plural.ts';
import type { LimitsView } from '../frames/live-frames.ts';

const dash = '–';
/** A no-break space keeps a number and its unit on one line. */
const gap = '\u00a0';
export const unbroken = (text: string): string => text.replaceAll(' ', gap);

const onPage =
  (describe: (us: number) => string) =>
  (us: number | null | undefined): string =>
    us === null || us === undefined ? dash : unbroken(describe(us)).replace('-', '−');

export const formatTimeSpan = onPage(describeDuration);
export const formatSigned = onPage(describeSigned);
export const formatErrorBound = onPage(describeBound);
/** An estimated offset with its error bound: `+0.02 ms ±5.64 ms`. */
export const formatEstimate = (
  clock: { readonly offsetFromLeaderUs: number | null; readonly boundUs: number | null } | undefined,
): string =>
  `${formatSigned(clock?.offsetFromLeaderUs)}${clock?.offsetFromLeaderUs == null || clock.boundUs === null ? '' : ` ${formatErrorBound(clock.boundUs)}`}`;
export const formatTrueOffset = (clock: { readonly trueOffsetFromLeaderUs: number | null } | undefined): string =>
  formatSigned(clock?.trueOffsetFromLeaderUs);
export const formatPpm = (rate: number | null | undefined): string =>
  rate === null || rate === undefined ? dash : `${rate < 0 ? '−' : '+'}${Math.abs(rate).toFixed(0)}${gap}ppm`;
/** What a rate adds in one minute, without its sign: `4.8 ms` for 80 ppm. */
export const formatPerMinute = (ppm: number): string => formatTimeSpan(ppm * 60);

/** From this size on, an offset is rounded to whole milliseconds. */
const minWholeMsUs = 10_000;

/** A chart's labels have no room for the decimals of a table's column. */
export const roundOffset = (us: number): number =>
  roundDuration(Math.abs(us) < minWholeMsUs ? us : Math.round(us / 1_000) * 1_000);
export const formatOffset = (us: number): string => `${us < 0 ? '−' : '+'}${formatTimeSpan(roundOffset(us))}`;

/** Formats the minimum and maximum that a formula predicts: `28`, `≤ 28`, `4 to 11`, `≥ 4`. */
export function formatLimits({ least, most }: LimitsView): string {
  if (most === null) return `≥${gap}${formatCount(least)}`;
  if (least === most) return formatCount(most);
  return least === 0 ? `≤${gap}${formatCount(most)}` : `${formatCount(least)} to ${formatCount(most)}`;
}

/** Shortens a term to its number, without the node and the incarnation that make it unique. */
export const formatTermNumber = (text: string | null): string => termNumberOf(text) ?? dash;

/** `19:48:52.314`. `utcOffsetMinutes` is how far local time is ahead of UTC. */
export function formatTimeOfDay(epochUs: number, utcOffsetMinutes: number): string {
  const local = new Date(Math.floor(epochUs / 1_000) + utcOffsetMinutes * 60_000);
  // Unlike `toISOString`, this does not throw for an infinite time.
  return local.toJSON()?.slice(11, 23) ?? dash;
}
