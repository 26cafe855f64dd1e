/**
 * The memory use of a page that stays open for a lecture. The cluster is simulated, because ten real nodes need 22
 * minutes for this many events.
 */
import { expect, it, onTestFinished } from 'vitest';
import { measureHeapAfter } from '../../helpers/browser/heap.ts';
import { visitSimulated } from '../../helpers/browser/simulated.ts';

it('grows by less than 5 MB over 360,000 events, and still shows the state of nine minutes ago', {
  timeout: 900_000,
}, async () => {
  const { lab, page, show, end } = await visitSimulated({ members: 10 });
  onTestFinished(end);
  await page.locator('.node .crown').waitFor();
  const before = await measureHeapAfter(0, lab, page);
  await measureHeapAfter(215_000, lab, page);
  const { atUs, state } = lab.monitor.snapshot;
  const growthMb = (await measureHeapAfter(145_000, lab, page)) - before;
  console.info(`${growthMb.toFixed(1)} MB more`);
  expect(growthMb).toBeLessThan(5);

  expect(lab.nowUs() - atUs).toBeGreaterThan(8.5 * 60e6);
  await page.evaluate(`location.hash = 'at=${atUs}'`);
  await page.locator('.line.paused').waitFor();
  const ledgerValue = async (): Promise<number> =>
    Number((await page.locator('.node .state', { hasText: 'value' }).textContent())?.replace(/\D/g, ''));
  // Only one snapshot a second is retained from that time. In one second the ledger's value grows by about twelve at
  // most.
  await expect
    .poll(async () => Math.abs((await ledgerValue()) - (state.ledger?.value ?? 0)), { timeout: 30_000 })
    .toBeLessThan(20);
  await show('History');
  await page.getByLabel('Show', { exact: true }).selectOption('all events and messages');
  await page.locator('.rows td', { hasText: 'arrived after' }).first().waitFor();
});
