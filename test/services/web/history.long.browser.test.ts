import { expect, it, onTestFinished } from 'vitest';
import { homeScenario } from '../../../services/web/data/simulation/experiment/home.ts';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { visitSimulated } from '../../helpers/browser/simulated.ts';

it('a late viewer opens each episode in its picture and in Step through, after the console has stopped', async () => {
  const timeline = [
    { at: 10e6, verb: 'kill', node: 'master' },
    { at: 15e6, verb: 'restart', node: 'master' },
    {
      at: 20e6,
      verb: 'partition',
      sides: [
        ['kmc', 'mit', 'tapmi'],
        ['sols', 'master'],
      ],
    },
    { at: 28e6, verb: 'heal' },
  ];
  const { lab, page, end } = await visitSimulated({ timeline }, 40);
  onTestFinished(end);
  const errors = [];
  const viewer = await page.context().browser().newPage();
  viewer.on('pageerror', (error) => errors.push(error));
  await page.close();
  // On a busy machine, the network is idle before the page has asked for its other views.
  const asked = [/lazy-views/, /prefetched/].map((name) => viewer.waitForRequest(name, { timeout: 60_000 }));
  const pending = new Set();
  viewer.on('request', (request) => request.resourceType() === 'script' && pending.add(request));
  viewer.on('requestfinished', (request) => pending.delete(request));
  await Promise.all([viewer.goto(lab.url.replace(/#.*/, '')), ...asked]);
  await viewer.locator('.overview').waitFor();
  await expect.poll(() => pending.size).toBe(0);
  await lab.stop();
  await viewer.locator('.line.reconnecting').waitFor();

  await showView(viewer, 'History');
  const { episodes, changes } = lab.monitor.journal;
  const headlines = viewer.locator('.journal .headline');
  await expect.poll(() => headlines.count()).toBe(episodes.length);
  expect(await viewer.locator('.journal .change').count()).toBe(
    changes.filter(({ kind }) => kind !== 'switched').length,
  );
  expect(episodes.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['convergence', 'election', 'partition']));
  for (const headline of await headlines.all()) {
    await headline.click();
    await viewer.locator('.journal figure svg').first().waitFor();
    await viewer.getByRole('button', { name: 'Step through' }).click();
    await viewer
      .getByRole('dialog')
      .getByText(/^1 of \d+$/)
      .waitFor();
    await viewer.keyboard.press('Escape');
  }
  await viewer.getByRole('button', { name: 'Save', exact: true }).click();
  await viewer.getByRole('button', { name: 'CSV' }).click();
  await viewer.getByText(/Nothing was saved.*not responding/).waitFor();
  expect(errors).toEqual([]);
});

it('lists of a simulated run only what the playhead has reached', async () => {
  const { lab, page, end } = await visitSimulated({}, 1);
  onTestFinished(end);
  const run = await encodeSharedRun({ scenario: homeScenario.name, edits: ['3s kill mit', '6s kill master'] });
  await page.goto('about:blank');
  await page.goto(`${lab.url.replace(/#.*/, '')}#run=${run}&view=history&at=5000000`);
  await page.locator('.journal').getByText('mit crashed').waitFor();
  // Saving computes the whole run.
  await page.getByRole('button', { name: 'Save', exact: true }).click();
  await page.getByRole('button', { name: 'JSONL' }).click();
  await page.getByText('Saved all that is kept').waitFor();
  expect(await page.locator('.journal').textContent()).not.toMatch(/master crashed|sols won/);
  await page.getByRole('button', { name: 'Resume' }).click();
  await page.getByRole('button', { name: /^\S+ ?sols won/ }).click();
  await page.locator('.journal figure svg').first().waitFor();
});
