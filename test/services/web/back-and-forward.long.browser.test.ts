/** The browser's Back and Forward move between the views, and change nothing else. A lesson or a reload keeps the run. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { releasedPath } from '../../helpers/released-files.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

async function open(server: { stop(): Promise<void> }, url: string): Promise<Page> {
  const page = await browser.newPage();
  onTestFinished(() => page.close().then(server.stop));
  page.setDefaultTimeout(60_000);
  await page.goto(url);
  return page;
}

async function walk(page: Page, direction: 'goBack' | 'goForward', ...views: readonly string[]): Promise<void> {
  for (const view of views) {
    await page[direction]();
    expect(page.url()).not.toContain('token');
    await page.locator('.views [aria-current=page]', { hasText: view }).waitFor();
  }
}

it.each([
  ['live', () => startSimulated({}, 3)],
  ['on the static site', serveSite],
])('moves between the views %s, and undoes no command', async (_, start) => {
  const server = await start();
  const page = await open(server, server.url);
  await page.getByRole('heading', { name: 'master is the leader' }).waitFor();
  for (const view of ['Clocks', 'Lock', 'Lock', 'Overview']) await showView(page, view);
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  const newLeader = page.getByRole('heading', { name: 'sols is the leader' });
  await newLeader.waitFor();

  await walk(page, 'goBack', 'Lock', 'Clocks', 'Overview');
  await newLeader.waitFor();
  await walk(page, 'goForward', 'Clocks', 'Lock');
  await page.reload();
  await page.evaluate(`location.hash = 'view=lock&lesson=leader'`);
  // The page of a live cluster is loaded again for the lesson, and again after it.
  await page.locator('.lesson .lesson-picture').waitFor();
  await page.locator('.lesson').getByRole('button', { name: 'Close' }).click();
  await page.locator('.line.live', { hasText: start === serveSite ? 'simulated' : 'live' }).waitFor();
  await walk(page, 'goBack', 'Lessons', 'Lock', 'Clocks', 'Overview');
  await page.goBack();
  // `goBack` also returns if the page rewrites its URL before it is left.
  await page.waitForURL('about:blank');
});

it('takes a token that is pasted into an open tab, and leaves it in no entry', async () => {
  const lab = await startSimulated({}, 3);
  const page = await open(lab, lab.url.replace(/#.*/, '#view=clocks'));
  await page.getByRole('button', { name: 'Scramble the clocks', disabled: true }).waitFor();
  await page.evaluate(`location.href = '${lab.url}'`);
  await page.getByRole('button', { name: 'Kill the leader', disabled: false }).waitFor();
  await walk(page, 'goBack', 'Clocks');
  await walk(page, 'goForward', 'Overview');
});

const run = await encodeSharedRun({ scenario: { nodes: 3, spanS: 10 }, edits: [] });

/** Opens a simulation on the page of a live cluster, which a reload must not show in its place. */
async function openPausedRun(): Promise<Page> {
  const lab = await startSimulated({}, 3);
  const page = await open(lab, lab.url.replace(/#.*/, `#run=${run}&view=lab&at=4000000`));
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  return page;
}

async function startLesson(page: Page, name: string): Promise<void> {
  await showView(page, 'Lessons');
  await page.getByRole('link', { name }).click();
  await page.locator('.lesson h2', { hasText: name }).getByText('1 of').waitFor();
}

async function reloadLesson(page: Page): Promise<void> {
  await page.reload();
  await page.locator('.lesson h2').getByText('1 of').waitFor();
}

const closeLesson = (page: Page) => page.locator('.lesson').getByRole('button', { name: 'Close' }).click();
const change = (page: Page) => page.getByRole('region', { name: 'Your changes' }).getByText(/^4 s kill/);

it('returns from lessons to the view, the changed run and its instant, also after a reload', async () => {
  const page = await openPausedRun();
  await page.keyboard.press('k');
  await change(page).waitFor();
  await startLesson(page, 'Split brain');
  await reloadLesson(page);
  await startLesson(page, 'The leader crashes');
  await reloadLesson(page);
  await closeLesson(page);
  await change(page).waitFor();
  await page.locator('.instant time', { hasText: '00:00:04.000' }).waitFor();

  // The last step of a lesson has this link.
  await startLesson(page, 'Split brain');
  await page.evaluate(`location.hash = 'view=code&assignment=election'`);
  await showView(page, 'Scenarios');
  await change(page).waitFor();

  await page.evaluate(`location.hash = 'view=exercises&exercise=berkeley'`);
  await startLesson(page, 'Split brain');
  await reloadLesson(page);
  await closeLesson(page);
  expect(page.url()).toContain('#view=exercises&exercise=berkeley');
  await page.reload();
  await showView(page, 'Scenarios');
  await change(page).waitFor();
});

it('returns from a lesson to a recording, and says if a reload has closed it', async () => {
  const page = await openPausedRun();
  const name = 'history-saved-by-page.jsonl';
  const title = page.getByRole('heading', { name });
  const loss = page.getByRole('alert').getByText(`The recording ${name} was closed`);
  const openRecording = async (): Promise<void> => {
    await page.locator('input[type="file"]').setInputFiles(releasedPath(`6ff4177/${name}`));
    await title.waitFor();
  };
  await openRecording();
  await startLesson(page, 'Split brain');
  await closeLesson(page);
  await title.waitFor();
  await page.evaluate(`location.hash = 'view=clocks'`);
  await page.getByText('This is a recorded run.').waitFor();
  await showView(page, 'Scenarios');
  await page.reload();
  await loss.waitFor();

  await openRecording();
  expect(await loss.count()).toBe(0);
  await startLesson(page, 'Split brain');
  await reloadLesson(page);
  await reloadLesson(page);
  await closeLesson(page);
  await loss.waitFor();
});

it('returns to the live cluster from a lesson that a chapter links to', async () => {
  const lab = await startSimulated({}, 3);
  const page = await open(lab, lab.url);
  await page.getByRole('button', { name: /^More/ }).click();
  await page.getByRole('link', { name: 'Chapters' }).click();
  await page.getByRole('navigation').getByRole('link', { name: /elect/i }).click();
  await page.locator('a[href*="#lesson="]').first().click();
  await closeLesson(page);
  await page.locator('.line.live', { hasText: 'live' }).waitFor();
});
