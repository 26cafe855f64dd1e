/** The slider that jumps to any time of a simulated run. replay-web.long.browser.test.ts has a recording. */
import type { Page } from 'playwright-core';
import { expect, it, onTestFinished } from 'vitest';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { open, shortLab } from '../../helpers/browser/site-pages.ts';

const sliderOf = (page: Page) => page.getByRole('slider', { name: 'Time in the run' });
const timeIs = (page: Page, time: RegExp) => page.locator('.instant time', { hasText: time }).waitFor();
const offers = (page: Page, name: string) => page.locator('.transport .play', { hasText: name }).waitFor();

/** The run lasts 30 s, and is paused at 1 s. */
async function openRun(width = 1280, height = 720): Promise<Page> {
  const page = await open(`${shortLab}&at=1000000`, { viewport: { width, height } });
  onTestFinished(() => page.close());
  await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
  return page;
}

it.each([
  [1280, 720],
  [1024, 768],
  [390, 720],
])('jumps forwards and backwards with the mouse, and stays in its place at %d x %d', async (width, height) => {
  const page = await openRun(width, height);
  const slider = sliderOf(page);
  const box = await slider.boundingBox();
  expect(box.width).toBeGreaterThan(200);
  expect(box.x + box.width).toBeLessThan(width);
  expect(box.y + box.height).toBeLessThan(height);
  const clickAt = (fraction: number) => slider.click({ position: { x: fraction * box.width, y: box.height / 2 } });
  await clickAt(0.75);
  await timeIs(page, /^00:00:2[23]/);
  await clickAt(0.25);
  await timeIs(page, /^00:00:0[67]/);
  await page.locator('.to-live').waitFor({ state: 'attached' });
  expect(await slider.boundingBox()).toEqual(box);
});

it('pauses while it is held, plays on afterwards, and leaves the other shortcuts on', async () => {
  const page = await openRun();
  await sliderOf(page).click();
  await page.keyboard.press('k');
  await page.getByRole('region', { name: 'Your changes' }).getByText(/kill/).waitFor();
  await page.keyboard.press('Space');
  await offers(page, 'Pause');
  await sliderOf(page).hover({ position: { x: 1, y: 12 } });
  await page.mouse.down();
  await timeIs(page, /^00:00:00\.000/);
  await page.mouse.move(0, 0);
  await page.mouse.up();
  await offers(page, 'Pause');
});

it('moves with the keys, which also step into the part of the run that has not been shown', async () => {
  const page = await openRun();
  await page.keyboard.press('Shift+ArrowRight');
  await timeIs(page, /^00:00:01\.[1-9]/);
  const before = await sliderOf(page).inputValue();
  await page.getByRole('button', { name: 'Next event' }).click();
  await expect.poll(async () => Number(await sliderOf(page).inputValue())).toBeGreaterThan(Number(before));

  await sliderOf(page).press('End');
  await page.getByText('The simulated run has ended.').waitFor();
  await page.keyboard.press('PageDown');
  await page.keyboard.press('ArrowLeft');
  await timeIs(page, /^00:00:26\.700/);
  expect(await sliderOf(page).getAttribute('aria-valuetext')).toBe('00:00:26 of 00:00:30');
  expect(await seriousViolationsOn(page)).toEqual([]);
});
