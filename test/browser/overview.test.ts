/** The Overview of a console, at the size of a student's laptop. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { seriousViolationsOn } from './accessibility.ts';
import { openPage, startChromium } from './chromium.ts';
import { startSimulated } from './simulated.ts';

let browser: Browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

async function visit(overrides = {}, pastS = 10, urlOf = (url: string) => url) {
  const lab = await startSimulated(overrides, pastS);
  // In containers Grafana runs too, which adds a link.
  Object.assign(lab.hello, { grafana: 'http://127.0.0.1:3000' });
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  onTestFinished(async () => {
    await page.close();
    await lab.stop();
    expect(errors).toEqual([]);
  });
  page.setDefaultTimeout(60_000);
  await page.goto(urlOf(lab.url));
  await heading(page, /^The last election/);
  return { lab, page };
}

const heading = (page: Page, name: string | RegExp) => page.getByRole('heading', { name }).waitFor();
const headingsOfSteps = (page: Page) => page.locator('.step-diagram .heading').allTextContents();

async function press(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name, exact: true }).focus();
  await page.keyboard.press('Enter');
}

async function expectOneScreen(page: Page): Promise<void> {
  const controls = page.locator('button, a[href], input, select, textarea, summary, [tabindex]').filter({ visible: true });
  expect(await controls.count()).toBeLessThanOrEqual(15);
  const scrolling = await page.locator('html, .overview *').evaluateAll((all) =>
    all
      .filter((one) => one === document.documentElement || getComputedStyle(one).overflowX === 'auto')
      .filter((one) => one.scrollWidth > one.clientWidth || one.scrollHeight > one.clientHeight)
      .map((one) => one.outerHTML.slice(0, 80)),
  );
  expect(scrolling).toEqual([]);
}

it('kills the leader from the keyboard, and draws the time-outs and then the election', async () => {
  const { page } = await visit();
  await heading(page, /^The clocks agree within/);
  await heading(page, 'master is the leader');
  await expectOneScreen(page);
  await page.evaluate(
    `new MutationObserver(() => (globalThis.rings_ ||= document.querySelector('.timeout') !== null)).observe(document.body, { childList: true, subtree: true })`,
  );
  await press(page, 'Kill the leader');
  await heading(page, 'sols is the leader');
  await heading(page, /sols won in \d+.ms, with \d+ messages$/);
  expect(await page.evaluate('rings_')).toBe(true);
  expect(await headingsOfSteps(page)).toEqual(expect.arrayContaining(['crash', 'ELECTION', 'OK', 'COORDINATOR']));
  expect(await page.locator('.step-diagram .wait').textContent()).toMatch(/^waits \d+.ms: no OK$/);
  await page.getByText(/^master crashed .*\.$/).waitFor();
  await expectOneScreen(page);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await seriousViolationsOn(page)).toEqual([]);
  }

  await press(page, 'Play it slowly');
  await page.getByText(/^Step 1 of \d+: master crashes\.$/).waitFor();
  expect(await headingsOfSteps(page)).not.toContain('COORDINATOR');
  await page.getByText(/^Step \d+ of \d+: \w+ sends ELECTION to /).waitFor();
  await press(page, 'Show all steps');
  await page.locator('.step-diagram .heading', { hasText: 'COORDINATOR' }).waitFor();

  await press(page, 'Restart master');
  await heading(page, 'master is the leader');
  await press(page, 'Scramble the clocks');
  await heading(page, /^The clocks disagree: they are \d+.ms apart$/);
});

it('shows the start and the election to a viewer who comes eleven minutes late, and says why the buttons are off', async () => {
  const { lab, page } = await visit({ mutex: undefined, timeline: [{ at: 5e6, verb: 'kill', node: 'master' }] }, 665, (url) =>
    url.replace(/#.*/, ''),
  );
  await heading(page, /^The last election, 11.min ago: sols won/);
  await page.getByText(/They started 980.ms apart/).waitFor();
  expect((await page.locator('.picture-clocks .name').allTextContents()).map((text) => text.replace(/\s/g, ' '))).toEqual([
    'kmc +480 ms',
    'laptop +290 ms',
    'tapmi +210 ms',
    'master +30 ms',
    'sols −240 ms',
    'mobile −350 ms',
    'mit −500 ms',
  ]);
  await page.getByText(/The buttons are off, because this page has no token/).waitFor();
  expect(await page.locator('.command').evaluateAll((all) => all.map((one) => one.ariaDisabled))).toEqual(['true', 'true', 'true']);
  await press(page, 'Kill the leader');
  expect(lab.monitor.snapshot.state.faults).toEqual([]);
  await expectOneScreen(page);
  expect(await seriousViolationsOn(page)).toEqual([]);
});

it('shows two leaders as two', async () => {
  const { page } = await visit({
    timeline: [
      {
        at: 5e6,
        verb: 'partition',
        sides: [
          ['kmc', 'mit', 'tapmi'],
          ['sols', 'master'],
        ],
      },
    ],
  });
  await heading(page, 'Two leaders: tapmi and master');
  expect(await page.locator('.member.is-leader strong').allTextContents()).toEqual(['tapmi', 'master']);
  await expectOneScreen(page);
});

it.each(['bully', 'ring'])('fits ten members and their %s election, also with four of them down and without the token', async (algorithm) => {
  const timeline = ['p10', 'kmc', 'mit', 'p7'].map((node, i) => ({ at: i === 0 ? 5e6 : 12e6, verb: 'kill', node }));
  const { page } = await visit({ members: 10, election: { algorithm }, timeline }, 14, (url) => url.replace(/#.*/, ''));
  await heading(page, /p9 won/);
  await page.getByRole('button', { name: 'Restart all' }).waitFor();
  await expectOneScreen(page);
});
