/** The sizes of the pictures in Lecture, and of the text in Step through, on a projector and on two other screens. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { clusterOf } from '../../../services/launcher/cluster.ts';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { startSimulated } from '../../helpers/browser/simulated.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';

const projector = { width: 1024, height: 768 };
const laptop = { width: 1366, height: 657 };
const windows = [projector, laptop, { width: 1920, height: 1080 }];
/** The panels that each view must keep in Lecture. */
const mainPictures = {
  Overview: ['clocks', 'leader', 'election'],
  Clocks: ['clocks'],
  Elections: ['election'],
  Lock: ['entry'],
};
const leaders = { 3: 'tapmi', 5: 'master', 10: 'barbara' };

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
  const { page, errors } = await openPage(browser, { viewport: projector });
  onTestFinished(async () => {
    await page.close();
    expect(errors).toEqual([]);
  });
  page.setDefaultTimeout(60_000);
  await page.goto(url);
  await page.getByRole('heading', { name: /^Last election: \w+ won/ }).waitFor();
  return page;
}

/** The run has ended, so its note and the toolbar take space from the pictures. */
async function openSimulated(nodes: number, instead = {}, more: readonly string[] = []): Promise<Page> {
  const edits = ['2s scramble', `5s kill ${leaders[nodes]}`, ...more];
  const run = await encodeSharedRun({ scenario: { nodes, thinkMs: 2_000, spanS: 12 }, instead, edits });
  return open(`${site.url}#run=${run}&view=home&at=12000000`);
}

async function openAfterHolderCrashed(): Promise<Page> {
  const page = await openSimulated(5, { mutex: 'central' }, ['8s enter kmc', '8s enter mit', '8.05s kill kmc']);
  await showView(page, 'Lock');
  await page.getByRole('heading', { name: /still granted to kmc/ }).waitFor();
  expect(await page.locator('.queue .inside').textContent()).toContain('kmc');
  return page;
}

async function startLive(members: number) {
  const leader = clusterOf(members).findLast(({ role }) => role === 'member');
  const lab = await startSimulated({ members, timeline: [{ at: 5e6, verb: 'kill', node: leader.name }] }, 12);
  onTestFinished(() => lab.stop());
  Object.assign(lab.hello, { grafana: 'http://127.0.0.1:3000' });
  return lab;
}

async function openLive(members: number): Promise<Page> {
  const lab = await startLive(members);
  const page = await open(lab.url);
  // A new sentence could change the layout between two measurements.
  await showView(page, 'Lock');
  await page.locator('.picture-entry .drawing').waitFor();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  return page;
}

async function measure(page: Page, names: readonly string[], isLecture: boolean) {
  const lecture = page.getByRole('button', { name: 'Lecture', exact: true });
  if ((await lecture.getAttribute('aria-pressed')) !== `${isLecture}`) await lecture.click();
  await page.locator(isLecture ? '.room.lecture' : '.room:not(.lecture)').waitFor();
  return Promise.all(names.map((name) => page.locator(`.picture-${name} .drawing`).boundingBox()));
}

it.each([
  ['3 live members', () => openLive(3)],
  ['5 live members', () => openLive(5)],
  ['10 live members', () => openLive(10)],
  ['3 simulated members', () => openSimulated(3)],
  ['5 simulated members', () => openSimulated(5)],
  ['10 simulated members', () => openSimulated(10)],
  ['three members down', () => openSimulated(5, {}, ['6s kill sols', '7s kill tapmi'])],
  ['a ring and a stuck lock', () => openSimulated(10, { election: 'ring', mutex: 'ricart-agrawala' })],
  ['a crashed holder', openAfterHolderCrashed],
])('Lecture shrinks no picture of %s, and keeps it in the window', async (_, openCluster) => {
  const page = await openCluster();
  for (const [view, names] of Object.entries(mainPictures)) {
    await showView(page, view);
    for (const size of windows) {
      await page.setViewportSize(size);
      const normal = await measure(page, names, false);
      for (const [i, { y, width, height }] of (await measure(page, names, true)).entries()) {
        const where = `${names[i]} in ${view} at ${size.width}`;
        expect.soft(width, where).toBeGreaterThanOrEqual(normal[i].width);
        expect.soft(height, where).toBeGreaterThanOrEqual(normal[i].height);
        expect.soft(y + height, where).toBeLessThanOrEqual(size.height);
        if (size === projector && view !== 'Overview') expect.soft(height, where).toBeGreaterThanOrEqual(768 / 2);
      }
    }
  }
});

it.each(['Clocks', 'Elections', 'Lock'])('Step through of %s fills the window with large text', async (view) => {
  const page = await openSimulated(5);
  await showView(page, view);
  await page.getByRole('button', { name: 'Step through' }).click();
  const screen = page.locator('.story .lesson');
  const total = Number(/of (\d+)$/.exec(await screen.locator('h2').textContent())[1]);
  for (let step = 1; step <= total; step += 1) {
    await screen.getByText(`${step} of ${total}`, { exact: true }).waitFor();
    for (const size of windows) {
      await page.setViewportSize(size);
      expect(await screen.boundingBox(), `step ${step}`).toEqual({ x: 0, y: 0, ...size });
      // The test of all texts measures those inside the picture.
      const fontSizes = await screen
        .locator(':not(.lesson-picture *)')
        .evaluateAll((all) => all.map((one) => Number.parseFloat(getComputedStyle(one).fontSize)));
      expect(Math.min(...fontSizes), `step ${step} at ${size.width}`).toBeGreaterThanOrEqual(20);
    }
    await page.keyboard.press('PageDown');
  }
});

it('says why the buttons are off in each view that has some, and leaves the Overview room for a warning', async () => {
  const lab = await startLive(5);
  const page = await open(lab.url.replace(/#.*/, ''));
  await page.setViewportSize(laptop);
  // A simulated node is never late, so the test adds the line of the warning itself.
  await page.locator('.caveats').evaluate((caveats) => {
    caveats.insertAdjacentHTML('afterbegin', '<p class="caveat">This computer is too busy.</p>');
  });
  expect(await page.evaluate('document.documentElement.scrollHeight')).toBe(laptop.height);
  for (const [view, [picture]] of Object.entries(mainPictures)) {
    await showView(page, view);
    await page.locator(`.picture-${picture}`).waitFor();
    await page.getByText(/this page has no token/).waitFor();
  }
});

it.each([
  ['a projector', projector, true],
  ['a laptop', laptop, false],
  ['a phone', { width: 390, height: 720 }, false],
])('a notice covers and moves no control on %s', async (_, size, isLecture) => {
  const page = await openSimulated(5);
  await measure(page, [], isLecture);
  await page.setViewportSize(size);
  /** The place of each control, and whether a click on its middle reaches it. */
  const listControls = () =>
    page.locator(':is(button, select, a):visible:not(.toasts *)').evaluateAll((all) =>
      all.map((control) => {
        const { x, y, width, height } = control.getBoundingClientRect();
        const isReached = control.contains(document.elementFromPoint(x + width / 2, y + height / 2));
        return { text: control.textContent, x, y, isReached };
      }),
    );
  for (const view of [...Object.keys(mainPictures), 'Cluster', 'Scenarios']) {
    await showView(page, view);
    await page.locator('main :is(.drawing, .node)').first().waitFor();
    // A picture is drawn again when its size is known.
    await page.evaluate('new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)))');
    const before = await listControls();
    // The run has ended, so the command is refused and changes nothing else.
    await page.keyboard.press('e');
    const dismiss = page.getByRole('button', { name: 'Dismiss' });
    await dismiss.waitFor();
    expect(await listControls(), view).toEqual(before);
    await dismiss.click();
  }
});

it('an Overview that is higher than the window scrolls its last line above the notices', async () => {
  const page = await openSimulated(10);
  await page.setViewportSize({ width: 1366, height: 500 });
  await page.evaluate('scrollTo(0, document.documentElement.scrollHeight)');
  const button = await page.getByRole('button', { name: 'Save a report' }).boundingBox();
  expect(button.y + button.height).toBeLessThanOrEqual((await page.locator('.toasts').boundingBox()).y + 1);
});

it('offers neither Lecture nor Operate in Verdicts and History', async () => {
  const page = await openSimulated(3);
  await page.getByRole('button', { name: 'Lecture', exact: true }).click();
  for (const view of ['Verdicts', 'History']) {
    await showView(page, view);
    await page.locator(`.room.view-${view.toLowerCase()}:not(.lecture)`).waitFor();
    expect(await page.locator('.controls button').allTextContents()).toEqual(['Help']);
  }
});
