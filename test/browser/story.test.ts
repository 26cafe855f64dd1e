/** A lecture with a presenter in hand: two keys tell a story, and whoever watches elsewhere is asked the same. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { openPage, startChromium, type Watched } from './chromium.ts';
import { seriousIn } from './serious.ts';
import { type SimulatedLab, startSimulated } from './simulated.ts';

let lab: SimulatedLab;
let browser: Browser;
let watched: Watched;
let page: Page;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 15), startChromium()]);
  watched = await openPage(browser, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  ({ page } = watched);
  page.setDefaultTimeout(60_000);
  await page.goto(lab.url);
  await page.locator('.node.leading', { hasText: 'master' }).waitFor();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const sentence = (text: string | RegExp, on = page) => on.locator('.story .sentence', { hasText: text }).waitFor();
const onwards = () => page.keyboard.press('PageDown');

it('goes from station to station, and says what truly happened', async () => {
  await page.getByRole('switch', { name: 'Operate' }).click();
  await onwards();
  const choice = page.getByRole('dialog', { name: 'Choose a story' });
  await choice.waitFor();
  expect(await seriousIn(page)).toEqual([]);
  await choice.getByRole('button', { name: /The leader crashes/ }).click();
  await sentence('master is the leader. The 4 other members know');
  await onwards();
  await sentence('Which node becomes the leader?');
  expect(await seriousIn(page)).toEqual([]);
  await page.getByRole('button', { name: 'tapmi', exact: true }).last().click();
  await sentence('master has crashed');
  await page.locator('.line.paused').waitFor();
  await onwards();
  await sentence(/is the first to suspect master/);
  await onwards();
  await sentence(/starts an election: master is suspected/);
  await onwards();
  await sentence(/^sols leads in term 2, [\d.]+\sms after master went silent/);
  await page.locator('.story .question', { hasText: 'You predicted tapmi. sols is the leader' }).waitFor();
  expect(await page.locator('.story h2').textContent()).toContain('5 of 7');
});

it('goes back to what was seen, and on again', async () => {
  await page.keyboard.press('PageUp');
  await sentence(/starts an election/);
  await onwards();
  await sentence(/^sols leads/);
});

it('is the same for whoever opens its address, and may only watch', async () => {
  await expect.poll(() => page.url()).toContain('story=leader');
  const student = (await openPage(browser, { viewport: { width: 390, height: 844 } })).page;
  await student.goto(`${lab.url.replace(/#.*/, '')}#story=worst`);
  await student.locator('.story').waitFor();
  await student.getByRole('button', { name: 'up to 24' }).click();
  await student.locator('.story', { hasText: 'Wait for the cluster’s operator to do this.' }).waitFor();
  await student.close();
});

it('ends with its last station', async () => {
  await onwards();
  await sentence('master is back');
  await onwards();
  await sentence('takes over again');
  await onwards();
  await page.locator('.story').waitFor({ state: 'detached' });
  await page.locator('.line.live').waitFor();
});

it('complains of nothing', () => expect(watched.complaints).toEqual([]));
