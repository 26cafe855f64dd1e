/**
 * Number formats of the web UI. A value is signed if its sign has a meaning. Times below ten seconds are always in
 * milliseconds, so that a column is easy to compare. A dash stands for an unknown value.
 */

import { toOffset } from '../../../shared/core/offset.ts';
import { formatLongSpan } from '../../../shared/core/text/amounts.ts';
import { formatDuration, formatWholeSpan } from '../../../shared/core/time.ts';
import type { LimitsView } from '../../console/protocol/live-frames.ts';

const dash = '–';
/** A no-break space keeps a number and its unit on one line. */
const gap = '\u00a0';
export const unbroken = (text: string): string => text.replace(' ', gap);

/** Larger numbers get fewer decimals, so that they have the same width. Microseconds do not matter at half a second. */
const decimalsOf = (ms: number): number => (ms >= 99.95 ? 1 : 2);

const minuteUs = 60e6;
const inMinutes = (us: number): string => formatLongSpan(us).replaceAll(' ', gap);

const magnitude = (us: number): string =>
  Math.abs(us) >= minuteUs
    ? inMinutes(us)
    : Math.abs(us) >= 9_999_950
      ? unbroken(formatDuration(Math.abs(us), 's', 2))
      : unbroken(formatDuration(Math.abs(us), 'ms', decimalsOf(Math.abs(us) / 1_000)));

/** `+3.42 ms`, `−350.0 ms`, `+12.00 s`. A value that rounds to zero has no sign. */
export const formatSigned = (us: number | null | undefined): string =>
  us === null || us === undefined
    ? dash
    : us === 0
      ? `0${gap}ms`
      : `${Math.abs(us) < 5 ? '' : us < 0 ? '−' : '+'}${magnitude(us)}`;
export const formatErrorBound = (us: number | null | undefined): string =>
  us === null || us === undefined ? dash : us === 0 ? `±0${gap}ms` : `±${magnitude(us)}`;
/** An estimated offset with its error bound: `+0.02 ms ±5.64 ms`. */
export const formatEstimate = (
  clock: { readonly offsetUs: number | null; readonly boundUs: number | null } | undefined,
): string =>
  `${formatSigned(toOffset(clock?.offsetUs))}${clock?.offsetUs == null || clock.boundUs === null ? '' : ` ${formatErrorBound(clock.boundUs)}`}`;
export const formatTrueOffset = (clock: { readonly trueOffsetUs: number | null } | undefined): string =>
  formatSigned(toOffset(clock?.trueOffsetUs));
export const formatTimeSpan = (us: number | null | undefined): string =>
  us === null || us === undefined ? dash : magnitude(us);
export const formatPpm = (rate: number | null | undefined): string =>
  rate === null || rate === undefined ? dash : `${rate < 0 ? '−' : '+'}${Math.abs(rate).toFixed(0)}${gap}ppm`;
/** `12,345`. Small numbers skip `toLocaleString`, whose first call takes about half an animation frame. */
export const formatCount = (n: number): string => (n < 1_000 ? `${n}` : n.toLocaleString('en-US'));

/** Formats the minimum and maximum that a formula predicts: `28`, `≤ 28`, `4 to 11`, `≥ 4`. */
export function formatLimits({ least, most }: LimitsView): string {
  if (most === null) return `≥${gap}${formatCount(least)}`;
  if (least === most) return formatCount(most);
  return least === 0 ? `≤${gap}${formatCount(most)}` : `${formatCount(least)} to ${formatCount(most)}`;
}

/** Shortens a term to its number, without the node and the incarnation that make it unique. */
export const formatTermNumber = (text: string | null): string => text?.split('.')[0] ?? dash;

/** `19:48:52.314`. `utcOffsetMinutes` is how far local time is ahead of UTC. */
export function formatTimeOfDay(epochUs: number, utcOffsetMinutes: number): string {
  const ms = sinceMidnightUs(epochUs, utcOffsetMinutes) / 1_000;
  const twoDigits = (n: number): string => String(Math.floor(n)).padStart(2, '0');
  return `${twoDigits(ms / 3_600_000)}:${twoDigits((ms / 60_000) % 60)}:${twoDigits((ms / 1_000) % 60)}.${String(Math.floor(ms % 1_000)).padStart(3, '0')}`;
}

const dayUs = 86_400_000_000;
/** Microseconds since local midnight. */
const sinceMidnightUs = (epochUs: number, utcOffsetMinutes: number): number =>
  (((epochUs + utcOffsetMinutes * 60_000_000) % dayUs) + dayUs) % dayUs;

/** Formats a duration roughly: `0.4 s`, `12 s`, `3 min`. */
export const formatRoughDuration = (us: number): string =>
  unbroken(us < 10e6 ? formatDuration(Math.max(0, us), 's', 1) : formatWholeSpan(us));

/** A duration for a sentence or a label, without needless digits: `0.3 ms`, `980 ms`, `1.5 s`. */
export function formatShortDuration(us: number): string {
  if (us >= minuteUs) return inMinutes(us);
  if (us >= 999_500) return `${+(us / 1e6).toFixed(us < 1e7 ? 2 : 0)}${gap}s`;
  return `${+(us / 1_000).toFixed(us < 100 ? 2 : us < 10_000 ? 1 : 0)}${gap}ms`;
}
export const formatShortOffset = (us: number): string =>
  `${Math.abs(us) < 5 ? '' : us < 0 ? '−' : '+'}${formatShortDuration(Math.abs(us))}`;
