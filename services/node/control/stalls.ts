/**
 * Detects periods in which this process did not run: it was paused or blocked, or its machine was asleep or overloaded. The process cannot notice
 * such a gap unless it measures it.
 */
import { elapsed, milliseconds } from '../../../shared/time.ts';
import { trueNow } from '../../common/clock.ts';

const everyMs = 100;
const stallThreshold = milliseconds(500);

/** Calls `onStall` with the length of each stall, in microseconds. Returns a function that stops watching. */
export function watchStalls(onStall: (forUs: number) => void): () => void {
  let last = trueNow();
  const timer = setInterval(() => {
    const now = trueNow();
    const gap = elapsed(last, now) - everyMs * 1_000;
    last = now;
    if (gap > stallThreshold) onStall(gap);
  }, everyMs);
  return () => clearInterval(timer);
}
