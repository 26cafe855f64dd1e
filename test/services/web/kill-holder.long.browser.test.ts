/** The controls of Lock and Elections, on real processes and in the page's own simulation. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { startLab } from '../../helpers/browser/lab.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { serveSite } from '../../helpers/browser/site.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

/** Without those that come and go: a notice's buttons, the link to the verdicts, and the way back to the present. */
const countControls = (page: Page) =>
  page
    .locator(':is(.pictures, .transport) :is(button, select, input, a[href]):not(.to-live), .shows-details')
    .filter({ visible: true })
    .count();

async function choose(page: Page, list: string, name: string): Promise<void> {
  await page.getByLabel(list).selectOption(name);
  await expect.poll(() => page.getByLabel(list).inputValue(), { timeout: 30_000 }).toBe(name);
}

it.each([
  ['processes', startLab],
  ['the browser', serveSite],
])('chooses a lock, kills its holder and restarts it, in %s', async (_, start) => {
  const cluster = await start();
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(async () => {
    await page.close();
    await cluster.stop();
  });
  page.setDefaultTimeout(60_000);
  await page.goto(cluster.url);
  await page.getByRole('heading', { name: /^master is the leader/ }).waitFor();
  await showView(page, 'Lock');
  await choose(page, 'Lock algorithm', 'central');

  await page.getByRole('button', { name: 'Kill the holder' }).click();
  await page.getByRole('heading', { name: /^\w+ crashed while holding the lock$/ }).waitFor();
  await page.locator('.picture-crash', { hasText: /master is waiting for RELEASE from \w+, which is down/ }).waitFor();
  await page.locator('.part-status', { hasText: 'The lock is stuck' }).waitFor();
  expect((await page.locator('.first-screen').textContent()).match(/wait(?:s|ing) for RELEASE/g)).toHaveLength(1);
  // A simulation also has the slider.
  expect(await countControls(page)).toBe(start === serveSite ? 12 : 11);
  expect(await seriousViolationsOn(page)).toEqual([]);

  await page.getByRole('button', { name: 'Kill the holder' }).click();
  await page
    .locator('.toasts')
    .getByText(/^No node was killed: nobody can enter\. master is waiting for RELEASE/)
    .waitFor();
  await page.getByRole('button', { name: /^Restart \w+$/ }).click();
  await page.locator('.picture-crash').waitFor({ state: 'detached' });
  await page.locator('.part-status', { hasText: 'The lock is stuck' }).waitFor({ state: 'detached' });

  await showView(page, 'Elections');
  await choose(page, 'Election algorithm', 'ring');
  expect(errors).toEqual([]);
});
