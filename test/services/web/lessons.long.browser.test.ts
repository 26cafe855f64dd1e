/**
 * Opens every step of every lesson on a 1280 by 720 projector.
 * Page Down alone must lead through it, and each step must be visible without scrolling. If SCREENSHOTS names a folder, a picture of each step and each sheet are saved there.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { lessons } from '../../../services/web/lessons/index.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { type ObservedPage, openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { walkLesson } from '../../helpers/browser/lesson-walk.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

/** Returns what does not fit on the screen. It runs in the page. */
async function findMisfits() {
  // A diagram is laid out again after its size is known.
  for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
  const scrolls = (element) =>
    element.scrollHeight > element.clientHeight + 1 || element.scrollWidth > element.clientWidth + 1;
  const scrolling = [document.documentElement, ...document.querySelectorAll('.step-diagram > div')].filter(scrolls);
  const labels = [...document.querySelectorAll('.lesson-picture text, .lesson-picture span')].filter(
    ({ textContent }) => textContent !== '',
  );
  const { left, right } = document.querySelector('.lesson').getBoundingClientRect();
  const outside = labels.filter(
    (label) => label.getBoundingClientRect().left < left || label.getBoundingClientRect().right > right,
  );
  return [
    ...scrolling.map(({ tagName }) => `${tagName} scrolls`),
    ...outside.map(({ textContent }) => `“${textContent}” is outside`),
  ];
}

/** Returns each element of the lesson as its path of tags and classes, which decide its role and its colours. It runs in the page. */
function listElementKinds() {
  const kindOf = (element) =>
    element.matches('main') ? '' : `${kindOf(element.parentElement)} ${element.tagName}.${element.classList}`;
  return [...document.querySelectorAll('.lesson *')].map(kindOf);
}

/** axe is slow, so it checks only a step that has a new kind of element. */
const checkedKinds = new Set<string>();

async function checkAccessibility(page: Page, step: string): Promise<void> {
  const kinds = await page.evaluate(listElementKinds);
  if (kinds.every((kind) => checkedKinds.has(kind))) return;
  for (const kind of kinds) checkedKinds.add(kind);
  expect.soft(await seriousViolationsOn(page), step).toEqual([]);
}

async function checkLesson(page: Page, lesson): Promise<void> {
  let [count, ruleCount] = [0, 0];
  await walkLesson(page, async ({ number, text }) => {
    count = number;
    const step = `${lesson.name}-${number}`;
    expect.soft(await page.evaluate(findMisfits), step).toEqual([]);
    await checkAccessibility(page, step);
    if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${step}.png`) });
    if (text.startsWith('Rule ')) ruleCount += 1;
    const isLast = text.startsWith('The rules of this lesson');
    expect.soft(await page.locator('.lesson-picture').count(), `${step}: pictures`).toBe(isLast ? 0 : 1);
    if (!isLast) return;
    expect(await page.locator('.said li').count()).toBe(ruleCount);
    const [sheet] = await Promise.all([page.waitForEvent('download'), page.getByText('Save the sheet').click()]);
    const html = readFileSync(await sheet.path(), 'utf8');
    const drawn = html.match(/<figure>(?:<svg|<div class="offsets">)/g);
    expect(drawn).toHaveLength(html.match(/<figure>/g).length);
    if (process.env.SCREENSHOTS) await sheet.saveAs(join(process.env.SCREENSHOTS, sheet.suggestedFilename()));
  });
  expect(count).toBe(lesson.parts.reduce((sum, { stepCount }) => sum + stepCount, 1));
}

async function open(url: string) {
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
  });
  afterAll(async () => {
    await observed?.page.close();
    await site?.stop();
  });

  it.each(lessons)('$name', async (lesson) => {
    await observed.page.goto(`${site.url}#lesson=${lesson.name}`);
    await checkLesson(observed.page, lesson);
    expect(observed.errors.splice(0).join('\n')).toBe('');
  });
});
