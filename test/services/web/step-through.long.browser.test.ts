/** Step through, Lecture and the end of a simulation, at the size of a laptop's window. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { startLab } from '../../helpers/browser/lab.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { storeAfter } from '../../helpers/browser/simulated-store.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';
import { findTextFaults } from '../../helpers/browser/text-faults.ts';

let site: Site;
let browser: Browser;
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

async function open(url: string): Promise<Page> {
  const { page, errors } = await openPage(browser, { viewport: { width: 1366, height: 657 } });
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  page.setDefaultTimeout(60_000);
  await page.goto(url);
  return page;
}

async function openRun(view: string, atS: number, scenario: object, edits: string[], instead = {}): Promise<Page> {
  const run = await encodeSharedRun({ scenario: { nodes: 5, thinkMs: 2_000, spanS: 12, ...scenario }, instead, edits });
  return open(`${site.url}#run=${run}&view=${view}&at=${atS * 1e6}`);
}

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

it('keeps its story for a viewer without the token, while the cluster holds another election', async () => {
  const lab = await startSimulated({ timeline: [{ at: 5e6, verb: 'kill', node: 'master' }] }, 9);
  onTestFinished(() => lab.stop());
  const page = await open(lab.url.replace(/#.*/, '#view=elections'));
  await page.getByRole('heading', { name: /^Last election: sols won/ }).waitFor();
  await button(page, 'Step through').focus();
  await page.keyboard.press('Enter');
  const story = page.getByRole('dialog', { name: 'Step through' });
  await story.getByText('master goes down.').waitFor();
  for (const key of ['PageUp', 'ArrowRight', 'PageDown', 'Enter', 'ArrowLeft']) await page.keyboard.press(key);
  await story.getByText(/^3 of \d+$/).waitFor();
  const shown = await story.textContent();
  expect(await seriousViolationsOn(page)).toEqual([]);

  await lab.router.execute({ id: 'second', verb: 'kill', args: ['sols'] });
  await page.locator('.picture-election h2', { hasText: 'tapmi won' }).waitFor({ state: 'attached' });
  expect(await story.textContent()).toBe(shown);
  await page.keyboard.press('Escape');
  await story.waitFor({ state: 'detached' });
  // The dialog's close event, which moves the focus, comes after it is hidden.
  await expect.poll(() => page.evaluate('document.activeElement.textContent')).toBe('Step through');
  await page.locator('.line.live').waitFor();
});

async function expectRoomInEveryStep(page: Page): Promise<void> {
  await button(page, 'Step through').click();
  const total = Number(/of (\d+)$/.exec(await page.locator('.story h2').textContent())[1]);
  const sizes = [
    [{ width: 1366, height: 657 }, 'ArrowRight', 1],
    [{ width: 1920, height: 950 }, 'ArrowLeft', -1],
  ] as const;
  for (const [size, key, direction] of sizes) {
    await page.setViewportSize(size);
    for (let step = direction > 0 ? 1 : total; step >= 1 && step <= total; step += direction) {
      await page.getByText(`${step} of ${total}`, { exact: true }).waitFor();
      expect(await findTextFaults(page), `step ${step}`).toEqual([]);
      await page.keyboard.press(key);
    }
  }
  expect(await seriousViolationsOn(page)).toEqual([]);
}

it.each([
  ['central-lease', 10],
  ['token-ring', 5],
  ['ricart-agrawala', 10],
  ['raymond', 5],
])('keeps the entries of all members under %s, and has room for %i', async (mutex, nodes) => {
  const page = await openRun('lock', 5, { nodes, spanS: 20 }, [], { mutex });
  await page.locator('.transport', { hasText: '05.000' }).waitFor();
  await button(page, 'All nodes request the lock').click();
  await page.getByRole('heading', { name: /^\d+ nodes competed for the lock/ }).waitFor();
  await page.locator('.transport', { hasText: /00:00:(1\d|20)/ }).waitFor();
  await expectRoomInEveryStep(page);
  await page.keyboard.press('Escape');
  await button(page, 'Back to the present').click();
  await page.getByRole('heading', { name: /^\d+ nodes competed for the lock/ }).waitFor({ state: 'detached' });
});

it('keeps the crash of the holder with its recovery, until the holder is restarted', async () => {
  // A simulated member cannot be told to stay inside, so kmc holds the lock for longer than the test takes.
  const workload = { think: 1e12, shortest: 300e6, longest: 300e6 };
  const timeline = ['kmc', 'mit'].map((node, i) => ({ at: 7e6 + i * 100_000, verb: 'enter', node }));
  const lab = await startSimulated({ mutex: { workload }, timeline }, 8);
  onTestFinished(() => lab.stop());
  const page = await open(`${lab.url}&view=lock`);
  await button(page, 'Kill the holder').click();
  const kept = page.getByRole('heading', { name: /^Before and after/ });
  await kept.waitFor();
  await page.getByText('got the lock next').waitFor();
  const headings = await page.locator('.pictures h2').allTextContents();
  const holder = headings[0].split(' ')[1];
  expect(headings).toEqual([
    expect.stringContaining(`When ${holder} crashed`),
    expect.stringContaining(`${holder}’s crash`),
    expect.stringMatching(`^${holder}.* crashed while holding the lock`),
  ]);
  lab.fastForward(40);
  await page.locator('.picture-crash hgroup', { hasText: /[4-9]\d.s ago|min/ }).waitFor();
  expect(await page.locator('.pictures h2').allTextContents()).toEqual(headings);
  await expectRoomInEveryStep(page);
  await page.keyboard.press('Escape');
  await button(page, `Restart ${holder}`).click();
  await kept.waitFor({ state: 'detached' });
});

it.each([
  ['clocks', '.picture-clocks .drawing', '.name text', 'Scramble the clocks'],
  ['elections', '.picture-election .drawing', '.names text', 'Restart master'],
  ['lock', '.picture-entry .drawing', '.names text', 'Kill the holder'],
])('Lecture enlarges the main picture of %s and its labels, and keeps the buttons', async (view, main, label, name) => {
  const page = await openRun(view, 9.5, {}, ['5s kill master']);
  await page.getByRole('switch', { name: 'Operate' }).setChecked(false);
  await page.getByText('master is down').waitFor();
  const labelHeight = async () => (await page.locator(main).locator(label).first().boundingBox()).height;
  const normal = { ...(await page.locator(main).boundingBox()), label: await labelHeight() };
  await button(page, 'Lecture').click();
  await expect.poll(labelHeight).toBeGreaterThan(1.15 * normal.label);
  const { width, height } = await page.locator(main).boundingBox();
  expect(width * height).toBeGreaterThan(1.2 * normal.width * normal.height);
  for (const control of [button(page, name), button(page, 'Step through'), page.getByLabel(/ algorithm$/)])
    expect((await control.boundingBox()).y).toBeLessThan(600);
});

it('says in every view that a simulation has ended, and goes on for another minute', async () => {
  const page = await openRun('home', 4, { spanS: 4 }, []);
  const note = page.getByText('The simulated run has ended');
  for (const view of ['Clocks', 'Elections', 'Lock', 'Verdicts']) {
    await showView(page, view);
    await note.waitFor();
  }
  await showView(page, 'Clocks');
  await button(page, 'Simulate one more minute').click();
  await note.waitFor({ state: 'detached' });
  await page.getByLabel('Clock algorithm', { exact: true }).selectOption('cristian');
  await expect.poll(() => page.getByLabel('Clock algorithm', { exact: true }).inputValue()).toBe('cristian');
  await expect.poll(() => page.url()).toContain('run=5.');
});

async function readStory(page: Page): Promise<string[]> {
  await button(page, 'Step through').click();
  const texts = [];
  for (let label = ''; label !== 'Done'; ) {
    await page.getByText(new RegExp(`^${texts.length + 1} of \\d+$`)).waitFor();
    texts.push(await page.locator('.story .said').textContent());
    label = await page.locator('.story .onwards').textContent();
    await page.keyboard.press('Enter');
  }
  return texts;
}

it('steps through each view of a recording', async () => {
  const scenario = { nodes: 5, thinkMs: 2_000, spanS: 9 };
  const { history } = storeAfter(8.5, ['2s scramble', '6s kill master'], { scenario }).cluster;
  const text = history.map((event) => JSON.stringify(event)).join('\n');
  const page = await openRun('lab', 1, {}, []);
  await page
    .locator('input[type="file"]')
    .setInputFiles({ name: 'run.jsonl', mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.getByRole('heading', { name: /^run\.jsonl/ }).waitFor();
  await showView(page, 'Elections');
  await page.getByRole('heading', { name: /^Last election: sols won/ }).waitFor();
  expect((await readStory(page))[0]).toBe('master goes down.');
  await showView(page, 'Clocks');
  expect((await readStory(page))[0]).toContain('POLL');
  await showView(page, 'Lock');
  expect((await readStory(page)).join()).toContain('enters the critical section');
});

it('steps through the messages and the adjustment of a user’s clock program', async () => {
  const lab = await startLab(
    '--nodes',
    '3',
    '--clock',
    'program',
    '--program',
    'node test/programs/solutions/berkeley.mjs',
  );
  onTestFinished(() => lab.stop());
  const page = await open(`${lab.url}&view=clocks`);
  const story = async () => (await readStory(page)).join(' ');
  await expect.poll(story, { timeout: 60_000 }).toMatch(/sends poll .* report .* adjusts its clock by/i);
});
