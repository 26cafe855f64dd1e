/** The Overview's report, of a console that is stopped before the student saves. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Route } from 'playwright-core';
import { expect, it, onTestFinished, vi } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { saveFile } from '../../helpers/browser/lab-record.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';

/** Runs `export` as the Compose service does. */
async function exportFrom(url: string, format: string): Promise<string> {
  const [consoleUrl, token] = url.split('/#token=');
  const tokenFile = join(temporaryFolder(), 'token');
  writeFileSync(tokenFile, token);
  vi.stubEnv('LOCKSTEP_CONSOLE', consoleUrl).stubEnv('TOKEN_FILE', tokenFile);
  const { out, err } = await lockstep('export', format).finally(vi.unstubAllEnvs);
  expect(err).toBe('');
  return out;
}

it('saves the same files as the command, keeps the choices over a reload, and needs no console', async () => {
  const lab = await startSimulated({ timeline: [{ at: 6e6, verb: 'kill', node: 'master' }] }, 12);
  const browser = await startChromium();
  onTestFinished(async () => {
    await browser.close();
    await lab.stop();
  });
  lab.freeze();
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(60_000);
  const dialog = page.getByRole('dialog');
  const save = async (button: string) => `${(await saveFile(page, button)).bytes}`;
  async function open(): Promise<void> {
    await page.getByRole('heading', { name: /sols won/ }).waitFor();
    await page.getByRole('button', { name: 'Save a report' }).click();
  }

  await page.goto(lab.url);
  await open();
  await dialog.getByLabel('Date').fill('');
  expect(await save('Save without a name')).toBe(await exportFrom(lab.url, '--report'));
  await dialog.getByText('The offsets of the clocks').click();
  expect(await save('Save as CSV')).toBe(await exportFrom(lab.url, '--offsets'));
  await dialog.getByText(/sols won/).click();
  await dialog.getByLabel('Your note').fill('4 < 5');
  await dialog.getByLabel(/master won/).uncheck();
  expect(await seriousViolationsOn(page)).toEqual([]);
  expect(errors).toEqual([]);

  await page.reload();
  await page.getByRole('heading', { name: /sols won/ }).waitFor();
  await page.waitForLoadState('networkidle');
  await lab.stop();
  await page.getByText('Lockstep is not responding').waitFor();
  await open();
  expect(await dialog.getByLabel('Your note').inputValue()).toBe('4 < 5');
  await dialog.getByLabel('Name', { exact: true }).fill('Asha');
  const html = await save('Save');
  expect(html).toMatch(/Asha.*sols won.*4 &#60; 5/s);
  expect(html).not.toMatch(/master won|operator|token=/);
  await dialog.locator('details[open] img').waitFor();
  const [svg] = await Promise.all([page.waitForEvent('download'), dialog.locator('details[open] button').click()]);
  expect(svg.suggestedFilename()).toMatch(/^election-\d+\.svg$/);
});

it('says that the list or a run is loading or has failed, and tries again', async () => {
  const lab = await startSimulated({ timeline: [{ at: 6e6, verb: 'kill', node: 'master' }] }, 12);
  const browser = await startChromium();
  onTestFinished(async () => {
    await browser.close();
    await lab.stop();
  });
  lab.freeze();
  const { page } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(60_000);
  const requests: Route[] = [];
  await page.route(/api\/(?:runs|journal)/, (route) => void requests.push(route));
  const nextRequest = () => vi.waitUntil(() => requests.shift(), { timeout: 60_000 });
  const dialog = page.getByRole('dialog');
  async function tryAgainAfter(text: RegExp): Promise<Route> {
    await dialog.getByRole('status').filter({ hasText: text }).getByRole('button', { name: 'Try again' }).click();
    return nextRequest();
  }

  await page.goto(lab.url);
  await page.getByRole('heading', { name: /sols won/ }).waitFor();
  await page.getByRole('button', { name: 'Save a report' }).click();
  const unanswered = await nextRequest();
  await (await tryAgainAfter(/Loading/)).fulfill({ status: 503 });
  const summary = { members: 3, algorithms: ['Cristian'], firstFaults: ['<b> crashed'], faultCount: 1 };
  await (await tryAgainAfter(/503/)).fulfill({ json: [{ id: 'old', startedUs: 0, lengthUs: 5e6, ...summary }] });
  await dialog.getByRole('option', { name: /3 members.*Cristian.*<b> crashed/ }).waitFor({ state: 'attached' });
  await unanswered.abort();

  await dialog.getByRole('combobox', { name: 'Run' }).selectOption('old');
  await (await nextRequest()).abort();
  await (await tryAgainAfter(/not responding/)).continue({ url: new URL('/api/journal', lab.url).href });
  await dialog.getByText(/sols won/).waitFor();
  expect(await dialog.getByRole('button', { name: 'Try again' }).count()).toBe(0);
});

it('keeps the note of a simulated run for a new tab, until the work is removed', async () => {
  const lab = await startSimulated({}, 1);
  const browser = await startChromium();
  onTestFinished(async () => {
    await browser.close();
    await lab.stop();
  });
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 } });
  context.setDefaultTimeout(60_000);
  const { origin } = new URL(lab.url);
  async function openNote(url: string) {
    const page = await context.newPage();
    await page.goto(url);
    await page.getByRole('heading', { name: /^Round \d+: master adjusted/ }).waitFor();
    await page.getByRole('button', { name: 'Save a report' }).click();
    const row = page.getByRole('dialog').locator('details', { hasText: 'master won' });
    if ((await row.getAttribute('open')) === null) await row.locator('summary').click();
    return { page, note: row.getByLabel('Your note') };
  }

  const first = await openNote(`${origin}/?simulated`);
  await first.note.fill('5 is the highest id');
  await first.page.close();
  const second = await openNote(`${origin}/?simulated`);
  expect(await second.note.inputValue()).toBe('5 is the highest id');
  const exercises = await context.newPage();
  await exercises.goto(`${origin}/#view=exercises`);
  await exercises.getByRole('button', { name: 'Remove my work' }).click();
  await exercises.getByText('the notes of your report').waitFor();
  await exercises.getByRole('button', { name: 'Remove', exact: true }).click();
  await expect.poll(() => second.note.inputValue()).toBe('');
});
