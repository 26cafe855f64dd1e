/** The views of a simulated cluster whose five members are deadlocked. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { mutexDefaults } from '../../../shared/algorithms/locks/config.ts';
import { milliseconds } from '../../../shared/core/time.ts';
import { type Visit, visitSimulated } from '../../helpers/browser/simulated.ts';

let visit: Visit;
let page: Page;
let show: Visit['show'];
beforeAll(async () => {
  // Maekawa's lock deadlocks if arbiters never ask for their votes back and all members request it at once.
  const mutex = {
    algorithm: 'maekawa',
    yields: false,
    workload: { ...mutexDefaults.workload, think: milliseconds(50) },
  } as const;
  visit = await visitSimulated({ mutex }, 15);
  ({ page, show } = visit);
});
afterAll(() => visit?.end());

it('reports a deadlock and says whom each node waits for', async () => {
  await page.locator('.now .sentence.bad', { hasText: /are waiting for each other: a deadlock/ }).waitFor();
  await show('Lock');
  await page
    .locator('.part-status.bad')
    .getByText(/ are waiting for each other: a deadlock/)
    .waitFor();
  await page.getByRole('heading', { name: /is still waiting for the lock it requested$/ }).waitFor();
  expect(await page.locator('.queue li', { hasText: 'waiting for' }).count()).toBeGreaterThan(2);
});

it('marks the selected row, and moves the playhead to it', async () => {
  await show('History');
  await page.getByLabel('Show', { exact: true }).selectOption('all events and messages');
  await page.getByLabel('Filter').fill('mutex.requested');
  await page.locator('.rows .to-details').first().click();
  await page.locator('.rows .chosen', { hasText: 'requested the lock' }).waitFor();
  // The requests came before the page was opened, so the playhead cannot go there.
  expect(await page.locator('.line.paused').count()).toBe(0);
  visit.lab.fastForward(5);
  await page.getByLabel('Filter').fill('berkeley.poll');
  await expect
    .poll(
      async () => {
        await page.locator('.rows .to-details').first().click();
        return page.locator('.line.paused').count();
      },
      { timeout: 30_000 },
    )
    .toBe(1);
  await page.locator('.to-live').click();
});

it('kills the leader from the view Elections', async () => {
  await show('Elections');
  await page.getByRole('heading', { name: 'master is the leader (term 1)' }).waitFor();
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await page.getByRole('heading', { name: /^sols is the leader/ }).waitFor();
});
