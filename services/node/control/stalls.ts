/**
 * Detects periods in which this process did not run: it was paused or blocked, or its machine was asleep or overloaded.
 * The process cannot notice such a gap unless it measures it.
 */
import { milliseconds } from '../../../shared/core/time.ts';
import { trueNow } from '../../common/clock.ts';
import type { Ticker } from '../../common/ticker.ts';

const stallThreshold = milliseconds(500);

/** Calls `onStall` with the length of each stall, in microseconds. The time before this call does not count. */
export function watchStalls(ticker: Ticker, onStall: (forUs: number) => void): void {
  const since = trueNow();
  ticker.onTick((lateUs) => {
    if (lateUs <= stallThreshold) return;
    const forUs = Math.min(lateUs, trueNow() - since);
    if (forUs > stallThreshold) onStall(forUs);
  });
}
