/** Whatever the header has to say, it leaves nothing outside the screen: a projector shows no scroll bar, and nobody finds what is cut off. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { startChromium } from './chromium.ts';
import { type SimulatedLab, startSimulated } from './simulated.ts';

const widths = [390, 640, 1024, 1101, 1152, 1280, 1366, 1600, 1920];

let lab: SimulatedLab;
let browser: Browser;
let page: Page;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 5), startChromium()]);
  // As in containers, where Grafana runs as well.
  Object.assign(lab.hello, { grafana: 'http://127.0.0.1:3000' });
  page = await browser.newPage();
  page.setDefaultTimeout(60_000);
  await page.goto(lab.url);
  await page.locator('.node .crown').waitFor();
  await page.getByRole('link', { name: 'Dashboards' }).waitFor();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

/** How far the page, and the last of the header's buttons, reach beyond the right edge. */
async function beyond(width: number): Promise<number> {
  await page.setViewportSize({ width, height: 720 });
  const help = await page.getByRole('button', { name: 'Help', exact: true }).boundingBox();
  const wide = await page.locator('html').evaluate((html) => html.scrollWidth);
  return Math.max(wide, (help?.x ?? 0) + (help?.width ?? 0)) - width;
}

it.each(widths)('while it is live, at a width of %i', async (width) => expect(await beyond(width)).toBeLessThanOrEqual(0));

it('and once the control room is not heard any more, which is said', async () => {
  await lab.stop();
  await page.locator('.line.reconnecting').waitFor();
  await page.locator('.now .sentence', { hasText: 'The connection to the console is lost' }).waitFor();
  await page.locator('.instant', { hasText: /last update \d.* ago/ }).waitFor();
  for (const width of widths) expect(await beyond(width), `${width}`).toBeLessThanOrEqual(0);
});
