/** What the page shows while a part of it is on its way or has not arrived, and that trying again works. */
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { press } from '../../helpers/browser/exercises.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';

let [lab, browser] = [];
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated(), startChromium()]);
  lab.freeze();
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

/** The downloads of the scripts that begin with `name` fail until `repair` is called. */
async function openWithout(name, url = lab.url) {
  const context = await browser.newContext();
  onTestFinished(() => context.close());
  await context.route(`**/assets/${name}-*.js`, (route) => route.abort());
  const page = await context.newPage();
  await page.goto(url);
  return { page, repair: () => context.unrouteAll() };
}

it('says that a dialog is loading or has failed, and opens it on the next try', async () => {
  const { page, repair } = await openWithout('prefetched');
  const failure = page.getByRole('dialog').getByText('could not be loaded');
  for (const button of ['Help', 'Lessons']) {
    await press(page, button);
    await failure.waitFor();
    await press(page, 'Close');
    await page.locator('dialog').waitFor({ state: 'detached' });
  }
  await press(page, 'Save a report');
  await failure.waitFor();

  await repair();
  const request = Promise.withResolvers();
  await page.route('**/assets/prefetched-*.js', request.resolve);
  await press(page, 'Try again');
  await page.getByRole('dialog').getByText('Loading…').waitFor();
  await (await request.promise).continue();
  await page.getByRole('dialog').getByLabel('Name', { exact: true }).waitFor();
  await press(page, 'Close');
  await expect.poll(() => page.evaluate('document.activeElement.textContent')).toBe('Save a report');
  await press(page, 'Help');
  await page.getByRole('dialog', { name: 'How to read this page' }).waitFor();
});

it.each([
  ['a view', 'lazy-views', '#view=history', '.journal'],
  ['the answer of an exercise', 'exercise-worker', '#view=exercises&exercise=berkeley&task=task-1', '.exercise .main'],
  ['a simulation', 'start-simulation', '?simulated', '.line.live'],
  ['the worker of a simulation', 'worker', '?simulated', '.line.live'],
  ['a lesson', 'simulated', '?simulated#lesson=bully', '.said .main'],
])('loads %s on the next try', async (_, script, address, selector) => {
  const { page, repair } = await openWithout(script, new URL(address, lab.url).href);
  await page.getByText('could not be loaded').waitFor();
  await repair();
  await press(page, 'Try again');
  await page.locator(selector).first().waitFor();
  expect(await page.getByText('could not be loaded').count()).toBe(0);
});

it('says that the model checker has not arrived, and searches on the next try', async () => {
  const run = await encodeSharedRun({ scenario: homeScenario.name, edits: ['1s kill mit'] });
  const { page, repair } = await openWithout('on-demand', new URL(`#run=${run}&view=lab`, lab.url).href);
  await page.getByText('Model checking').click();
  await page.getByLabel('Cluster size').selectOption('two nodes');
  await press(page, 'Search');
  await page.getByText('could not be loaded').waitFor();
  await repair();
  await press(page, 'Try again');
  await page.getByText(/\d+ states/).waitFor();
});
