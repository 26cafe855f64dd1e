/** Measures the memory of the web UI after it has received a number of events. */
import type { Page } from 'playwright-core';
import type { SimulatedLab } from './simulated.ts';

/**
 * Sends `events` more events, as fast as the page can process them. Returns the size of its JavaScript heap and
 * buffers, in megabytes.
 */
export async function measureHeapAfter(events: number, lab: SimulatedLab, page: Page): Promise<number> {
  const { history } = lab.monitor;
  for (
    const until = history.newest + events;
    history.newest < until;
    await page.evaluate('new Promise((done) => setTimeout(done))')
  )
    lab.fastForward(0.8);
  const session = await page.context().newCDPSession(page);
  // The page allocates garbage between a collection and the reading. The minimum of several readings includes the least
  // garbage.
  const used: number[] = [];
  while (used.length < 5) {
    await session.send('HeapProfiler.collectGarbage');
    const { usedSize, backingStorageSize } = await session.send('Runtime.getHeapUsage');
    used.push((usedSize + backingStorageSize) / 1e6);
  }
  return Math.min(...used);
}
