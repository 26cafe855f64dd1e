/** Which keys go to a list, and which are shortcuts. */
import { expect, it } from 'vitest';
import { showView } from '../../helpers/browser/navigation.ts';
import { visit } from '../../helpers/browser/overview.ts';

it('has the shortcuts after a click on a list, and leaves the keys to a list that Tab has reached', async () => {
  const { page } = await visit();
  await showView(page, 'Elections');
  const speed = page.getByRole('combobox', { name: 'speed' });
  const usual = await speed.inputValue();
  const isPaused = () => page.getByRole('button', { name: 'Resume', exact: true }).isVisible();

  // The user opens the list, and chooses nothing.
  await speed.click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('ArrowLeft');
  expect(await speed.inputValue()).toBe(usual);
  await expect.poll(isPaused).toBe(true);

  await speed.click();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('Enter');
  await expect.poll(() => speed.inputValue()).not.toBe(usual);
  const chosen = await speed.inputValue();
  const wasPaused = await isPaused();
  await page.keyboard.press('Space');
  await expect.poll(isPaused).toBe(!wasPaused);
  await page.keyboard.press('ArrowLeft');
  expect(await speed.inputValue()).toBe(chosen);

  await page.getByRole('button', { name: 'Next event' }).focus();
  for (const key of ['Tab', 'ArrowDown', 'ArrowUp', 'ArrowRight']) await page.keyboard.press(key);
  await expect.poll(() => speed.inputValue()).toBe(usual);
  expect(await speed.evaluate((list) => list === document.activeElement)).toBe(true);
});
