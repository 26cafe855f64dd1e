/** The lesson player, on the page of a live cluster and on that of a simulation. lessons.long.browser.test.ts opens every step of every lesson. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';

let lab;
let browser;
let page;
let errors = [];
const earlierErrors = [];
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 5), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const said = (text) => page.locator('.lesson .said', { hasText: text }).waitFor();
const button = (name) => page.getByRole('button', { name, exact: true });
const verdict = () => page.locator('.lesson .verdict');
const goTo = (fragment) => page.evaluate(`location.hash = '${fragment}'`);

async function openInNewPage(url) {
  earlierErrors.push(...errors);
  await page?.close();
  ({ page, errors } = await openPage(browser, { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' }));
  page.setDefaultTimeout(60_000);
  await page.goto(url);
}

it('opens the URL of a story for a viewer without the token on a simulated cluster, and then returns', async () => {
  await openInNewPage(`${lab.url.replace(/#.*/, '')}#view=room&story=worst`);
  await button('13 to 24').click();
  await said('Rule 2.');
  await expect.poll(() => page.url()).toContain('lesson=worst');
  expect(await page.locator('.lesson h2').textContent()).toContain('simulated');
  await button('Close').click();
  await page.locator('.line.live', { hasText: 'live' }).waitFor();
});

it('says if a lesson is unknown', async () => {
  await openInNewPage(`${lab.url}&lesson=cellar`);
  await said('There is no lesson named “cellar”');
});

it('leaves an operator’s cluster alone and returns to it, and shows the answer only after the prediction', async () => {
  await openInNewPage(lab.url);
  await page.locator('.line.live').waitFor();
  await button('Elections').click();
  await page.keyboard.press('q');
  await page.getByRole('link', { name: 'Split brain' }).waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  await page.getByRole('link', { name: 'Split brain' }).click();
  await said('Rule 1.');
  await page.keyboard.press('PageDown');
  await said('How many leaders');
  await button('one').click();
  await said('No message crosses the partition');
  expect(await verdict().count()).toBe(0);
  await page.keyboard.press('ArrowRight');
  await said(/tapmi.*wins/);
  expect((await page.locator('.lesson .step-diagram').boundingBox()).height).toBeGreaterThan(250);
  expect(await verdict().textContent()).toContain('Answer: two. You predicted: one.');
  await expect.poll(() => page.url()).toContain('lesson=split');
  await page.reload();
  await said(/tapmi.*wins/);
  expect(await verdict().textContent()).toContain('You predicted: one.');
  expect(lab.monitor.snapshot.state.faults).toEqual([]);
  await page.keyboard.press('ArrowLeft');
  await said('No message crosses the partition');
  // The keys belong to a dialog in front of the lesson.
  for (const key of ['?', 'ArrowRight', 'Escape', 'PageUp']) await page.keyboard.press(key);
  await said('How many leaders');
  await page.keyboard.press('Escape');
  await page.locator('.line.live', { hasText: 'live' }).waitFor();
  expect(await button('Elections').getAttribute('aria-current')).toBe('page');
  // The page still has its token.
  await button('Clocks').click();
  await page.getByRole('switch', { name: 'Operate' }).waitFor();
});

it('keeps the algorithm of a run in the URL of a story, moves the focus, and ends with the assignment', async () => {
  const run = await encodeSharedRun({
    scenario: { nodes: 3, spanS: 2 },
    instead: { election: 'chang-roberts' },
    edits: [],
  });
  await openInNewPage(`${lab.url.replace(/#.*/, '')}#run=${run}&view=room&story=worst`);
  await said('the worst case for Chang and Roberts');
  await button('13 to 24').focus();
  await page.keyboard.press('Enter');
  await said('Rule 2.');
  await expect.poll(() => page.evaluate('document.activeElement.textContent')).toBe('Next');
  await page.keyboard.press('Enter');
  await said('count too');
  await page.keyboard.press('Enter');
  await said('This run took 14.');
  expect(await verdict().textContent()).toContain('You were right');
  await page.keyboard.press('Enter');
  await said('npx lockstep new election');
  expect(await page.locator('.lesson .said a').getAttribute('href')).toBe('#view=code&assignment=election');
  const [sheet] = await Promise.all([page.waitForEvent('download'), button('Save the sheet').click()]);
  expect(readFileSync(await sheet.path(), 'utf8')).toContain('Answer: <strong>13 to 24</strong>');
});

it('ends if another run is opened', async () => {
  await goTo(`run=${await encodeSharedRun({ scenario: { nodes: 2, spanS: 2 }, edits: [] })}`);
  await page.locator('.lesson').waitFor({ state: 'detached' });
});

it('shows nothing but the lesson, and returns to the earlier run if a view is chosen', async () => {
  const nodes = page.getByRole('list', { name: 'Members' }).getByRole('listitem');
  await button('Overview').click();
  await expect.poll(() => nodes.count()).toBe(2);
  await goTo('lesson=ring');
  await said('Rule 1.');
  expect(await page.locator('main > *').count()).toBe(1);
  expect(await page.locator('main button').allTextContents()).toEqual(['Back', 'Next', 'Close']);
  await button('Overview').click();
  await expect.poll(() => nodes.count()).toBe(2);
});

it('logs no errors', () => expect([...earlierErrors, ...errors].join('\n')).toBe(''));
