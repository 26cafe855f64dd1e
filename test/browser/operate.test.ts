/**
 * The cluster in the hands of an operator, by the keyboard alone: one story over real processes. Whoever has no token finds nothing to
 * press.
 */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { StateView } from '../../services/console/protocol/live-frames.ts';
import { openPage, startChromium, type Watched } from './chromium.ts';
import { type Lab, startLab } from './lab.ts';
import { seriousIn } from './serious.ts';

const patient = { timeout: 60_000 };

let lab: Lab;
let browser: Browser;
let watched: Watched;
let page: Page;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startLab(), startChromium()]);
  watched = await openPage(browser, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  page = watched.page;
  page.setDefaultTimeout(patient.timeout);
  await page.goto(lab.url);
  await page.locator('.line.live').waitFor();
  await page.locator('.fact.leader', { hasText: 'master' }).waitFor();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const until = (is: (state: StateView) => boolean) => expect.poll(async () => is(await lab.state()), patient).toBe(true);
const toast = (text: string) => page.locator('.toasts li', { hasText: text });
const press = async (name: string | RegExp): Promise<void> => {
  await page.getByRole('button', { name }).first().focus();
  await page.keyboard.press('Enter');
};

it('nobody is offered a command without the token', async () => {
  const stranger = await openPage(browser, {});
  await stranger.page.goto(lab.url.replace(/#.*/, ''));
  await stranger.page.locator('.line.live').waitFor();
  await stranger.page.keyboard.press('k');
  expect(await stranger.page.locator('.operate-switch, .operate, .toasts').count()).toBe(0);
  await stranger.page.close();
});

it('a key does nothing until the switch is on', async () => {
  await page.keyboard.press('k');
  await page.getByRole('switch', { name: 'Operate' }).focus();
  await page.keyboard.press('Enter');
  expect(await page.locator('.toasts li').count()).toBe(0);
  await until((state) => state.nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader === 'master')));
});

it('k kills the leader, the crown moves, and the toast brings it back', async () => {
  await page.keyboard.press('k');
  await toast('master was killed').waitFor();
  await page.locator('.fact.leader', { hasText: 'sols' }).waitFor();
  expect((await lab.state()).leader).toBe('sols');
  await press('Restart');
  await page.locator('.fact.leader', { hasText: 'master' }).waitFor();
});

it('p divides the nodes by two lists, and b heals and resumes everything', async () => {
  const stage = await page.locator('.stage').boundingBox();
  await page.keyboard.press('p');
  await page.getByRole('dialog', { name: 'Partition' }).waitFor();
  expect(await seriousIn(page)).toEqual([]);
  // The first node goes over to the other side.
  await page.keyboard.press(' ');
  await page.keyboard.press('Enter');
  await toast('cut off from').waitFor();
  await until(({ faults }) => faults.some(({ verb, args }) => verb === 'partition' && args[0] === 'mit,tapmi,mobile,laptop,ledger/kmc,sols,master'));
  await page.locator('.in-force', { hasText: 'cut off: kmc, sols, master' }).waitFor();
  await page.keyboard.press('2');
  await press('Pause');
  await until(({ faults }) => faults.some(({ verb, args }) => verb === 'pause' && args[0] === 'mit'));
  await page.locator('.in-force', { hasText: 'mit paused' }).waitFor();
  expect(await page.locator('.stage').boundingBox(), 'no node has moved').toEqual(stage);
  expect(await seriousIn(page)).toEqual([]);
  await page.keyboard.press('b');
  await until(({ faults, leader, nodes }) => faults.length === 0 && leader === 'master' && nodes.every(({ up }) => up));
});

it('n and e reach the chosen node, and a line across the stage asks for a partition', async () => {
  // What is meant for another term than runs is refused, and after a partition the last election may be yet to come.
  let [term, since] = ['', performance.now()];
  await until((state) => {
    if (state.term !== term) [term, since] = [state.term ?? '', performance.now()];
    return performance.now() - since > 2_000;
  });
  // The page sends the term that it shows, and may lag behind the console.
  const showsCurrentTerm = async () => (await page.locator('.fact.leader').getAttribute('title')) === `term ${(await lab.state()).term}`;
  await expect.poll(showsCurrentTerm).toBe(true);
  await page.keyboard.press('1');
  await page.keyboard.press('n');
  await toast('kmc requests the lock').waitFor();
  await page.keyboard.press('e');
  await toast('kmc starts an election').waitFor();
  const stage = await page.locator('.stage').boundingBox();
  if (stage === null) throw new Error('there is no stage');
  await page.mouse.move(stage.x + stage.width * 0.3, stage.y + 8);
  await page.mouse.down();
  await page.mouse.move(stage.x + stage.width * 0.62, stage.y + stage.height * 0.8, { steps: 4 });
  await page.mouse.up();
  const sides = page.getByRole('dialog', { name: 'Partition' });
  await sides.waitFor();
  expect(await sides.locator('input:checked').count()).toBeGreaterThan(0);
  await page.keyboard.press('Escape');
  await sides.waitFor({ state: 'hidden' });
});

it('the page complains of nothing', () => expect(watched.complaints).toEqual([]));
