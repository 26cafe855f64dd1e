/** Runs a story with the two keys of a presentation remote. A viewer who opens the story's URL gets the same questions. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { seriousViolationsOn } from './accessibility.ts';
import { type ObservedPage, openPage, startChromium } from './chromium.ts';
import { type SimulatedLab, startSimulated } from './simulated.ts';

let lab: SimulatedLab;
let browser: Browser;
let observed: ObservedPage;
let page: Page;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 15), startChromium()]);
  observed = await openPage(browser, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  ({ page } = observed);
  page.setDefaultTimeout(60_000);
  await page.goto(lab.url);
  await page.locator('.node.leading', { hasText: 'master' }).waitFor();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const sentence = (text: string | RegExp, on = page) => on.locator('.story .sentence', { hasText: text }).waitFor();
const nextStep = () => page.keyboard.press('PageDown');

it('advances step by step, and reports what happened in the cluster', async () => {
  await page.getByRole('switch', { name: 'Operate' }).click();
  await nextStep();
  const choice = page.getByRole('dialog', { name: 'Choose a story' });
  await choice.waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  await choice.getByRole('button', { name: /The leader crashes/ }).click();
  await sentence('master is the leader. The 4 other members know');
  await nextStep();
  await sentence('Which node becomes the leader?');
  expect(await seriousViolationsOn(page)).toEqual([]);
  await page.getByRole('button', { name: 'tapmi', exact: true }).last().click();
  await sentence('master has crashed');
  await page.locator('.line.paused').waitFor();
  await nextStep();
  await sentence(/is the first to suspect master/);
  await nextStep();
  await sentence(/starts an election: master is suspected/);
  await nextStep();
  await sentence(/^sols leads in term 2, [\d.]+\sms after master went silent/);
  await page.locator('.story .question', { hasText: 'You predicted tapmi. sols is the leader' }).waitFor();
  expect(await page.locator('.story h2').textContent()).toContain('5 of 7');
});

it('goes back to an earlier step, and forward again', async () => {
  await page.keyboard.press('PageUp');
  await sentence(/starts an election/);
  await nextStep();
  await sentence(/^sols leads/);
});

it('opens from its URL for a viewer who cannot operate the cluster', async () => {
  await expect.poll(() => page.url()).toContain('story=leader');
  const student = (await openPage(browser, { viewport: { width: 390, height: 844 } })).page;
  await student.goto(`${lab.url.replace(/#.*/, '')}#story=worst`);
  await student.locator('.story').waitFor();
  await student.getByRole('button', { name: 'up to 24' }).click();
  await student.locator('.story', { hasText: 'Wait for the cluster’s operator to do this.' }).waitFor();
  await student.close();
});

it('ends after its last step', async () => {
  await nextStep();
  await sentence('master is back');
  await nextStep();
  await sentence('takes over again');
  await nextStep();
  await page.locator('.story').waitFor({ state: 'detached' });
  await page.locator('.line.live').waitFor();
});

it('logs no errors', () => expect(observed.errors).toEqual([]));
