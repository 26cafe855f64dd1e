/**
 * The header must fit the screen in every state. A projector shows no scroll bar, so content that overflows cannot be
 * found.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { type SimulatedLab, startSimulated } from '../../helpers/browser/simulated.ts';

const widths = [390, 640, 1024, 1152, 1241, 1280, 1366, 1600, 1920];

let lab: SimulatedLab;
let browser: Browser;
let page: Page;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 5), startChromium()]);
  // In containers Grafana runs too, which adds a link.
  Object.assign(lab.hello, { grafana: 'http://127.0.0.1:3000' });
  page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  await page.goto(`${lab.url}&view=cluster`);
  await page.locator('.node .crown').waitFor();
  await page.getByRole('link', { name: 'Grafana' }).waitFor();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

/** How many pixels the page or the header's last button extends past the right edge. */
async function overflowAt(width: number): Promise<number> {
  await page.setViewportSize({ width, height: 720 });
  const help = await page.getByRole('button', { name: 'Help', exact: true }).boundingBox();
  const scrollWidth = await page.locator('html').evaluate((html) => html.scrollWidth);
  return Math.max(scrollWidth, (help?.x ?? 0) + (help?.width ?? 0)) - width;
}

it.each(widths)('fits a width of %i while connected', async (width) =>
  expect(await overflowAt(width)).toBeLessThanOrEqual(0),
);

it('is one row with the same tabs in every view', async () => {
  await page.setViewportSize({ width: 1024, height: 720 });
  const boxes = new Set<string>();
  for (const view of ['Overview', 'Verdicts', 'Scenarios', 'Code', 'Cluster']) {
    await showView(page, view);
    const parts = [page.locator('.top'), page.getByRole('button', { name: 'Lock', exact: true })];
    boxes.add(JSON.stringify(await Promise.all(parts.map((part) => part.boundingBox()))));
  }
  expect([...boxes]).toHaveLength(1);
});

it('reports a lost connection to the console, and still fits', async () => {
  await lab.stop();
  await page.locator('.line.reconnecting').waitFor();
  await page.locator('.now .sentence', { hasText: 'Lockstep is not responding' }).waitFor();
  await page.locator('.instant', { hasText: /connection lost \d.* ago/ }).waitFor();
  for (const width of widths) expect(await overflowAt(width), `${width}`).toBeLessThanOrEqual(0);
});
