/**
 * Opens the Overview of a simulated cluster, at the size of a student's laptop. A test file that imports this file gets
 * one browser.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, onTestFinished } from 'vitest';
import { openPage, startChromium } from './chromium.ts';
import { startSimulated } from './simulated.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

export async function visit(overrides = {}, pastS = 10, urlOf = (url: string) => url) {
  const lab = await startSimulated(overrides, pastS);
  // In containers Grafana runs too, which adds a link.
  Object.assign(lab.hello, { grafana: 'http://127.0.0.1:3000' });
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(async () => {
    await page.close();
    await lab.stop();
    expect(errors).toEqual([]);
  });
  page.setDefaultTimeout(60_000);
  await page.goto(urlOf(lab.url));
  await page.getByRole('button', { name: 'Step through' }).waitFor();
  return { lab, page };
}

export const heading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name }).waitFor();

export async function press(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name, exact: true }).focus();
  await page.keyboard.press('Enter');
}

export async function expectOneScreen(page: Page): Promise<void> {
  const controls = page
    .locator('button, a[href], input, select, textarea, summary, [tabindex]')
    .filter({ visible: true });
  expect(await controls.count()).toBeLessThanOrEqual(16);
  const scrolling = await page.locator('html, .overview *').evaluateAll((all) =>
    all
      .filter((one) => one === document.documentElement || getComputedStyle(one).overflowX === 'auto')
      .filter((one) => one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight)
      .map((one) => one.outerHTML.slice(0, 80)),
  );
  expect(scrolling).toEqual([]);
}
