/** The distance of a printed time from a clock. A time with few digits stands for a range. */
import type { PrintedTime } from './printed-times.ts';

export interface Range {
  readonly lowUs: number;
  readonly highUs: number;
}

/** Distances are shown to this precision. */
export const finestUs = 1_000;

/** `aheadUs` is the distance of the time exactly as it was printed. */
export function measureRange({ precisionUs, mayBeRounded }: PrintedTime, aheadUs: number): Range {
  if (precisionUs <= finestUs) return { lowUs: aheadUs, highUs: aheadUs };
  return { lowUs: aheadUs - (mayBeRounded ? precisionUs / 2 : 0), highUs: aheadUs + precisionUs };
}

/** Threads and timers are this late even on an idle computer. A timer of Windows has a tick of 15.6 ms. */
export const usualErrorUs = 30_000;

/** Whether `time` can be the present reading of the clock that is `aheadOfMeanUs` ahead of the mean. */
export function showsClock(time: PrintedTime, aheadOfMeanUs: number): boolean {
  const { lowUs, highUs } = measureRange(time, time.aheadOfMeanUs - aheadOfMeanUs);
  return lowUs <= usualErrorUs && highUs >= -usualErrorUs;
}

const roundAsShown = (us: number): number => Number((us / 1e6).toFixed(3)) * 1e6;

/** How far apart the earliest and the latest of two or more times can be. A reader gets the same from the shown numbers. */
export function measureSpread(exact: readonly Range[]): Range {
  const ranges = exact.map(({ lowUs, highUs }) => ({ lowUs: roundAsShown(lowUs), highUs: roundAsShown(highUs) }));
  const pairs = ranges.flatMap((a, i) => ranges.toSpliced(i, 1).map((b) => [a, b] as const));
  return {
    lowUs: Math.max(0, ...pairs.map(([a, b]) => a.lowUs - b.highUs)),
    highUs: Math.max(...pairs.map(([a, b]) => a.highUs - b.lowUs)),
  };
}

function formatNumber(us: number, decimals: number): string {
  const digits = (Math.abs(us) / 1e6).toFixed(decimals);
  return `${Number(digits) === 0 ? '' : us < 0 ? '-' : '+'}${digits}`;
}

/** One unit for all, so that the reader can compare and add them. */
export const formatSeconds = (us: number): string => `${formatNumber(us, 3)} s`;

export function formatRange({ lowUs, highUs }: Range): string {
  if (lowUs === highUs) return formatSeconds(lowUs);
  const decimals = highUs - lowUs < 500_000 ? 2 : 1;
  return `${formatNumber(lowUs, decimals)} to ${formatNumber(highUs, decimals)} s`;
}
