/** The table of drifts in the Clocks view. */
import { expect, it } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { heading, press, visit } from '../../helpers/browser/overview.ts';

async function visitClocks(overrides) {
  const { page } = await visit({ mutex: undefined, ...overrides }, 80);
  await showView(page, 'Clocks');
  await press(page, 'Show the drift');
  await heading(page, /tapmi would gain 360.ms in an hour/);
  return page;
}

it.each([
  ['berkeley', 'round', /^Round 1: /],
  ['cristian', 'adjustment', /appeared to be \d{3}.* (ahead of|behind) master/],
])('with %s, shows the drift, and the last major %s after one click', async (clock, _, title) => {
  const page = await visitClocks({ clock });
  expect(await page.getByRole('row', { name: 'sols' }).textContent()).toMatch(
    /^sols [+−]?0[.\d]*\sms loses 5\.7\sms a\sminute −95\sppm\+[5-7](\.\d\d?)?\sms/,
  );
  expect(await seriousViolationsOn(page)).toEqual([]);
  await press(page, 'Show the last major correction');
  await heading(page, title);

  await page.locator('.shows-details').click();
  await expect.poll(() => page.locator('.following figure:has(h3) .axis-title').count()).toBe(6);
  await press(page, 'Scramble the clocks');
  await heading(page, /^The clocks are .* apart$/);
  // The fault ends the choice of an old correction.
  await page.getByRole('button', { name: 'Latest', disabled: true }).waitFor();
});

it('fits ten members on a laptop with the fault toolbar, and on a phone', async () => {
  const page = await visitClocks({ members: 10 });
  await page.getByRole('switch', { name: 'Operate' }).click();
  const boxOf = (selector) => page.locator(selector).evaluate((one) => one.getBoundingClientRect().toJSON());
  expect((await boxOf('.picture-drift table')).bottom).toBeLessThanOrEqual((await boxOf('.reason')).top);
  expect((await boxOf('.picture-drift')).bottom).toBeLessThanOrEqual((await boxOf('footer')).top);
  await page.setViewportSize({ width: 390, height: 844 });
  await expect.poll(() => page.evaluate('document.documentElement.scrollWidth')).toBe(390);
});
