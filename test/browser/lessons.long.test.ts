/**
 * Opens every step of every lesson on a 1280 by 720 projector: in a browser tab, and on a live cluster of processes. Whatever a step's text mentions
 * must be visible without scrolling. If SCREENSHOTS names a folder, a picture of each step is saved there.
 */
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { lessons } from '../../services/web/lessons/index.ts';
import { seriousViolationsOn } from './accessibility.ts';
import { type ObservedPage, openPage, startChromium } from './chromium.ts';
import { type Lab, startLab } from './lab.ts';
import { walkLesson } from './lesson-walk.ts';
import { type Site, serveSite } from './site.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

/** The elements that a text refers to. A lesson on clocks opens the Clocks view, and the others open the Overview. */
function selectorsFor(text: string, isAboutClocks: boolean): readonly string[] {
  const names = [...new Set(text.match(/\b(kmc|mit|tapmi|sols|master|mobile|ledger|p\d+)\b/g))];
  const node = (name) => `${isAboutClocks ? '.card' : '.node'}:has(${isAboutClocks ? 'h2' : '.name'}:has-text("${name}")) >> nth=0`;
  return [
    '.lesson .said',
    '.lesson .ways',
    ...(isAboutClocks ? ['.top .spread', '.course .chart >> nth=0', '.course .chart >> nth=1'] : ['.top .leader', '.diagram']),
    ...names.map(node),
  ];
}

/** Returns why an element cannot be seen whole, or nothing. It runs in the page. */
function whyHidden(element) {
  const { left, top, right, bottom, width } = element.getBoundingClientRect();
  const footer = document.querySelector('footer').getBoundingClientRect();
  if (width === 0) return 'is not displayed';
  if (left < 0 || top < 0 || right > innerWidth || bottom > innerHeight) return 'is outside the window';
  if (left < footer.right && top < footer.bottom && bottom > footer.top + 1) return 'is under the playback controls';
  if (element.matches('.said') && element.scrollHeight > element.clientHeight + 1) return 'needs scrolling';
  return undefined;
}

async function checkLesson(page: Page, lesson, place: string): Promise<void> {
  let count = 0;
  await walkLesson(page, async ({ number, text }) => {
    count = number;
    const step = `${place}-${lesson.name}-${number}`;
    // The pointer would open a tooltip.
    await page.mouse.move(0, 0);
    // A live cluster has the same panels, and axe would slow its nodes down.
    if (place === 'tab') expect.soft(await seriousViolationsOn(page), step).toEqual([]);
    if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${step}.png`) });
    for (const selector of selectorsFor(text, lesson.topic === 'clock'))
      expect.soft(await page.locator(selector).evaluate(whyHidden), `${step}: ${selector}`).toBeUndefined();
    expect.soft(await page.locator('.top .spread').isVisible(), `${step}: the spread`).toBe(lesson.topic === 'clock');
  });
  expect(count).toBe(lesson.steps.length + 1);
}

async function open(url: string) {
  // With reduced motion, a step is not replayed.
  const observed = await openPage(browser, { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' });
  observed.page.setDefaultTimeout(60_000);
  await observed.page.goto(url);
  return observed;
}

describe('in a browser tab', () => {
  let site: Site;
  let observed: ObservedPage;
  beforeAll(async () => {
    site = await serveSite();
    observed = await open(site.url);
    await observed.page.getByRole('navigation', { name: 'Lessons' }).getByRole('link').first().waitFor();
    if (process.env.SCREENSHOTS) await observed.page.screenshot({ path: join(process.env.SCREENSHOTS, 'landing.png'), fullPage: true });
  });
  afterAll(async () => {
    await observed?.page.close();
    await site?.stop();
  });

  it.each(lessons)('$name', async (lesson) => {
    await observed.page.goto(`${site.url}#lesson=${lesson.name}`);
    await checkLesson(observed.page, lesson, 'tab');
    expect(observed.errors.splice(0).join('\n')).toBe('');
  });
});

describe('on a live cluster', () => {
  let lab: Lab;
  let observed: ObservedPage;
  beforeAll(async () => {
    lab = await startLab();
    await vi.waitUntil(async () => ((await lab.state()).spreadUs ?? Number.POSITIVE_INFINITY) < 10_000, { timeout: 60_000, interval: 500 });
    observed = await open(lab.url);
    await observed.page.getByRole('switch', { name: 'Operate' }).click();
  });
  afterAll(() => lab?.stop());

  // The other lessons need another cluster, and open a simulation.
  const liveLessons = lessons.filter(({ name }) => !['holdover', 'asymmetry', 'bully', 'ring', 'lease'].includes(name));
  // The lessons on clocks come last. They need settled clocks, and a frozen clock takes minutes to catch up.
  it.each(liveLessons.toSorted((a, b) => Number(a.topic === 'clock') - Number(b.topic === 'clock')))('$name', async (lesson) => {
    const { page, errors } = observed;
    await page.getByRole('button', { name: 'Lessons' }).click();
    await page.getByRole('link', { name: lesson.title }).click();
    await checkLesson(page, lesson, 'live');
    expect(errors.splice(0).join('\n')).toBe('');
  });
});
