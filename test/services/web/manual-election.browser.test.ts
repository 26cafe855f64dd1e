/** The lab sheet's Bully election, which the user starts on the page. */
import { expect, it, onTestFinished } from 'vitest';
import { visitSimulated } from '../../helpers/browser/simulated.ts';
import { findTextFaults } from '../../helpers/browser/text-faults.ts';

it('offers process 5 after each crash, and shows the counts beside the formula’s', async () => {
  const { lab, page, show, end } = await visitSimulated({ members: 10, election: { begins: 'manual' } }, 2);
  onTestFinished(end);
  await page.setViewportSize({ width: 1366, height: 657 });
  const picture = page.locator('.picture-election');
  const start = picture.getByRole('button', { name: /election from process/ });
  const kill = page.getByRole('button', { name: 'Kill the leader' });
  await show('Overview');
  await page.getByText('Kill the leader to see an election here').waitFor();
  expect(await start.count()).toBe(0);

  await kill.click();
  expect(await start.textContent()).toContain('5 (master)');
  expect(await picture.locator('h2').textContent()).toContain('p10 is down');
  expect(await findTextFaults(page)).toEqual([]);
  await start.click();
  await picture.getByText('p9 won').waitFor();

  lab.fastForward(5);
  await show('Elections');
  const rows = page.locator('.picture-counts tbody tr');
  await rows.first().waitFor();
  const numbers = (await rows.allInnerTexts()).map((row) => row.match(/[A-Z]+|\d+/g).join(' '));
  // Sent, delivered, and the formula's: the five highest running processes take part, and nine run.
  expect(numbers).toEqual(['ELECTION 15 10 10', 'OK 10 10 10', 'COORDINATOR 9 8 8']);
  expect(await findTextFaults(page)).toEqual([]);

  await kill.click();
  await start.waitFor();
});
