/**
 * The Cluster view of a cluster of real processes: every drawn message is in the history, all numbers are from one
 * instant, and an election can be followed message by message.
 */

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ConsoleEvent } from '../../../shared/monitor/frames/live-frames.ts';
import { formatSigned } from '../../../shared/monitor/sentences/format.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { scriptsLoadedFirst } from '../../helpers/browser/bundle.ts';
import { type ObservedPage, openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { type Lab, startLab } from '../../helpers/browser/lab.ts';
import { showView } from '../../helpers/browser/navigation.ts';

const longTimeout = { timeout: 60_000 };
let lab: Lab;
let browser: Browser;
let observed: ObservedPage;
let page: Page;

beforeAll(async () => {
  [lab, browser] = await Promise.all([startLab(), startChromium()]);
  observed = await openPage(browser, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark' });
  ({ page } = observed);
  page.setDefaultTimeout(60_000);
  await page.goto(`${lab.url}&view=cluster`);
  await page.locator('.line.live').waitFor();
  await page.locator('.node.leading', { hasText: 'master' }).waitFor();
  await page.getByRole('button', { name: 'clock messages', pressed: false }).click();
  // The space bar must pause the playback, not press this button.
  await page.evaluate('document.activeElement.blur()');
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const navigate = (fragment: string) => page.evaluate(`location.hash = ${JSON.stringify(fragment)}`);
const goLive = () => page.keyboard.press('End');
const node = (name: string) => page.locator('.node', { has: page.getByText(name, { exact: true }) });
const show = (view: string) => showView(page, view);

/** The messages that the topology draws at this instant. */
const drawn = () =>
  page
    .getByRole('list', { name: 'Messages in transit' })
    .getByRole('listitem')
    .evaluateAll((items) =>
      items.map(({ dataset }) => ({ id: Number(dataset.id), part: Number(dataset.part), at: Number(dataset.at) })),
    );

describe('the topology', () => {
  it('shows every node, the leader, and that the clocks synchronise', async () => {
    expect(await page.locator('.node .name').allTextContents()).toEqual([
      'kmc',
      'mit',
      'tapmi',
      'sols',
      'master',
      'mobile',
      'laptop',
      'ledger',
    ]);
    expect(await page.locator('.node .crown').count()).toBe(1);
    await page.locator('.now .good', { hasText: 'All is well: master is the leader' }).waitFor();
  });

  it('draws only messages from the history, each at its true position', async () => {
    await page.keyboard.press(' ');
    await page.locator('.line.paused').waitFor();
    let seen = 0;
    for (let i = 0; i < 400 && seen < 30; i += 1) {
      await page.keyboard.press(',');
      for (const { id, part, at } of await drawn()) {
        const [event] = await lab.history({ since: id - 1, limit: 1 });
        expect(event?.kind).toBe('message.received');
        const { trueUs, delayUs } = event as ConsoleEvent & { readonly delayUs: number };
        expect(part).toBeCloseTo((at - (trueUs - delayUs)) / delayUs, 6);
        seen += 1;
      }
    }
    expect(seen).toBeGreaterThanOrEqual(30);
    await goLive();
  });
});

it('shows the same numbers as the API for the same instant', async () => {
  const { nodes } = await lab.state();
  const known = nodes.filter(({ role }) => role !== 'ledger');
  const { clockUs, errorUs } = known[0]?.clock ?? {};
  const atUs = (clockUs ?? 0) - (errorUs ?? 0);
  // The page lags slightly behind the console.
  await page.locator('.line.live').waitFor();
  await expect
    .poll(async () => ((await lab.state()).nodes[0]?.clock.clockUs ?? 0) - (clockUs ?? 0), longTimeout)
    .toBeGreaterThan(1_000_000);
  await navigate(`view=clocks&node=kmc&at=${atUs}`);
  await page.locator('.line.paused').waitFor();
  await expect
    .poll(() => page.locator('.clocks .error').allTextContents(), longTimeout)
    .toEqual(known.map(({ clock }) => formatSigned(clock.errorUs)));
  await goLive();
  await navigate('view=overview');
});

it('stays in the present for a URL of an instant before the page was opened', async () => {
  await navigate('view=overview&at=1');
  await page.getByText('This page has no record of').waitFor();
  await page.locator('.line.live').waitFor();
  await page.locator('.now .sentence', { hasText: 'master is the leader' }).waitFor();
});

it('shows the causal past and future of a clicked message, or that they are unavailable', async () => {
  const click = async (): Promise<void> => {
    await page.mouse.move(0, 0);
    await page.locator('.tip').waitFor({ state: 'detached' });
    const { x, y, width, height } = (await page.locator('.diagram .picture').boundingBox()) ?? expect.fail();
    for (let at = width * 0.85; at > 0 && (await page.locator('.tip').count()) === 0; at -= 3)
      await page.mouse.move(x + at, y + height / 2);
    await page.mouse.down();
    await page.mouse.up();
  };
  await page.keyboard.press(' ');
  await page.locator('.line.paused').waitFor();
  // Make the history API return short pages, as it does for large events.
  await page.route('**/api/history?*', (route) =>
    route.continue({ url: route.request().url().replace('limit=1000', 'limit=200') }),
  );
  await click();
  await page.locator('.caused', { hasText: /\d events happened before it/ }).waitFor();
  const concurrent = async (): Promise<number> =>
    Number(
      /(\d+) are concurrent/.exec(
        (await page.locator('.caused').textContent())?.replace(/(?<=\d),(?=\d)/g, '') ?? '',
      )?.[1],
    );
  const withHeartbeats = await concurrent();
  await page.getByRole('button', { name: 'Visible messages only', pressed: false }).click();
  await page.getByRole('button', { name: 'Visible messages only', pressed: true }).waitFor();
  expect(await concurrent()).toBeGreaterThanOrEqual(withHeartbeats);
  await page.keyboard.press('Escape');
  await page.route('**/api/history?*', (route) => route.fulfill({ json: { events: [], next: 0 } }));
  await click();
  await page.locator('.caused', { hasText: 'could not be fetched' }).waitFor();
  await page.unrouteAll();
  await page.keyboard.press('Escape');
  await page.mouse.move(0, 0);
  await goLive();
});

it('shows how far a paused playhead is behind', async () => {
  await page.keyboard.press('.');
  await page.locator('.to-live', { hasText: /^(?:[2-9]|\d\d)[\d.]*\ss behind/ }).waitFor();
  await goLive();
});

it('shows an event of a node from its exact microsecond, also between two snapshots', async () => {
  await navigate('view=cluster&node=kmc');
  const entries = page.locator('.recent-events li', { hasText: 'clock jumped' });
  await lab.command('step', 'kmc', '1ms');
  await entries.waitFor();
  let [since, trueUs] = [0, undefined];
  while (trueUs === undefined) {
    const events = await lab.history({ since, limit: 1_000 });
    since = events.at(-1).seq;
    trueUs = events.find(({ kind }) => kind === 'clock.fault')?.trueUs;
  }
  await page.evaluate(`location.hash = 'node=kmc&at=${trueUs - 1}'`);
  await page.locator('.line.paused').waitFor();
  await expect.poll(() => entries.count(), { timeout: 30_000 }).toBe(0);
  await page.keyboard.press('/');
  await entries.first().waitFor();
  await goLive();
});

it('draws no frame while it is hidden', async () => {
  const frames = await page.evaluate(`(async () => {
    const hide = (value) => Object.defineProperty(document, 'hidden', { value, configurable: true }).dispatchEvent(new Event('visibilitychange'));
    const request = requestAnimationFrame;
    let asked = 0;
    globalThis.requestAnimationFrame = (run) => ++asked && request(run);
    hide(true);
    for (let i = 0; i < 60; i += 1) await new Promise(request);
    globalThis.requestAnimationFrame = request;
    hide(false);
    return asked;
  })()`);
  // One frame may have been scheduled before the page was hidden.
  expect(frames).toBeLessThanOrEqual(1);
});

it('moves the crown when the leader is killed, and zooms to the election', async () => {
  await lab.command('kill', 'master');
  await node('sols').locator('.crown').waitFor();
  await node('master').and(page.locator('.down')).waitFor();
  expect(await page.locator('.node .crown').count()).toBe(1);
  await page.locator('.now .warn', { hasText: 'master is down. sols is the leader.' }).waitFor();
  await show('Elections');
  await page.getByRole('heading', { name: /^Last election: sols won/ }).waitFor();
  await page.keyboard.press('z');
  await page.locator('.strip').waitFor();
  await page.keyboard.press(',');
  await page
    .getByRole('list', { name: 'Messages in transit' })
    .getByText(/^(?:ELECTION|OK|COORDINATOR) from/)
    .first()
    .waitFor({ state: 'attached' });
  await page.keyboard.press('End');
  await page.locator('.line.live').waitFor();
  await lab.command('restart', 'master');
  await node('master').locator('.crown').waitFor();
});

describe('axe finds no serious problem, and no view overflows', () => {
  // Each colour scheme has a wide and a narrow size. The last size is a laptop at 200 % zoom.
  const variants = [
    { width: 1280, height: 720, colorScheme: 'dark' },
    { width: 1920, height: 1080, colorScheme: 'light' },
    { width: 390, height: 844, colorScheme: 'dark' },
    { width: 640, height: 360, colorScheme: 'light' },
  ] as const;
  it.each(variants)('at $width x $height, $colorScheme', async ({ width, height, colorScheme }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ colorScheme });
    for (const view of ['Cluster', 'Clocks', 'Elections', 'Lock', 'Verdicts', 'History', 'Scenarios']) {
      await show(view);
      await page.locator(':is(main, .pictures) > p.waiting').waitFor({ state: 'detached' });
      expect(await seriousViolationsOn(page), view).toEqual([]);
      expect(await page.locator('html').evaluate((html) => html.scrollWidth), view).toBeLessThanOrEqual(width);
    }
  });
});

it('rotates the diagram on a phone: time runs downwards, and a tap moves the playhead', async () => {
  await page.setViewportSize({ width: 390, height: 844 });
  await show('Cluster');
  const { width, height } = (await page.locator('.diagram .picture').boundingBox()) ?? { width: 0, height: 0 };
  const shown: string[] = [];
  for (const part of [0.25, 0.5, 0.75]) {
    // Click beside the last lane, because a click on a message would select that message.
    await page.locator('.diagram .picture').click({ position: { x: width - 4, y: height * part } });
    await page.locator('.instant .to-live').waitFor();
    await expect.poll(() => page.locator('.instant time').textContent()).not.toBe(shown.at(-1));
    shown.push((await page.locator('.instant time').textContent()) ?? '');
  }
  expect(shown).toEqual(shown.toSorted());
  await goLive();
});

it('loads the first view at once, and the other views on demand', () => {
  const folder = new URL('../../../dist/page/', import.meta.url);
  expect(
    scriptsLoadedFirst(fileURLToPath(folder)).filter((name) =>
      /^(?:lazy-views|prefetched|worker|on-demand)-/.test(name),
    ),
  ).toEqual([]);
  expect(
    readdirSync(new URL('assets/', folder)).filter((name) => /^(?:index|lazy-views|prefetched)-.*\.js$/.test(name)),
  ).toHaveLength(3);
});

it('links to a simulation of each scenario, and of the same cluster', async () => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await show('Scenarios');
  const [scenario] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: /bully-10-crashed$/ }).click(),
  ]);
  await scenario.getByRole('heading', { name: /^bully-10-crashed/ }).waitFor();
  await scenario.close();
  const labLogs: string[] = [];
  const [tab] = await Promise.all([
    page.waitForEvent('popup'),
    page.getByRole('link', { name: 'Simulate this cluster' }).click(),
  ]);
  tab.on('console', (message) => labLogs.push(message.text()));
  await tab.locator('.line', { hasText: 'simulated' }).waitFor();
  await tab.locator('.node', { hasText: 'laptop' }).waitFor();
  await tab.getByRole('button', { name: /Copy the URL/ }).waitFor();
  await tab.close();
  expect(labLogs).toEqual([]);
});

it('logs no errors', () => expect(observed.errors).toEqual([]));
