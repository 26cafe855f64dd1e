/**
 * The web UI of a cluster of real processes: its clocks synchronise, and a killed node is shown as down. Every page
 * records its errors, and the last test checks them.
 */

import type { Browser, BrowserContextOptions, Page, WebSocketRoute } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { type ObservedPage, openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { type Lab, startLab } from '../../helpers/browser/lab.ts';
import { showView } from '../../helpers/browser/navigation.ts';

const longTimeout = { timeout: 60_000 };
const projector = { width: 1280, height: 720 };
const clocks = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop'];

let lab: Lab;
let browser: Browser;
const opened: ObservedPage[] = [];

async function open(
  options: BrowserContextOptions = {},
  prepare: (page: Page) => Promise<void> = async () => undefined,
  // A URL that names a node opens the details of the Clocks view.
  view = 'clocks&node=kmc',
): Promise<Page> {
  const observed = await openPage(browser, { viewport: projector, colorScheme: 'dark', ...options });
  opened.push(observed);
  observed.page.setDefaultTimeout(60_000);
  await prepare(observed.page);
  await observed.page.goto(`${lab.url}&view=${view}`);
  await observed.page.locator('.line.live').waitFor();
  // A view is fetched when it is first opened.
  await observed.page.locator('main > :not(.waiting)').first().waitFor();
  return observed.page;
}
/** Opens a page that closes with the test, because every open page uses CPU time. */
async function openForTest(...args: Parameters<typeof open>): Promise<Page> {
  const page = await open(...args);
  onTestFinished(() => page.close());
  return page;
}

const clockButton = (page: Page, name: string) => page.locator('.clocks button', { hasText: name });
const row = (page: Page, name: string) => page.locator('.clocks tr', { has: page.getByRole('button', { name }) });
const allSynchronized = (page: Page) =>
  page
    .locator('.clocks .standing.good')
    .nth(clocks.length - 1)
    .waitFor();
/** Waits until the text of an element changes. */
async function waitForChange(page: Page, selector: string): Promise<void> {
  const text = () => page.locator(selector).first().textContent();
  await expect.poll(text, longTimeout).not.toBe(await text());
}

const clocksAgree = (page: Page) => page.getByRole('heading', { name: /^The members agree within/ }).waitFor();
const openDetails = (page: Page) => page.getByRole('button', { name: /^Details/ }).click();

beforeAll(async () => {
  [lab, browser] = await Promise.all([startLab(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

describe('the web UI', () => {
  let page: Page;
  beforeAll(async () => {
    page = await open();
  });
  afterAll(() => page.close());

  it('shows every clock, members first, and all of them synchronise', async () => {
    const titles = () => page.locator('.clocks button').allTextContents();
    // The page can open before the first election is over.
    await expect
      .poll(titles, longTimeout)
      .toEqual(clocks.map((name) => (name === 'master' ? 'master, the leader' : name)));
    await allSynchronized(page);
    await clocksAgree(page);
    await page.getByText('No problems with the clocks.').waitFor();
  });

  it('draws what happened before it was opened', async () => {
    const at = async () => (await lab.state()).nodes[0]?.clock.clockUs ?? 0;
    const synchronized = await at();
    await expect.poll(async () => (await at()) - synchronized, longTimeout).toBeGreaterThan(12_000_000);
    const late = await openForTest({}, undefined, 'home');
    await clocksAgree(late);
    // The time axis covers at most a minute, so twelve seconds are a fifth of it.
    const widthOf = (selector: string) =>
      late
        .locator(selector)
        .first()
        .evaluate((path: SVGPathElement) => path.getBBox().width);
    expect((await widthOf('.minute-chart .curve')) / (await widthOf('.minute-chart .grid'))).toBeGreaterThan(0.19);
  });

  it('moves the token from the URL to session storage', async () => {
    expect(page.url()).not.toContain(lab.token);
    expect(await page.evaluate(() => sessionStorage.getItem('lockstep.token'))).toBe(lab.token);
  });

  it('draws a curve for every clock, a round, an exchange, and the error bound of the selected clock', async () => {
    expect(await page.locator('.picture-clocks .curve').count()).toBe(clocks.length);
    expect((await page.locator('.minute-chart').boundingBox())?.height).toBeGreaterThan(150);
    await page.getByRole('heading', { name: /^Round \d+: master adjusted/ }).waitFor();
    await page.locator('.arithmetic', { hasText: /kmc: .* − .* = / }).waitFor();
    await page.getByRole('button', { name: 'Show Cristian' }).click();
    await page.getByRole('heading', { name: /(mobile|laptop) appeared to be .* (ahead of|behind) master/ }).waitFor();
    await page.locator('.arithmetic', { hasText: 'RTT = T1 − T0' }).waitFor();
    await page
      .locator('figure', { hasText: 'within its bound?' })
      .locator('.line[d*=L]')
      .waitFor({ state: 'attached' });
  });

  it('fits on a projector without scrolling', async () => {
    for (const part of ['.top', '.part-status', '.picture-clocks', '.picture-round', '.shows-details']) {
      const box = await page.locator(part).boundingBox();
      expect(box, part).not.toBeNull();
      expect((box?.y ?? 0) + (box?.height ?? 0), part).toBeLessThanOrEqual(projector.height);
    }
  });

  it('shows the numbers of the charts in a table, the verdicts and the message counts', async () => {
    const rows = page.locator('.clocks tbody tr');
    expect(await rows.count()).toBe(clocks.length);
    expect(await rows.first().textContent()).toMatch(/kmc in sync[+−]?[\d.]+\sms[+−]?[\d.]+\sms ±[\d.]+\sms/);
    expect(await page.locator('.messages tbody th').allTextContents()).toEqual([
      'POLL',
      'REPORT',
      'ADJUST',
      'REQUEST Cristian',
      'REPLY Cristian',
    ]);
    await showView(page, 'Verdicts');
    await page.getByText('clock.bound', { exact: true }).waitFor();
    await showView(page, 'Elections');
    await page.getByRole('heading', { name: /^\d+ messages delivered \(.*\d+ expected\)$/ }).waitFor();
    await page.getByRole('heading', { name: /^master is the leader \(term \d+\)$/ }).waitFor();
  });

  it('shows the holder of the lock, the queue, an entry’s messages, and the value of the ledger', async () => {
    await showView(page, 'Lock');
    await page.getByText(/^Central lock with leases: /).waitFor();
    await page.getByRole('button', { name: 'All nodes request the lock' }).click();
    await page.locator('.queue', { hasText: /Holder\d.*1st: .*2nd: / }).waitFor();
    await page.getByRole('heading', { name: /^\d nodes competed for the lock; / }).waitFor();
    await page.getByRole('button', { name: 'Back to the present' }).click();
    await page.getByRole('heading', { name: /Entry and exit took 3 messages: REQUEST, GRANT and RELEASE$/ }).waitFor();
    await openDetails(page);
    const panel = page.locator('.ledger');
    const ledgerValue = async (): Promise<number> =>
      Number(/The ledger holds ([\d,.\s]+): /.exec((await panel.textContent()) ?? '')?.[1]?.replace(/\D/g, ''));
    const value = await expect.poll(ledgerValue, longTimeout).toBeGreaterThan(0).then(ledgerValue);
    await expect.poll(ledgerValue, longTimeout).toBeGreaterThan(value);
    expect(await panel.textContent()).toMatch(/writes accepted, 0 rejected\. Overlaps: 0\./);
  });
});

describe('the keyboard', () => {
  let page: Page;
  beforeAll(async () => {
    page = await open();
  });
  afterAll(() => page.close());

  it('selects a clock by its number', async () => {
    await page.keyboard.press('3');
    await page.locator('#following-title', { hasText: 'tapmi' }).waitFor();
    expect(await clockButton(page, 'tapmi').getAttribute('aria-pressed')).toBe('true');
  });

  it('opens the help, which blocks other keys until Esc closes it', async () => {
    const help = page.getByRole('dialog');
    await page.keyboard.press('?');
    await help.waitFor();
    await page.keyboard.press('1');
    await page.keyboard.press('Escape');
    await help.waitFor({ state: 'hidden' });
    expect(await page.locator('#following-title').textContent()).toContain('tapmi');
  });

  it('pauses and resumes the view', async () => {
    await page.keyboard.press(' ');
    await page.locator('.line.paused').waitFor();
    const shown = await page.locator('.reading').allTextContents();
    const before = (await lab.state()).nodes[0]?.clock.clockUs ?? 0;
    await expect.poll(async () => ((await lab.state()).nodes[0]?.clock.clockUs ?? 0) - before).toBeGreaterThan(800_000);
    expect(await page.locator('.reading').allTextContents()).toEqual(shown);
    await page.keyboard.press(' ');
    await page.locator('.line.live').waitFor();
    await waitForChange(page, '.reading');
  });

  it('keeps its focus while the numbers change', async () => {
    await clockButton(page, 'sols').focus();
    await waitForChange(page, '.reading');
    await waitForChange(page, '.reading');
    expect(await page.locator(':focus').textContent()).toBe('sols');
  });
});

describe('a lost connection', () => {
  it('is shown, retried and restored', async () => {
    const sockets: WebSocketRoute[] = [];
    let cut = false;
    const page = await openForTest({}, (p) =>
      p.routeWebSocket('**/live*', (socket) => {
        if (cut) {
          void socket.close();
          return;
        }
        socket.connectToServer();
        sockets.push(socket);
      }),
    );
    await page.locator('.reading').first().waitFor();
    cut = true;
    await sockets.at(-1)?.close();
    await page.locator('.line.reconnecting').waitFor();
    cut = false;
    await page.locator('.line.live').waitFor();
    await waitForChange(page, '.reading');
  });
});

describe('accessibility', () => {
  it('axe finds no serious problem in the help', async () => {
    const page = await openForTest({ colorScheme: 'light' });
    await page.keyboard.press('?');
    await page.getByRole('dialog').waitFor();
    expect(await seriousViolationsOn(page)).toEqual([]);
  });
});

describe('a node that is killed', () => {
  it('is shown and announced as down; after a restart its clock is wrong, then synchronised', async () => {
    const page = await openForTest();
    await allSynchronized(page);
    await page.keyboard.press('2');
    await lab.command('kill', 'mit');
    await page.locator('p[role=status].unseen', { hasText: 'mit is down' }).waitFor();
    await row(page, 'mit').locator('.standing.gone').waitFor();
    expect(await row(page, 'mit').locator('.standing').textContent()).toBe(' down');
    await page.locator('.part-status', { hasText: 'mit is down.' }).waitFor();

    // The node restarts with its old raw clock, half a second behind, and is corrected in one step.
    await lab.command('restart', 'mit');
    await page
      .locator('.journal .headline', { hasText: /mit (?:restarted|came back)/ })
      .first()
      .click();
    await page.locator('.journal .working', { hasText: /mit: .* = \+[45]\d\d\sms/ }).waitFor();
    await allSynchronized(page);
    await clocksAgree(page);
  });
});

it('logs no errors, Content Security Policy violations or failed requests', () => {
  expect(opened.length).toBeGreaterThan(5);
  expect(opened.flatMap(({ errors }) => errors)).toEqual([]);
});
