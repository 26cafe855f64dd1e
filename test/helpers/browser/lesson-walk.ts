/** Walks through a lesson in the web UI, as a lecturer with a presentation remote would. */
import type { Page } from 'playwright-core';

export interface ShownStep {
  /** Counted from one. */
  readonly number: number;
  readonly text: string;
}

/** Calls `visit` at each step, when its events have happened. It presses Page Down, and Esc at the end. */
export async function walkLesson(page: Page, visit: (step: ShownStep) => Promise<void>): Promise<void> {
  const panel = page.locator('.lesson');
  for (let number = 1, label = ''; label !== 'Done'; number += 1) {
    await panel.locator('h2 .soft', { hasText: new RegExp(`^${number} of`) }).waitFor();
    label = (await panel.locator('.onwards', { hasText: /^(Next|Skip the question|Done)$/ }).textContent()) ?? '';
    await visit({ number, text: (await panel.locator('.said').textContent()) ?? '' });
    await page.keyboard.press(label === 'Done' ? 'Escape' : 'PageDown');
  }
  await panel.waitFor({ state: 'detached' });
}
