/** A page that is left open for a lecture. The cluster is simulated, since a real one of ten takes 22 minutes to tell as much. */
import { expect, it, onTestFinished } from 'vitest';
import { heapAfter } from './heap.ts';
import { visitSimulated } from './simulated.ts';

it('grows by less than 5 MB over 360,000 events, and still shows what was nine minutes ago', { timeout: 900_000 }, async () => {
  const { lab, page, show, end } = await visitSimulated({ members: 10 });
  onTestFinished(end);
  await page.locator('.node .crown').waitFor();
  const before = await heapAfter(0, lab, page);
  await heapAfter(215_000, lab, page);
  const { atUs, state } = lab.room.snapshot;
  const grown = (await heapAfter(145_000, lab, page)) - before;
  console.info(`${grown.toFixed(1)} MB more`);
  expect(grown).toBeLessThan(5);

  expect(lab.nowUs() - atUs).toBeGreaterThan(8.5 * 60e6);
  await page.evaluate(`location.hash = 'at=${atUs}'`);
  await page.locator('.line.paused').waitFor();
  const held = async (): Promise<number> => Number((await page.locator('.node .state', { hasText: 'value' }).textContent())?.replace(/\D/g, ''));
  // One picture a second is kept of that time, in which the ledger counts on by a dozen at most.
  await expect.poll(async () => Math.abs((await held()) - (state.ledger?.value ?? 0)), { timeout: 30_000 }).toBeLessThan(20);
  await show('History');
  await page.locator('.rows td', { hasText: 'arrived after' }).first().waitFor();
});
