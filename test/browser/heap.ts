/** How much memory a page holds after a cluster has told it so much. */
import type { Page } from 'playwright-core';
import type { SimulatedLab } from './simulated.ts';

/** Lets the cluster tell `events` more as fast as the page takes them. Answers the megabytes of its JavaScript heap and its buffers together. */
export async function heapAfter(events: number, lab: SimulatedLab, page: Page): Promise<number> {
  const { history } = lab.room;
  for (const until = history.newest + events; history.newest < until; await page.evaluate('new Promise((done) => setTimeout(done))')) lab.hurry(0.8);
  const session = await page.context().newCDPSession(page);
  // The page goes on between a collection and the reading, and what it allocates then is garbage: the least of several has least of that.
  const used: number[] = [];
  while (used.length < 5) {
    await session.send('HeapProfiler.collectGarbage');
    const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
    used.push((usedSize + backingStorageSize) / 1e6);
  }
  return Math.min(...used);
}
