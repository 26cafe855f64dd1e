/** The lesson player, on a live cluster and in a browser tab. lessons.long.test.ts opens every step of every lesson. */
import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';

let lab;
let browser;
let page;
let errors;
beforeAll(async () => {
  [lab, browser] = await Promise.all([startSimulated({}, 5), startChromium()]);
  ({ page, errors } = await openPage(browser, { viewport: { width: 1280, height: 720 }, reducedMotion: 'reduce' }));
  page.setDefaultTimeout(60_000);
});
afterAll(async () => {
  await browser?.close();
  await lab?.stop();
});

const said = (text) => page.locator('.lesson .said', { hasText: text }).waitFor();
const button = (name) => page.getByRole('button', { name, exact: true });
const verdict = () => page.locator('.lesson .verdict');
const goTo = (fragment) => page.evaluate(`location.hash = '${fragment}'`);

/** Leaving the page before a command has its answer would abort the request, which counts as an error. */
function answersTo(commands) {
  let answers = 0;
  return page.waitForEvent('requestfinished', (request) => request.method() === 'POST' && ++answers === commands);
}

it('opens the URL of a story for a viewer without the token on a simulated cluster, and then returns', async () => {
  await page.goto(`${lab.url.replace(/#.*/, '')}#view=room&story=worst`);
  await button('13 to 24').click();
  await said('Rule 2.');
  await expect.poll(() => page.url()).toContain('lesson=worst');
  expect(await page.locator('.lesson h2').textContent()).toContain('simulated');
  await button('Close').click();
  await page.locator('.line.live', { hasText: 'live' }).waitFor();
});

it('says if a lesson is unknown, or needs another cluster', async () => {
  await page.goto('about:blank');
  await page.goto(`${lab.url}&lesson=cellar`);
  await said('There is no lesson named “cellar”');
  await goTo('lesson=bully');
  await said('This lesson needs ten nodes');
  expect(await page.locator('.lesson .said a').getAttribute('href')).toBe('?simulated#lesson=bully');
});

it('runs on the live cluster with the keys of a presentation remote, and shows the answer only after the prediction', async () => {
  await page.goto('about:blank');
  await page.goto(lab.url);
  await page.locator('.line.live').waitFor();
  await page.keyboard.press('q');
  await page.getByRole('link', { name: 'Split brain' }).waitFor();
  expect(await seriousViolationsOn(page)).toEqual([]);
  await page.getByRole('link', { name: 'Split brain' }).click();
  await said('Rule 1.');
  await page.keyboard.press('PageDown');
  await said('How many leaders');
  expect(lab.monitor.snapshot.state.faults).toEqual([]);
  const answered = answersTo(1);
  await button('one').click();
  // The lesson waits for the partition. Impatient presses skip nothing, and a reload loses nothing.
  await button('Waiting…').waitFor();
  await page.keyboard.press('PageDown');
  await expect.poll(() => page.url()).toContain('lesson=split');
  await answered;
  await page.reload();
  await said('No message crosses the partition');
  expect(await verdict().count()).toBe(0);
  await page.keyboard.press('PageDown');
  await said(/tapmi.*wins/);
  expect((await page.locator('.lesson .step-diagram').boundingBox()).height).toBeGreaterThan(250);
  expect(await verdict().textContent()).toContain('Answer: two. You predicted: one.');
  await page.reload();
  await said(/tapmi.*wins/);
  expect(lab.monitor.snapshot.state.faults).toHaveLength(1);
  await page.keyboard.press('PageUp');
  await said('No message crosses the partition');
  await button('Close').click();
  await page.locator('.line.live').waitFor();
});

it('offers to send a command again that did not get through', async () => {
  await goTo('lesson=crowd');
  await said('Rule 1.');
  await page.route('**/api/commands', (route) => route.fulfill({ json: { ok: false, error: 'not now' } }));
  const refused = answersTo(5);
  await button('Next').click();
  await button('Skip the question').click();
  await button('Try again').waitFor();
  await refused;
  await page.unrouteAll();
  const sent = answersTo(5);
  await page.keyboard.press('PageDown');
  expect((await sent).postDataJSON().verb).toBe('enter');
  await button('Close').click();
});

it('keeps the algorithm of a run in the URL of a story, moves the focus, and ends with the assignment', async () => {
  const run = await encodeSharedRun({
    scenario: { nodes: 3, spanS: 2 },
    instead: { election: 'chang-roberts' },
    edits: [],
  });
  await page.goto('about:blank');
  await page.goto(`${lab.url.replace(/#.*/, '')}#run=${run}&view=room&story=worst`);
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

it('logs no errors', () => expect(errors, errors.join('\n')).toEqual([]));
