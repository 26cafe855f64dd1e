/** Presses the buttons of chapter 1 in order, and checks what the chapter says that the reader then sees. */
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { expect, onTestFinished } from 'vitest';
import { openPage, startChromium } from './chromium.ts';
import { showView } from './navigation.ts';

/** The number of invariants in the title of Verdicts, the sum of its groups' numbers, and the number in their lists. */
const countInvariants = (page: Page) =>
  page.locator('.verdicts-view').evaluate((view) => {
    const textsOf = (selector: string) =>
      [...view.querySelectorAll(selector)].map(({ textContent }) => `${textContent}`);
    const sumOf = (selector: string) => textsOf(selector).reduce((sum, text) => sum + Number(/\d+/.exec(text)), 0);
    return {
      all: Number(/All (\d+)/.exec(textsOf('#verdicts-title').join())?.[1]),
      stated:
        sumOf('.invariants > summary') + textsOf('[aria-label="Earlier violations, by fault"] summary code').length,
      listed: new Set(textsOf('summary code')).size,
    };
  });

/** `url` opens the default cluster with an operator's rights. With `SCREENSHOTS` set, the last views are saved there. */
export async function followChapterOne(url: string, name: string): Promise<void> {
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 768 } });
  page.setDefaultTimeout(90_000);
  const button = (text: string | RegExp) => page.getByRole('button', { name: text });
  const heading = (text: string | RegExp) => page.getByRole('heading', { name: text }).waitFor();
  const faults = page.getByRole('group', { name: 'Active faults' });
  const happened = page.getByRole('region', { name: 'What happened' }).getByRole('listitem');
  const story = async (): Promise<string> => (await happened.allTextContents()).join('\n');
  const photograph = (step: string) =>
    process.env.SCREENSHOTS && page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}-${step}.png`) });

  await page.goto(url);
  await heading(/^The members agree/);
  await heading('master is the leader');
  await button('Scramble the clocks').click();
  await heading(/^The clocks are .* apart$/);
  await showView(page, 'Clocks');
  await page.locator('.picture-round').waitFor();

  await showView(page, 'Overview');
  await button('Kill the leader').click();
  await heading('sols is the leader');
  await button('Step through').click();
  await button('Next').click();
  await page.keyboard.press('Escape');
  await button('Restart master').click();
  await heading('master is the leader');

  await showView(page, 'Lock');
  await page.locator('.picture-entry').waitFor();

  await showView(page, 'Elections');
  await button(/^Partition/).click();
  await page.getByLabel('Duration').selectOption('2 min');
  await button('Cut 12 links').click();
  await heading('Two leaders: tapmi and master');

  await showView(page, 'Verdicts');
  await heading(/^Expected after a fault: .*more than one leader/);
  await expect.poll(story).toMatch(/master crashed.*The network was partitioned/s);
  await faults.getByRole('button', { name: /^partition/ }).waitFor();
  const violated = page.getByRole('region', { name: 'Violated at the last check' });
  const summaryOf = (rule: string) => violated.locator('summary', { hasText: rule }).textContent();
  // If the partition follows the restart within seconds, both are possible causes.
  expect(await summaryOf('mutex.exclusion')).toMatch(
    /(?:Cause: master and tapmi were both leader:|Possible causes:.*) the link .* was cut/,
  );
  expect(await summaryOf('election.agreement')).toMatch(/(?:Cause|Possible causes): .*the link .* was cut/);
  await photograph('partitioned');
  await faults.getByRole('button', { name: /^Undo all/ }).click();
  await page.getByText('Undoing all faults').first().waitFor();
  await expect.poll(story, { timeout: 60_000 }).toMatch(/The network was partitioned.*The partition ended/s);
  await expect.poll(() => faults.getByRole('button').count()).toBe(0);
  await heading(/^Earlier, .* All \d+ invariants hold now/);
  await expect
    .poll(() => countInvariants(page))
    .toSatisfy(({ all, stated, listed }) => all === stated && all === listed);
  const over = await page
    .getByRole('region', { name: 'Earlier violations, by fault' })
    .locator('code')
    .allTextContents();
  expect(over).toEqual(expect.arrayContaining(['election.one-leader', 'mutex.exclusion']));
  expect(await page.locator('.verdicts-view').textContent()).not.toContain('never violated');
  await photograph('undone');
  await showView(page, 'Elections');
  await heading(/^master is the leader \(term/);
  expect(errors).toEqual([]);
}
