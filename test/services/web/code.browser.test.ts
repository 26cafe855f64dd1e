/**
 * The Code view with JavaScript, under the console's Content Security Policy. test/services/web/code.long.browser.test.ts has the
 * other cases.
 */
import { expect, it, onTestFinished } from 'vitest';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { bullyInJavaScript, codeViewOf } from '../../helpers/browser/code-view.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';

it('shows a failure in the user’s own terms, and keeps the text over a reload', async () => {
  const [lab, browser] = await Promise.all([startSimulated({}, 1), startChromium()]);
  onTestFinished(async () => {
    await browser.close();
    await lab.stop();
  });
  const { page, errors } = await openPage(browser, {});
  page.setDefaultTimeout(60_000);
  await page.goto(`${lab.url}&view=code&assignment=bully`);
  const code = codeViewOf(page);
  await page.getByLabel('Language').selectOption('JavaScript');
  const ignoresOk = bullyInJavaScript.replace("this.waitFor('coordinator')", "console.log('ignored', typeof fetch)");
  await code.write(ignoresOk);

  const result = await code.check();
  expect(result).toContain('election.highest');
  expect(result).toContain('print: ignored undefined');
  expect(await page.locator('.run-diagram .message-name').allTextContents()).toEqual(
    expect.arrayContaining(['election', 'ok']),
  );

  await page.reload();
  expect(await code.download('bully.mjs')).toBe(ignoresOk);
  expect(errors).toEqual([]);
});
