/** What the web UI does in an old browser, without a suitable web server, and on a Mac. */
import { pathToFileURL } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { type SimulatedLab, startSimulated } from '../../helpers/browser/simulated.ts';
import { folder, type Site, serveSite } from '../../helpers/browser/site.ts';

let site: Site;
let lab: SimulatedLab;
let browser: Browser;
beforeAll(async () => {
  [site, lab, browser] = await Promise.all([serveSite(), startSimulated({}, 1), startChromium()]);
});
afterAll(() => Promise.all([browser?.close(), site?.stop(), lab?.stop()]));

async function newPage(initScript: string): Promise<Page> {
  const page = await browser.newPage();
  onTestFinished(() => page.close());
  page.setDefaultTimeout(60_000);
  await page.addInitScript(initScript);
  return page;
}

it.each([
  ['the static site', 'cannot parse', () => site.url],
  ['the static site', 'can parse', () => site.url],
  ['the console', 'cannot parse', () => lab.url],
  ['the console', 'can parse', () => lab.url],
])('%s shows only a message in an old browser that %s its scripts', async (_, ability, urlOf) => {
  const page = await newPage('delete HTMLElement.prototype.showPopover');
  if (ability === 'cannot parse')
    await page.route(/\/assets\/(?!browser-check).*\.js$/, (route) =>
      route.fulfill({ contentType: 'text/javascript', body: 'new syntax )' }),
    );
  await page.goto(urlOf());
  expect(await page.locator('body > *').filter({ visible: true }).allTextContents()).toEqual([
    'This browser is too old for Lockstep. Please use Chrome or Edge 117, Firefox 125, Safari 17.4, or a newer version.',
  ]);
});

it('the static site says what it needs if its scripts do not run', async () => {
  const page = await newPage('');
  const advice = page.getByText(/web server.*text\/javascript/);
  await page.goto(pathToFileURL(`${folder}/index.html`).href);
  await advice.waitFor();
  await page.route(/\.js$/, async (route) =>
    route.fulfill({ response: await route.fetch(), contentType: 'text/plain' }),
  );
  await page.goto(site.url);
  await advice.waitFor();
});

it('the static site removes that advice when it starts', async () => {
  const page = await newPage('');
  await page.goto(site.url);
  await page.getByRole('button', { name: 'Kill the leader' }).waitFor();
  expect(await page.getByText('text/javascript').count()).toBe(0);
});

it('names the keys of a Mac', async () => {
  const page = await newPage(`Object.defineProperty(navigator, 'platform', { value: 'MacIntel' })`);
  await page.goto(`${lab.url}&view=code&assignment=bully`);
  await page.getByText('Cmd+Enter checks it').waitFor();
  await page.getByRole('button', { name: 'Help', exact: true }).click();
  await page.getByRole('dialog').getByText('fn+↓').waitFor();
  expect(await page.locator('body').innerHTML()).not.toContain('Ctrl');
});
