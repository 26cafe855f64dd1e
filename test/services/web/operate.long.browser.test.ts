/** Operates a cluster of real processes from the keyboard. The tests run in order and share the cluster. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { type ObservedPage, openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { type Lab, startLab } from '../../helpers/browser/lab.ts';

const longTimeout = { timeout: 60_000 };

let lab: Lab;
let browser: Browser;
let observed: ObservedPage;
let page: Page;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startLab(), startChromium()]);
  observed = await openPage(browser, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  page = observed.page;
  page.setDefaultTimeout(longTimeout.timeout);
  await page.goto(`${lab.url}&view=cluster`);
  await page.locator('.line.live').waitFor();
  await page.locator('.node', { hasText: 'master' }).locator('.crown').waitFor();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const until = (predicate: (state: StateView) => boolean) =>
  expect.poll(async () => predicate(await lab.state()), longTimeout).toBe(true);
const toast = (text: string) => page.locator('.toasts li', { hasText: text });
const press = async (name: string | RegExp): Promise<void> => {
  await page.getByRole('button', { name }).first().focus();
  await page.keyboard.press('Enter');
};

it('offers no commands without the operator token', async () => {
  const viewer = await openPage(browser, {});
  await viewer.page.goto(lab.url.replace(/#.*/, '#view=cluster'));
  await viewer.page.locator('.line.live').waitFor();
  await viewer.page.keyboard.press('k');
  expect(await viewer.page.locator('.operate-switch, .operate, .toasts li').count()).toBe(0);
  await viewer.page.close();
});

it('ignores the command keys until the switch is on', async () => {
  await page.keyboard.press('k');
  await page.getByRole('switch', { name: 'Operate' }).focus();
  await page.keyboard.press('Enter');
  expect(await page.locator('.toasts li').count()).toBe(0);
  await until((state) => state.nodes.every(({ up, role, leader }) => up && (role === 'ledger' || leader === 'master')));
});

it('k kills the leader, the crown moves, and the toast restarts the node', async () => {
  await page.keyboard.press('k');
  await toast('master crashed').waitFor();
  await page.locator('.node', { hasText: 'sols' }).locator('.crown').waitFor();
  expect((await lab.state()).leader).toBe('sols');
  await press('Restart');
  await page.locator('.node', { hasText: 'master' }).locator('.crown').waitFor();
});

it('p partitions the nodes, and b undoes all faults', async () => {
  const topology = await page.locator('.stage').boundingBox();
  await page.keyboard.press('p');
  await page.getByRole('dialog', { name: 'Partition' }).waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  // Move the first node to the other side.
  await page.keyboard.press(' ');
  await page.keyboard.press('Enter');
  await toast('cut off from').waitFor();
  await until(({ faults }) =>
    faults.some(
      ({ verb, args }) => verb === 'partition' && args[0] === 'mit,tapmi,mobile,laptop,ledger/kmc,sols,master',
    ),
  );
  await page.locator('.in-force').getByTitle('cut off: kmc, sols, master').waitFor();
  await page.keyboard.press('2');
  await press('Pause node');
  await until(({ faults }) => faults.some(({ verb, args }) => verb === 'pause' && args[0] === 'mit'));
  await page.locator('.in-force', { hasText: 'mit paused' }).waitFor();
  expect(await page.locator('.operate').evaluate((bar) => bar.scrollWidth - bar.clientWidth), 'the toolbar fits').toBe(
    0,
  );
  expect(await page.getByRole('button', { name: 'Pause', exact: true }).count()).toBe(1);
  expect(await page.locator('.stage').boundingBox(), 'no node has moved').toEqual(topology);
  expect(await seriousViolationsOn(page)).toEqual([]);
  await page.keyboard.press('b');
  await until(({ faults, leader, nodes }) => faults.length === 0 && leader === 'master' && nodes.every(({ up }) => up));
});

it('n and e act on the selected node, and a line across the topology opens the partition dialog', async () => {
  // A command for an old term is refused, and the last election after a partition may not have run yet. So wait for a
  // stable term.
  let [term, since] = ['', performance.now()];
  await until((state) => {
    if (state.term !== term) [term, since] = [state.term ?? '', performance.now()];
    return performance.now() - since > 2_000;
  });
  // The page sends the term that it shows, and may lag behind the console.
  const showsCurrentTerm = async () =>
    (await page.locator('.inspector dl > div', { hasText: /^term/ }).locator('dd').textContent()) ===
    (await lab.state()).term?.split('.')[0];
  await expect.poll(showsCurrentTerm).toBe(true);
  await page.keyboard.press('1');
  await page.keyboard.press('n');
  await toast('kmc requested the lock').waitFor();
  await page.keyboard.press('e');
  await toast('kmc is starting an election').waitFor();
  const topology = await page.locator('.stage').boundingBox();
  if (topology === null) throw new Error('the topology is not visible');
  await page.mouse.move(topology.x + topology.width * 0.36, topology.y + 8);
  await page.mouse.down();
  await page.mouse.move(topology.x + topology.width * 0.62, topology.y + topology.height * 0.8, { steps: 4 });
  await page.mouse.up();
  const sides = page.getByRole('dialog', { name: 'Partition' });
  await sides.waitFor();
  expect(await sides.locator('input:checked').count()).toBeGreaterThan(0);
  await page.keyboard.press('Escape');
  await sides.waitFor({ state: 'hidden' });
});

it('logs no errors', () => expect(observed.errors).toEqual([]));
