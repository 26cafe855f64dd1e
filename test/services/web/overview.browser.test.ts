/** The Overview of a console, at the size of a student's laptop. */
import type { Page } from 'playwright-core';
import { expect, it } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { expectOneScreen, heading, press, visit } from '../../helpers/browser/overview.ts';
import { findTextFaults } from '../../helpers/browser/text-faults.ts';

const headingsOfSteps = (page: Page) => page.locator('.step-diagram .heading').allTextContents();

it('kills the leader from the keyboard, and draws the timeouts and then the election', async () => {
  const { page } = await visit();
  await heading(page, /^The members agree within/);
  await heading(page, 'master is the leader');
  await page.getByText('Kill the leader to see an election here').waitFor();
  await expectOneScreen(page);
  await page.evaluate(
    `new MutationObserver(() => (globalThis.rings_ ||= document.querySelector('.timeout') !== null)).observe(document.body, { childList: true, subtree: true })`,
  );
  await press(page, 'Kill the leader');
  await heading(page, 'sols is the leader');
  await heading(page, /sols won in \d+.ms; \d+ messages sent, \d+ delivered$/);
  expect(await page.evaluate('rings_')).toBe(true);
  expect(await headingsOfSteps(page)).toEqual(expect.arrayContaining(['down', 'ELECTION', 'OK', 'COORDINATOR']));
  expect(await page.locator('.step-diagram .wait').textContent()).toMatch(/^waited \d+.ms: no OK$/);
  await page.getByText(/^master crashed .*\.$/).waitFor();
  await expectOneScreen(page);
  for (const colorScheme of ['light', 'dark'] as const) {
    await page.emulateMedia({ colorScheme });
    expect(await seriousViolationsOn(page)).toEqual([]);
  }

  await press(page, 'Step through');
  const story = page.getByRole('dialog', { name: 'Step through' });
  await story.getByText('master goes down.').waitFor();
  expect(await story.locator('.heading').allTextContents()).toEqual(['down']);
  await page.keyboard.press('ArrowRight');
  await page.keyboard.press('PageDown');
  await story.getByText(/^3 of \d+$/).waitFor();
  await page.keyboard.press('Escape');
  await story.waitFor({ state: 'detached' });

  await press(page, 'Restart master');
  await heading(page, 'master is the leader');
  await press(page, 'Scramble the clocks');
  await heading(page, /^The clocks are (converging: )?\d+.ms apart$/);
  await heading(page, /apart after a scramble$/);
});

it('shows a late page how the clocks first met, with the arithmetic, on a low screen', async () => {
  const { page } = await visit({ mutex: undefined }, 130);
  await page.setViewportSize({ width: 1366, height: 657 });
  const panel = page.getByRole('region', { name: /^The clocks started \d+.ms apart$/ });
  await panel.getByRole('heading', { name: /^Round \d+: master adjusted/ }).waitFor();
  expect(await panel.locator('.curve').count()).toBe(7);
  expect(await panel.getByRole('listitem').count()).toBe(6);
  await expectOneScreen(page);
  expect(await findTextFaults(page)).toEqual([]);
  expect(await seriousViolationsOn(page)).toEqual([]);
  await press(page, 'Step through');
  await page
    .getByRole('dialog', { name: 'Step through' })
    .getByText(/^The clocks started/)
    .waitFor();
});

it('sends a command once, however often its button is pressed before the effect is shown', async () => {
  const timeline = ['kmc', 'mit', 'tapmi'].map((node) => ({ at: 5e6, verb: 'kill', node }));
  const { page } = await visit({ timeline });
  const sent = [];
  await page.route('**/api/commands', (route) => {
    const { verb, args } = route.request().postDataJSON();
    sent.push([verb, ...args].join(' '));
    return route.fulfill({ json: { ok: true } });
  });
  await page.getByRole('button', { name: 'Restart all' }).dblclick();
  for (const name of ['Restart all', 'Scramble the clocks', 'Scramble the clocks', 'Kill the leader'])
    await press(page, name);
  await expect.poll(() => sent).toContain('kill master');
  expect(sent.toSorted()).toEqual(['kill master', 'restart kmc', 'restart mit', 'restart tapmi', 'scramble']);
});

it('shows a restart as working until it is refused, or the node runs', async () => {
  const { page } = await visit({ timeline: [{ at: 5e6, verb: 'kill', node: 'kmc' }] });
  const restart = page.getByRole('button', { name: 'Restart kmc' });
  const answer = Promise.withResolvers();
  await page.route('**/api/commands', async (route) => route.fulfill({ json: await answer.promise }), { times: 1 });
  await restart.click();
  expect(await restart.getAttribute('aria-busy')).toBe('true');
  answer.resolve({ ok: false, error: 'no container' });
  await page.getByText('restart kmc: no container').waitFor();
  expect(await restart.getAttribute('aria-busy')).toBe('false');
  await restart.click();
  await page.locator('button[aria-busy=true]').waitFor({ state: 'detached' });
  expect(await restart.count()).toBe(0);
});

it('goes on with the run of a simulated first page when a button is pressed at its end', async () => {
  const { page } = await visit({}, 1, (url) => url.replace(/#.*/, '?simulated#view=home&at=120000000'));
  await page.getByText('The simulation is waiting for you.').waitFor();
  await press(page, 'Kill the leader');
  await heading(page, /sols won/);
  await page.getByText('This cluster is simulated in your browser.').waitFor();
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
  expect(await findTextFaults(page)).toEqual([]);
  await expectOneScreen(page);
});

it.each(['bully', 'ring'])(
  'fits ten members and their %s election, also with four of them down and without the token',
  async (algorithm) => {
    const timeline = ['p10', 'kmc', 'mit', 'p7'].map((node, i) => ({ at: i === 0 ? 5e6 : 12e6, verb: 'kill', node }));
    const { page } = await visit({ members: 10, election: { algorithm }, timeline }, 14, (url) =>
      url.replace(/#.*/, ''),
    );
    await heading(page, /p9 won/);
    await page.getByRole('button', { name: 'Restart all' }).waitFor();
    await expectOneScreen(page);
  },
);

it('needs no scroll bar while a member at the edge moves up to lead', async () => {
  const { page } = await visit({ members: 10, timeline: [{ at: 5e6, verb: 'kill', node: 'p10' }] });
  await heading(page, 'p9 is the leader');
  await page.evaluate(
    `new MutationObserver(() => (globalThis.widest_ = Math.max(globalThis.widest_ ?? 0, document.documentElement.scrollWidth))).observe(document.body, { childList: true, subtree: true })`,
  );
  await press(page, 'Restart p10');
  await heading(page, 'p10 is the leader');
  expect(await page.evaluate('widest_')).toBe(page.viewportSize().width);
});
