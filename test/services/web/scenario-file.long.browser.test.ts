/** The static site opens a scenario file, shows its mistakes, and shares its run. */
import { expect, it, onTestFinished } from 'vitest';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { serveSite } from '../../helpers/browser/site.ts';
import { lockstep } from '../../helpers/run-command.ts';

it('opens a printed scenario, and opens the same run from its URL', async () => {
  const [site, browser] = await Promise.all([serveSite(), startChromium()]);
  onTestFinished(async () => {
    await browser.close();
    await site.stop();
  });
  const { page, errors } = await openPage(browser, { viewport: { width: 1280, height: 720 } });
  page.setDefaultTimeout(60_000);
  const scripts = [];
  page.on('request', (request) => scripts.push(request.url()));
  const hasReader = () => scripts.some((url) => url.includes('scenario-file-reader'));
  const openText = (text) =>
    page
      .locator('input[type="file"]')
      .setInputFiles({ name: 'mine.yaml', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.goto(`${site.url}#view=lab`);
  await page.getByRole('region', { name: 'Result' }).waitFor();
  expect(hasReader()).toBe(false);

  const { out: text } = await lockstep('scenarios', 'ring-8-crashed');
  await openText(text.replace('kill p8', 'kill p9'));
  await page.getByText(/mine.yaml, line \d+: .*there is no node p9/).waitFor();
  expect(hasReader()).toBe(true);

  await openText(
    'lockstep: 2\nname: endless\nnodes: 2\ndelay: none\nmutex: { algorithm: lamport, think: saturated, hold: 0s }',
  );
  await page.getByText(/time stops at/).waitFor();

  await openText(text.replace('kill p8', 'kill p7'));
  const unmet = 'all members follow p7 at the end; instead, all running members follow p8';
  await page.getByText(unmet).waitFor();

  // The page writes its run to the URL a moment later.
  await expect
    .poll(async () => {
      const other = await browser.newPage();
      await other.goto(page.url());
      await other.getByRole('button', { name: /Copy the URL/ }).waitFor();
      const shown = [await other.getByText(unmet).count(), await other.locator('.share span').allTextContents()];
      await other.close();
      return shown;
    })
    .toEqual([1, []]);
  expect(errors).toEqual([]);
});
