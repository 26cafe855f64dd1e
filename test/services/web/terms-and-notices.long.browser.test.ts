/** The Cluster view of a console: the terms that explain themselves, the message filter, and the notices. */
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { definitions } from '../../../services/web/text/terms.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { type Visit, visitSimulated } from '../../helpers/browser/simulated.ts';

let visit: Visit;
let page: Page;
let refusal: string | undefined;
beforeAll(async () => {
  visit = await visitSimulated({}, 15);
  ({ page } = visit);
  await page.route('**/api/commands', (route) =>
    refusal === undefined ? route.continue() : route.fulfill({ json: { ok: false, error: refusal } }),
  );
  await page.locator('.node .crown').waitFor();
});
afterAll(() => visit?.end());

const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
const shownFamilies = () => page.locator('.families [aria-pressed="true"]').allTextContents();

it('explains a term on hover and on focus, until Esc', async () => {
  const tooltip = page.getByRole('tooltip');
  await page.locator('.inspector .term', { hasText: /^term$/ }).hover();
  expect(await tooltip.textContent()).toBe(definitions.term);
  await page.locator('.node.ledger button').hover();
  expect(await tooltip.textContent()).toBe(definitions.ledger);
  await page.mouse.move(0, 0);
  await tooltip.waitFor({ state: 'detached' });
  await page.locator('.inspector .term', { hasText: 'bound' }).focus();
  expect(await tooltip.textContent()).toContain(definitions['error bound']);
  expect(await seriousViolationsOn(page)).toEqual([]);
  await page.keyboard.press('Escape');
  await tooltip.waitFor({ state: 'detached' });
});

it('reports a kill below the diagram, and zooms to its election', async () => {
  await page.getByRole('switch', { name: 'Operate' }).click();
  await page.getByRole('button', { name: /^Kill leader/ }).click();
  const notice = await page.locator('.toasts li', { hasText: 'master crashed' }).boundingBox();
  const diagram = await page.locator('.strip').boundingBox();
  expect(notice.y).toBeGreaterThanOrEqual(diagram.y + diagram.height);
  await page.locator('.node', { hasText: 'sols' }).locator('.crown').waitFor();
  const lastElection = () => visit.lab.monitor.journal.lastAt('election');
  await expect.poll(lastElection, { timeout: 30_000 }).toMatchObject({ winners: [4], isOver: true });
  await press('Zoom to the last election');
  await page.locator('.line.paused').waitFor();
  expect(await shownFamilies()).toEqual(['election']);
  await page.keyboard.press('End');
  await expect.poll(shownFamilies).toEqual(['election', 'lock', 'ledger']);
});

it('has one message filter for each view', async () => {
  await press('clock messages');
  await page
    .getByRole('list', { name: 'Messages in transit' })
    .getByText(/^POLL /)
    .first()
    .waitFor({ state: 'attached' });
  await visit.show('Lock');
  await page.getByRole('button', { name: /^Details/ }).click();
  await expect.poll(shownFamilies).toEqual(['lock']);
  await visit.show('Cluster');
  await expect.poll(shownFamilies).toEqual(['clock', 'election', 'lock', 'ledger']);
});

it('removes an error by itself, and retains it in the log', async () => {
  refusal = 'refused for the test';
  const [answer] = await Promise.all([page.waitForResponse('**/api/commands'), page.keyboard.press('e')]);
  expect(await answer.json()).toMatchObject({ error: refusal });
  const error = page.locator('.toasts li', { hasText: 'refused for the test' });
  await error.waitFor();
  await error.waitFor({ state: 'detached' });
  await press('More commands');
  await page.locator('.notice-log li', { hasText: 'refused for the test' }).waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  await press('Links');
  await page.getByRole('dialog').waitFor();
});
