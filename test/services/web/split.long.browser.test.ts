/** The views during a partition. Each side has its own leader, and all members request the lock continuously. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { milliseconds, seconds } from '../../../shared/core/time.ts';
import { type Visit, visitSimulated } from '../../helpers/browser/simulated.ts';

let visit: Visit;
let page: Page;
let show: Visit['show'];
beforeAll(async () => {
  const mutex = {
    algorithm: 'central-lease',
    workload: { ...mutexDefaults.workload, think: milliseconds(50) },
  } as const;
  const sides = [
    ['kmc', 'mit', 'tapmi'],
    ['sols', 'master', 'mobile', 'laptop', 'ledger'],
  ];
  visit = await visitSimulated({ mutex, timeline: [{ at: seconds(8), verb: 'partition', sides }] }, 15);
  ({ page, show } = visit);
});
afterAll(() => visit?.end());

it('names both leaders and the algorithms', async () => {
  await page
    .locator('.now .sentence', { hasText: /(tapmi and master|master and tapmi) are leaders at the same time/ })
    .waitFor();
  expect(await page.locator('.running').textContent()).toBe(
    'clocks: Berkeley · election: Bully · lock: Central lock with leases',
  );
});

it('shows both leaders in the Clocks view', async () => {
  await show('Clocks');
  await page.locator('.part-status.bad').waitFor();
  await page.getByRole('button', { name: /^Details/ }).click();
  await page.locator('.clocks .crown').first().waitFor();
  const crowned = await page
    .locator('.clocks tr', { has: page.locator('.icon.crown') })
    .locator('button')
    .allTextContents();
  expect(crowned.map((title) => title.split(',')[0])).toEqual(['tapmi', 'master']);
  for (const name of ['tapmi', 'master']) {
    await page.locator('.clocks button', { hasText: name }).click();
    await page
      .locator('.following', { hasText: `How ${name} tracks the leader this node is the leader` })
      .getByText('The leader’s clock is the reference')
      .waitFor();
  }
});

it('gives the reason if an election used more or fewer messages than theory allows', async () => {
  await show('Elections');
  await page.locator('.part-status.bad').getByText('tapmi and master are leaders at the same time.').waitFor();
  await page
    .getByText(/The textbook’s count does not apply because [A-Z]+ from \w+ to \w+ was dropped on a cut link\./)
    .waitFor();
});

it('shows two nodes in the critical section, and says why', async () => {
  await show('Lock');
  await page
    .locator('.part-status.bad')
    .getByText(/^tapmi and master each grant the lock/)
    .waitFor();
  await page.getByRole('heading', { name: /held the lock at the same time$/ }).waitFor();
  await page.locator('.queue .inside.bad li').nth(1).waitFor();
});
