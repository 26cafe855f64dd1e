/** The Overview of a cluster that has run for longer than the console retains its history. */
import { expect, it } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { expectOneScreen, heading, press, visit } from '../../helpers/browser/overview.ts';

it('shows the start and the election to a viewer who comes eleven minutes late, and says why the buttons are off', async () => {
  const { lab, page } = await visit(
    { mutex: undefined, timeline: [{ at: 5e6, verb: 'kill', node: 'master' }] },
    665,
    (url) => url.replace(/#.*/, ''),
  );
  await heading(page, /^The last election: sols won/);
  await page
    .locator('.picture-election')
    .getByText(/^11.min ago$/)
    .waitFor();
  await page.getByText(/They started 980.ms apart/).waitFor();
  expect(
    (await page.locator('.picture-clocks .name').allTextContents()).map((text) => text.replace(/\s/g, ' ')),
  ).toEqual([
    'kmc +480 ms',
    'laptop +290 ms',
    'tapmi +210 ms',
    'master +30 ms',
    'sols −240 ms',
    'mobile −350 ms',
    'mit −500 ms',
  ]);
  await page.getByText(/The buttons are off, because this page has no token/).waitFor();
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
