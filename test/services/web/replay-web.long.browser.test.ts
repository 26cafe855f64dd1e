/** The page that `lockstep replay --web` serves. */
import { join } from 'node:path';
import type { Route } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { spawnLockstep, waitForExit } from '../../helpers/integration/lab/command-line.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

const longTimeout = { timeout: 60_000 };

let browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

async function serve(...options) {
  const path = join(temporaryFolder(), 'history.jsonl');
  await lockstep('run', 'split-classic', '--history', path);
  const server = spawnLockstep(['replay', path, '--web', ...options], {});
  const finished = waitForExit(server);
  onTestFinished(async () => {
    server.kill();
    await finished;
  });
  return Promise.race([
    new Promise((resolve) =>
      server.stdout.on('data', (text) => /http\S+/.test(text) && resolve(/http\S+/.exec(text)[0])),
    ),
    finished.then(({ err }) => err),
  ]);
}

it('shows the history again after a lesson in which the page was reloaded', async () => {
  const { page } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(longTimeout.timeout);
  await page.goto(await serve());
  await page.getByRole('heading', { name: 'history.jsonl' }).waitFor();
  await page.evaluate(`location.hash = 'lesson=ring'`);
  await page.getByText('Rule 1.').waitFor();
  await page.reload();
  await page.getByText('Rule 1.').waitFor();
  await page.keyboard.press('Escape');
  await page.getByRole('heading', { name: 'history.jsonl' }).waitFor();
  expect(await page.getByRole('alert').count()).toBe(0);
});

it('shows the history after a lesson that a chapter has opened', async () => {
  const { page } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(longTimeout.timeout);
  await page.goto(new URL('/?simulated=lesson#lesson=ring', await serve()).href);
  await page.getByText('Rule 1.').waitFor();
  await page.keyboard.press('Escape');
  await page.waitForURL(/\?history=/);
  await page.evaluate(`location.hash = 'view=lab'`);
  await page.getByRole('heading', { name: 'history.jsonl' }).waitFor();
});

/** As on a slow computer, the page has only the first part of the history when the user clicks. */
function stopLoadingAfter(seconds) {
  globalThis.Worker = class extends Worker {
    constructor(...args) {
      super(...args);
      this.addEventListener('message', (event) => {
        const { uptoUs, outcome } = event.data;
        if ((uptoUs ?? outcome?.spanUs) > seconds * 1e6) event.stopImmediatePropagation();
      });
    }
  };
}

it.each([
  [0.25, 0.5, 60],
  [9, 9.9, 60],
  [9, 9.9, 8.5],
])(
  '--from %ds --until %ds opens paused at the end of that span, and the diagram stays fitted to it (loaded: %d s)',
  async (from, until, loadedS) => {
    const url = await serve('--from', `${from}s`, '--until', `${until}s`);
    const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
    onTestFinished(() => page.close());
    page.setDefaultTimeout(longTimeout.timeout);
    // The other views usually load after the diagram is fitted, and must not change it. They are held back, so that
    // this order is certain.
    const otherViews = new Promise<Route>((resolve) => void page.route(/lazy-views.*\.js$/, resolve));
    await page.addInitScript(stopLoadingAfter, loadedS);
    await page.goto(url);
    // The URL has the instant only while playback is paused.
    const pausedAt = () => Number(new URLSearchParams(new URL(page.url()).hash).get('at')) / 1e6;
    await expect.poll(pausedAt, longTimeout).toBe(until);
    await page.locator('.room.view-room').waitFor();
    const route = await otherViews;
    await route.continue();
    await page.evaluate(
      `import(${JSON.stringify(route.request().url())}).then(() => new Promise(requestAnimationFrame))`,
    );

    // A click beside the messages moves the playhead to that instant.
    const diagram = page.getByRole('region', { name: 'Space-time diagram' }).getByRole('img');
    const { width } = await diagram.boundingBox();
    for (const fraction of [0.1, 0.9]) {
      const before = pausedAt();
      await diagram.click({ position: { x: fraction * width, y: 2 } });
      await expect.poll(pausedAt, longTimeout).not.toBe(before);
      expect(Math.abs((pausedAt() - from) / (until - from) - fraction)).toBeLessThan(0.05);
    }
    expect(errors).toEqual([]);
  },
);

it('jumps to the end of a history that is not loaded yet, and says that it is loading', async () => {
  const { page } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(() => page.close());
  page.setDefaultTimeout(longTimeout.timeout);
  await page.addInitScript(stopLoadingAfter, 2);
  await page.goto(await serve());
  await page.getByRole('heading', { name: 'history.jsonl' }).waitFor();
  await page.getByRole('slider', { name: 'Time in the run' }).press('End');
  await page.locator('.instant', { hasText: /^00:00:[1-9]\d.*loading…$/ }).waitFor();
});
