/** Follows each remedy for stuck clocks, by pressing the button that has its words. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { showView } from '../../helpers/browser/navigation.ts';
import { heading, press, visit } from '../../helpers/browser/overview.ts';

async function stickClocks(commands) {
  const { lab, page } = await visit({}, 20);
  for (const [i, command] of commands.entries()) {
    const [verb, ...args] = command.split(' ');
    if (verb === 'wait') lab.fastForward(Number(args[0]));
    else expect(await lab.router.execute({ id: `${i}`, verb, args })).toMatchObject({ ok: true });
  }
  lab.fastForward(5);
  return { lab, page };
}

const photograph = (page, name) =>
  process.env.SCREENSHOTS && page.screenshot({ path: join(process.env.SCREENSHOTS, `remedy-${name}.png`) });

async function waitUntilRepaired(lab, page) {
  await showView(page, 'Overview');
  // A clock that was frozen needs twenty seconds for each second that it has lost.
  const agree = page.getByRole('heading', { name: /^The members agree/ });
  await expect
    .poll(
      () => {
        lab.fastForward(10);
        return agree.count();
      },
      { interval: 500 },
    )
    .toBe(1);
  await heading(page, 'master is the leader');
}

const others = ['kmc', 'mit', 'tapmi', 'sols'];

it.each([
  ['Verdicts', 'restart master', ['step master 25min']],
  ['Clocks', 'thaw mit', ['freeze mit', 'wait 5']],
  ['Overview', 'steady mit', ['strobe mit 200ms 5min']],
  ['Overview', 'kill sols and master, and then restart them', ['step master 25min', 'step sols 25min']],
  ['Overview', 'bring back another member', [...others.map((name) => `kill ${name}`), 'restart master', 'wait 5']],
])('in the %s view: %s', async (view, remedy, commands) => {
  const { lab, page } = await stickClocks(commands);
  await showView(page, view);
  await page.getByText(`to repair it, ${remedy}.`).waitFor();
  const button = page.getByRole('button', { name: new RegExp(`^${remedy}$`, 'i') });
  await button.waitFor();
  await photograph(page, `${view}-${remedy.split(' ')[0]}`);
  expect(await page.locator('main').textContent()).not.toMatch(/All \d+ invariants|All is well|and over|raw clock/);
  await button.click();
  await button.waitFor({ state: 'detached' });
  await waitUntilRepaired(lab, page);
});

it.each(['kmc', 'master'])('follows the advice to kill and restart %s after a jump of ten minutes', async (name) => {
  const { lab, page } = await stickClocks([]);
  await showView(page, 'Clocks');
  await page.getByRole('switch', { name: 'Operate' }).setChecked(true);
  await page.locator('.picture-round').getByText(name, { exact: true }).click();
  const commands = page.getByRole('group', { name: `Commands for ${name}` });
  await commands.getByRole('button', { name: 'Clock' }).click();
  await page.getByLabel('Amount').fill('600000');
  await press(page, 'Inject');
  await page.getByText(`It is quicker to kill ${name}, and then restart it.`).waitFor();
  await photograph(page, `notice-${name}`);
  await commands.getByRole('button', { name: 'Kill' }).click();
  await commands.getByRole('button', { name: 'Restart' }).click();
  await commands.getByRole('button', { name: 'Kill' }).waitFor();
  await waitUntilRepaired(lab, page);
  // Without the restart, the slew would take hours.
  expect(lab.nowUs()).toBeLessThan(600e6);
});

it('selects a clock by its name in either picture, and says that a frozen clock cannot move', async () => {
  const { page } = await stickClocks(['freeze mit', 'wait 5']);
  await showView(page, 'Clocks');
  await page.getByRole('switch', { name: 'Operate' }).setChecked(true);
  await heading(page, /^Round \d+: mit cannot move to the mean/);
  await page.locator('.picture-clocks').getByText(/^sols/).click();
  await page.getByRole('group', { name: 'Commands for sols' }).waitFor();
  await page.locator('.picture-round').getByText('tapmi', { exact: true }).click();
  await page.getByRole('group', { name: 'Commands for tapmi' }).waitFor();
});
