/** What the main views show after the first three buttons that a student presses, and what they show of a bug. */
import { expect, it } from 'vitest';
import { mutants } from '../../../shared/algorithms/clocks/berkeley/mutants.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { heading, press, visit } from '../../helpers/browser/overview.ts';

const views = {
  Overview: '.overview .step-diagram, .overview .picture-convergence .curve',
  Clocks: '.picture-round',
  Elections: '.picture-counts',
  Lock: '.picture-entry',
  Verdicts: '.verdicts-view',
};

async function inEachView(page, check) {
  for (const [name, selector] of Object.entries(views).toReversed()) {
    await showView(page, name);
    await page.locator(selector).first().waitFor();
    await check(name);
  }
}

/** Runs in the page, so that it also sees a message that is shown for only a moment. */
function watchForAlarms() {
  globalThis.alarms_ = new Set();
  new MutationObserver(() => {
    const red = document.querySelectorAll('.part-status.bad, .summary-lines > .bad, .verdicts-view .bad');
    for (const { textContent } of red) alarms_.add(textContent);
    for (const text of document.querySelector('main').textContent.match(/wrong.{0,40}/gi) ?? []) alarms_.add(text);
  }).observe(document.body, { childList: true, subtree: true, characterData: true, attributeFilter: ['class'] });
}

function findSmallPrint() {
  const all = [...document.querySelectorAll('main *')].filter((one) => one.checkVisibility());
  const wordsOf = ({ childNodes }) => [...childNodes].flatMap(({ textContent }) => textContent.match(/\S+/g) ?? []);
  const hasText = ({ childNodes }) => [...childNodes].some((one) => one.nodeType === 3 && one.data.trim() !== '');
  return [
    ...all.filter((one) => one.matches('p, h2') && wordsOf(one).length > 25),
    ...all.filter((one) => hasText(one) && Number.parseFloat(getComputedStyle(one).fontSize) < 12),
  ].map(({ textContent }) => textContent);
}

it('shows no alarm and no small print after Scramble, Kill the leader and Restart', async () => {
  const { page, lab } = await visit();
  await page.evaluate(watchForAlarms);
  const readViews = () =>
    inEachView(page, async (name) => {
      if (name !== 'Verdicts') expect(await page.evaluate(findSmallPrint), name).toEqual([]);
    });

  await press(page, 'Scramble the clocks');
  await heading(page, /^The clocks are .* apart$/);
  await showView(page, 'Clocks');
  await page.locator('.part-status.warn', { hasText: /is still \d+.ms from .* will take another/ }).waitFor();
  await readViews();
  await press(page, 'Kill the leader');
  await showView(page, 'Elections');
  await heading(page, /sols won/);
  await readViews();
  await press(page, 'Restart master');
  await showView(page, 'Elections');
  await heading(page, /master won/);
  const xOf = (hasText) => page.locator('.step-diagram text', { hasText }).getAttribute('x').then(Number);
  await expect.poll(async () => Math.abs((await xOf('master wins')) - (await xOf('COORDINATOR')))).toBeLessThan(200);
  await readViews();
  lab.fastForward(10);
  await showView(page, 'Verdicts');
  await page.locator('summary', { hasText: /\d clocks jumped.* ago/ }).waitFor();
  expect(await page.evaluate('[...alarms_]')).toEqual([]);
});

it.each([10, 20])('has no small print in a ring election of %i members', async (members) => {
  const timeline = [{ at: 5e6, verb: 'kill', node: `p${members}` }];
  const { page } = await visit({ members, election: { algorithm: 'ring' }, mutex: undefined, timeline });
  await page.locator('.step-diagram text', { hasText: `p${members - 1} wins` }).waitFor();
  expect(await page.evaluate(findSmallPrint)).toEqual([]);
});

it('shows the bug of a mutant in red in every main view', async () => {
  const { plant } = mutants.find(({ name }) => name === 'berkeley/never-corrects');
  const { page } = await visit({ tuning: { berkeley: { plant } } }, 20);
  await inEachView(page, async (name) => {
    const icon = page.locator('main .bad', { hasText: /a bug/i }).locator('.icon').first();
    expect(await icon.evaluate((one) => getComputedStyle(one).color), name).toBe('rgb(200, 30, 40)');
  });
});
