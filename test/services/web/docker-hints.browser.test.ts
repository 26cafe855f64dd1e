/** The texts that only a cluster in Docker shows. None may cover another text, or squeeze a title. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { seconds } from '../../../shared/core/time.ts';
import { startChromium } from '../../helpers/browser/chromium.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { findTextFaults } from '../../helpers/browser/text-faults.ts';

const sizes = [
  { width: 1024, height: 768 },
  { width: 1366, height: 657 },
];
const firstPictures = { Overview: 'leader', Elections: 'leaders', Lock: 'queue' };

let browser: Browser;
beforeAll(async () => {
  browser = await startChromium();
});
afterAll(() => browser?.close());

const countTitleLines = (page: Page, picture: string): Promise<number> =>
  page
    .locator(`#picture-${picture}`)
    .evaluate((title) => Math.round(title.clientHeight / Number.parseFloat(getComputedStyle(title).lineHeight)));

it.each([
  { members: 5, dead: ['master'] },
  { members: 10, dead: ['sols', 'p9', 'p10', 'laptop', 'ledger'] },
])('one command restarts $dead, and every text stays readable', async ({ members, dead }) => {
  const timeline = dead.map((node) => ({ at: seconds(5), verb: 'kill', node }));
  const lab = await startSimulated({ members, timeline }, 10, { isInDocker: true });
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  try {
    lab.freeze();
    await page.goto(lab.url);
    for (const [view, picture] of Object.entries(firstPictures)) {
      await showView(page, view);
      await page.locator(`.picture-${picture}`).waitFor();
      const command = page.locator('main code', { hasText: 'docker compose' });
      await command.waitFor();
      for (const size of sizes) {
        await page.setViewportSize(size);
        const place = `${view} at ${size.width}`;
        expect.soft(await findTextFaults(page), place).toEqual([]);
        expect.soft(await countTitleLines(page, picture), place).toBeLessThanOrEqual(2);
      }
      expect.soft(await command.textContent(), view).toBe(`docker compose restart ${dead.join(' ')}`);
    }
  } finally {
    await page.close();
    await lab.stop();
  }
});
