/** The Overview of a cluster that has run for longer than the console retains its history, and its choice of a member. */
import { expect, it } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { expectOneScreen, heading, press, visit } from '../../helpers/browser/overview.ts';
import { findTextFaults } from '../../helpers/browser/text-faults.ts';

it('shows the last minute and the election to a viewer who comes eleven minutes late, and says why the buttons are off', async () => {
  const { lab, page } = await visit(
    { mutex: undefined, timeline: [{ at: 5e6, verb: 'kill', node: 'master' }] },
    665,
    (url) => url.replace(/#.*/, ''),
  );
  await heading(page, /^Last election: sols won/);
  await page
    .locator('.picture-election')
    .getByText(/^11.min ago$/)
    .waitFor();
  await heading(page, /^The members agree within/);
  expect((await page.locator('.picture-clocks .name').allTextContents()).sort()).toEqual(
    'kmc laptop mit mobile sols tapmi'.split(' '),
  );
  expect(
    await page
      .getByRole('table', { name: /Current offsets from sols/ })
      .getByRole('row', { name: 'kmc' })
      .textContent(),
  ).toMatch(/^kmc[+−]?[.\d]+\sms$/);
  expect(await page.locator('main').textContent()).not.toMatch(/npx|docker|click it/);
  await page.getByText(/The buttons are disabled because this page has no token/).waitFor();
  expect(await page.locator('.command').evaluateAll((all) => all.map((one) => one.ariaDisabled))).toEqual([
    'true',
    'true',
    'true',
  ]);
  await press(page, 'Kill the leader');
  expect(lab.monitor.snapshot.state.faults).toEqual([]);
  await expectOneScreen(page);
  expect(await seriousViolationsOn(page)).toEqual([]);
});

it('kills and restarts any member with the one button, which then returns to the leader', async () => {
  const { lab, page } = await visit({ timeline: ['kmc', 'tapmi'].map((node) => ({ at: 5e6, verb: 'kill', node })) });
  const down = () => lab.monitor.snapshot.state.nodes.filter(({ up }) => !up).map(({ name }) => name);
  await page.locator('.member', { hasText: 'mit' }).click();
  await press(page, 'Kill mit');
  await page.getByRole('button', { name: 'Kill the leader' }).waitFor();
  expect(down()).toEqual(['kmc', 'mit', 'tapmi']);
  await expectOneScreen(page);
  await page.keyboard.press('3');
  await press(page, 'Restart tapmi');
  await page.getByRole('button', { name: 'Kill the leader' }).waitFor();
  await expect.poll(down).toEqual(['kmc', 'mit']);
});

it('chooses no member for a digit that is pressed in a dialog', async () => {
  const { page } = await visit({});
  await press(page, 'Help');
  await page.getByRole('dialog').waitFor();
  await page.keyboard.press('2');
  await page.getByRole('dialog').evaluate((dialog) => dialog.close());
  // A second press would let a chosen member go.
  await page.keyboard.press('2');
  await page.getByRole('button', { name: 'Kill mit' }).waitFor();
});

it('says that a restarted member held no election, also in History', async () => {
  const timeline = [
    { at: 5e6, verb: 'kill', node: 'mit' },
    { at: 8e6, verb: 'restart', node: 'mit' },
  ];
  const { page } = await visit({ timeline }, 15);
  const rejoin = 'mit found a higher leader, master, and so started no election';
  await page.locator('p', { hasText: rejoin }).waitFor();
  await expectOneScreen(page);
  await showView(page, 'History');
  await page.locator('.journal .change', { hasText: rejoin }).waitFor();
  expect(await page.locator('.journal').textContent()).not.toContain('resumed');
});

it('keeps thirty members apart', async () => {
  const { page } = await visit({ members: 30 }, 4);
  expect((await findTextFaults(page)).filter((fault) => fault.includes('picture-leader'))).toEqual([]);
  expect(await page.locator('.member').count()).toBe(30);
});
