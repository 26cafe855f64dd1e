/** The chart, the choice of a round and the controls of the Clocks view, with the site's default cluster. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';
import { findTextFaults } from '../../helpers/browser/text-faults.ts';

let site: Site;
let browser: Browser;
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

/** Opens a view, paused at `atS`. */
async function open(view: string, atS: number, edits: readonly string[] = []): Promise<Page> {
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  page.setDefaultTimeout(60_000);
  const run = await encodeSharedRun({ scenario: homeScenario.name, edits });
  await page.goto(`${site.url}#run=${run}&view=${view}&at=${atS * 1e6}`);
  return page;
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const heading = (page: Page, name: RegExp) => page.getByRole('heading', { name }).waitFor();
const marks = (page: Page) => page.locator('.minute-chart .change text');
const waitForMark = (page: Page, label: string) => marks(page).getByText(label, { exact: true }).waitFor();

it.each(['home', 'clocks'])('marks five commands in the view %s, on a laptop and on a phone', async (view) => {
  const page = await open(view, 75, [
    '20s kill master',
    '30s restart master',
    '40s partition kmc,tapmi/mit,sols,master,mobile,laptop,ledger',
    '55s heal',
    '65s switch --clock cristian',
  ]);
  await waitForMark(page, 'Cristian');
  for (const [width, height] of [
    [1366, 768],
    [1280, 720],
    [390, 844],
  ]) {
    await page.setViewportSize({ width, height });
    await expect
      .poll(() => marks(page).allTextContents())
      .toEqual(['master crashed', 'master restarted', 'partition', 'heal', 'Cristian']);
    await expect.poll(async () => (await findTextFaults(page)).join('\n')).not.toContain('picture-clocks');
  }
  expect(await page.getByText(/100 times/).count()).toBe(1);
});

it('steps through the latest round, or one that the user chooses with the keyboard or in the chart', async () => {
  const page = await open('clocks', 46);
  await heading(page, /^Round 9:/);
  expect(await seriousViolationsOn(page)).toEqual([]);
  await button(page, 'Earlier').focus();
  for (const round of [8, 7]) {
    await page.keyboard.press('Enter');
    await heading(page, new RegExp(`^Round ${round}:`));
  }
  await button(page, 'Later').click();
  await heading(page, /^Round 8:/);

  // The markers are equally far apart, so the fifth of nine is in their middle.
  const { x, y, width } = await page.locator('.decisions path').boundingBox();
  await page.mouse.click(x + width / 2 + 5, y - 100);
  await heading(page, /^Round 5:/);
  await button(page, 'Step through').click();
  await page.getByRole('dialog').getByText('Round 5 of the Berkeley algorithm').waitFor();
  await page.keyboard.press('Escape');
  await button(page, 'Latest').click();
  await heading(page, /^Round 9:/);
});

it('changes the period, the rate correction and the synchronisation, and undoes each', async () => {
  const page = await open('clocks', 15);
  await page.getByText(/^2ρT.=.100.ms/).waitFor();
  await button(page, 'Resume').click();

  await page.getByLabel('Period').selectOption({ label: '10\u00a0s' });
  await page.getByText(/^2ρT.=.200.ms/).waitFor();
  await waitForMark(page, 'period 10\u00a0s');
  await button(page, 'Undo').click();
  await page.getByText(/^2ρT.=.100.ms/).waitFor();

  await page.getByLabel('Rate correction', { exact: true }).click();
  await page.getByRole('checkbox', { name: 'Rate correction', checked: true }).waitFor();
  await button(page, 'Undo').click();
  await page.getByRole('checkbox', { name: 'Rate correction', checked: false }).waitFor();

  await button(page, 'Stop synchronising').click();
  await heading(page, /stopped/);
  await button(page, 'Undo').click();
  await waitForMark(page, 'sync resumed');
  await page.getByText('No problems with the clocks.').waitFor();
});
