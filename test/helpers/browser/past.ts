/** Reads what a page says about the past, so that two pages can be compared. */
import type { Page } from 'playwright-core';
import { showView } from './navigation.ts';

/** Each bar of the Elections view with its start, and for how many seconds the view shows two leaders. */
export async function readLeaders(page: Page) {
  await showView(page, 'Elections');
  await page.locator('.picture-leaders .ribbons').waitFor();
  return page.locator('.picture-leaders .ribbons').evaluate((figure) => ({
    bars: [...figure.querySelectorAll('.ribbon')].flatMap((row) =>
      [...row.querySelectorAll('rect.leads')].map(
        (bar) => `${row.querySelector('span').textContent} ${bar.textContent}`,
      ),
    ),
    // Each overlap is drawn on two bars, and the whole width of 100 is a minute.
    twoLeadersS: [...figure.querySelectorAll('rect.overlap')].reduce(
      (sum, rect) => sum + 0.3 * rect.getAttribute('width'),
      0,
    ),
  }));
}

/** The lines of "What happened" and the titles of the cards, without their ages. */
export async function readVerdicts(page: Page) {
  await showView(page, 'Verdicts');
  await page.locator('.incidents').waitFor();
  return page.locator('.verdicts-view').evaluate((view) => ({
    incidents: [...view.querySelectorAll('.incidents li:not(.present)')].map((line) => line.lastChild.textContent),
    cards: [...view.querySelectorAll('section > .violation > summary strong')].map((title) => title.textContent),
  }));
}
