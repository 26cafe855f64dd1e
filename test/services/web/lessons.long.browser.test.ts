/**
 * Opens every step of every lesson on a 1280 by 720 projector: in a browser tab, and one lesson a day on a live cluster of processes.
 * Page Down alone must lead through it, and each step must be visible without scrolling. If SCREENSHOTS names a folder, a picture of each step is saved there.
 */
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { lessons } from '../../../services/web/lessons/index.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { type ObservedPage, openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { type Lab, startLab } from '../../helpers/browser/lab.ts';
import { walkLesson } from '../../helpers/browser/lesson-walk.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';
import { shareOfDay } from '../../tools/long/date.ts';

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

async function checkLesson(page: Page, lesson, place: string): Promise<void> {
  let [count, ruleCount] = [0, 0];
  await walkLesson(page, async ({ number, text }) => {
    count = number;
    expect(text).not.toMatch(/^Skipped/);
    const step = `${place}-${lesson.name}-${number}`;
    expect.soft(await page.evaluate(findMisfits), step).toEqual([]);
    // A live cluster has the same screen, and axe would slow its nodes down.
    if (place === 'tab') await checkAccessibility(page, step);
    if (process.env.SCREENSHOTS) await page.screenshot({ path: join(process.env.SCREENSHOTS, `${step}.png`) });
    if (text.startsWith('Rule ')) ruleCount += 1;
    const isLast = text.startsWith('The rules of this lesson');
    expect.soft(await page.locator('.lesson-picture').count(), `${step}: pictures`).toBe(isLast ? 0 : 1);
    if (isLast) expect(await page.locator('.said li').count()).toBe(ruleCount);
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
    await checkLesson(observed.page, lesson, 'tab');
    expect(observed.errors.splice(0).join('\n')).toBe('');
  });
});

describe('on a live cluster', () => {
  let lab: Lab;
  let observed: ObservedPage;
  beforeAll(async () => {
    lab = await startLab();
    await vi.waitUntil(async () => ((await lab.state()).spreadUs ?? Number.POSITIVE_INFINITY) < 10_000, {
      timeout: 60_000,
      interval: 500,
    });
    observed = await open(lab.url);
  });
  afterAll(() => lab?.stop());

  // The other lessons need another cluster, and open a simulation.
  const liveLessons = lessons.filter(
    ({ name }) =>
      ![
        'holdover',
        'asymmetry',
        'jump',
        'frozen',
        'logical-time',
        'bully',
        'ring',
        'token',
        'permission',
        'lease',
      ].includes(name),
  );
  it.each(shareOfDay(liveLessons))('$name', async (lesson) => {
    const { page, errors } = observed;
    await page.getByRole('button', { name: 'Lessons', exact: true }).click();
    // Until the cluster is ready for the lesson, the link with this title opens a simulation in a new tab.
    await page.locator(`a[href="#lesson=${lesson.name}"]`, { hasText: lesson.title }).click();
    await checkLesson(page, lesson, 'live');
    expect(errors.splice(0).join('\n')).toBe('');
  });
});
