/** Serves the static site for the tests of one file, and opens pages on it. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll } from 'vitest';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { type ObservedPage, openPage, startChromium } from './chromium.ts';
import { type Site, serveSite } from './site.ts';

export let site: Site;
export let browser: Browser;
export const opened: ObservedPage[] = [];

beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

export async function open(hash = '', options: Parameters<typeof openPage>[1] = {}): Promise<Page> {
  const observed = await openPage(browser, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark', ...options });
  opened.push(observed);
  observed.page.setDefaultTimeout(60_000);
  await observed.page.goto(site.url + hash);
  return observed.page;
}

/**
 * The Scenarios view with a run that is a quarter as long as the home page's. The page simulates the whole run when it
 * opens, and again after each change.
 */
export const shortLab = `#run=${await encodeSharedRun({ scenario: { nodes: 5, spanS: 30 }, edits: [] })}&view=lab`;
