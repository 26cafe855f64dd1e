/** Measures the waits in the static site: a scenario, each view, a comparison and a lesson. */
import type { Browser, Page } from 'playwright-core';
import { openPage } from '../../test/helpers/browser/chromium.ts';
import { walkLesson } from '../../test/helpers/browser/lesson-walk.ts';
import { showView } from '../../test/helpers/browser/navigation.ts';
import { serveSite } from '../../test/helpers/browser/site.ts';
import { scenarioOfSize } from './sized-scenario.ts';

const views = ['Clocks', 'Elections', 'Lock', 'Cluster', 'Verdicts', 'History', 'Overview', 'Scenarios'];

export type Report = (label: string, milliseconds: number) => void;

/** Ends when the frame after `action` has been drawn. */
async function timeOf(page: Page, action: () => Promise<unknown>): Promise<number> {
  const began = performance.now();
  await action();
  await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))');
  return performance.now() - began;
}

async function timeScenario(page: Page, size: number, report: Report): Promise<void> {
  const time = async (label: string, action: () => Promise<unknown>): Promise<void> =>
    report(`${label}, size ${size}`, await timeOf(page, action));
  const result = page.getByText('Result of the whole run');
  await result.waitFor();
  await time('a scenario file, until its result', async () => {
    const buffer = Buffer.from(scenarioOfSize(size));
    await page.locator('input[type="file"]').setInputFiles({ name: 'bench.yaml', mimeType: 'text/plain', buffer });
    await result.waitFor({ state: 'hidden' });
    await result.waitFor();
  });
  for (const view of views) await time(view, () => showView(page, view));
  await time('a comparison, until its table', async () => {
    await page.getByLabel('Compare with').selectOption('a ring election');
    await page.getByRole('row', { name: /^messages delivered/ }).waitFor();
  });
}

async function timeLesson(page: Page, began: number, report: Report): Promise<void> {
  let shownAt = began;
  await walkLesson(page, async ({ number }) => {
    report(number === 1 ? 'a lesson, until its first step' : 'a later step of it', performance.now() - shownAt);
    shownAt = performance.now();
  });
}

export async function timeViews(browser: Browser, report: Report): Promise<void> {
  const site = await serveSite();
  async function inNewPage(fragment: string, work: (page: Page, began: number) => Promise<void>): Promise<void> {
    const { page } = await openPage(browser, { viewport: { width: 1280, height: 720 } });
    page.setDefaultTimeout(60_000);
    const began = performance.now();
    await page.goto(site.url + fragment);
    await work(page, began).finally(() => page.close());
  }
  try {
    for (const size of [1, 10]) await inNewPage('#view=lab', (page) => timeScenario(page, size, report));
    await inNewPage('#lesson=bully', (page, began) => timeLesson(page, began, report));
  } finally {
    await site.stop();
  }
}
