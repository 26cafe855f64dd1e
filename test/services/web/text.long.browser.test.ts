/** Opens every view, step and lesson on every screen. No text may cover another text or a node, or be cut off. */
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, it, type TestContext } from 'vitest';
import type { Experiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { type View, views } from '../../../services/web/data/state/url-state.ts';
import { lessons } from '../../../services/web/lessons/index.ts';
import { openPage, startChromium } from '../../helpers/browser/chromium.ts';
import { type Site, serveSite } from '../../helpers/browser/site.ts';
import { type Demands, findTextFaults, recordCanvasTexts } from '../../helpers/browser/text-faults.ts';

const sizes = [
  { width: 1024, height: 768 },
  { width: 1366, height: 657 },
  { width: 1920, height: 1080 },
];
const names = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'ada', 'grace', 'edsger', 'leslie', 'barbara'];
const partViews: readonly View[] = ['clocks', 'elections', 'lock'];

let site: Site;
let browser: Browser;
beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

interface Tour {
  readonly page: Page;
  /** Calls `visit` at each size, and again in Lecture if the view has it. */
  onEachScreen(visit: () => Promise<void>): Promise<void>;
  measure(subject: string, demands?: Demands): Promise<void>;
}

/** Loads a page once, and fails at the end with all faults. Each names the first place in which it was seen. */
async function tour(fragment: string, { expect }: TestContext, walk: (tour: Tour) => Promise<void>): Promise<void> {
  const { page, errors } = await openPage(browser, { reducedMotion: 'reduce' });
  page.setDefaultTimeout(60_000);
  await recordCanvasTexts(page);
  await page.goto(`${site.url}#${fragment}`);
  const places = new Map<string, string>();
  let screen = '';
  await walk({
    page,
    async onEachScreen(visit) {
      const lecture = page.getByRole('button', { name: 'Lecture', exact: true });
      const modes = (await lecture.count()) === 0 ? [''] : ['', ', Lecture'];
      for (const mode of modes) {
        for (const size of sizes) {
          screen = `${size.width} x ${size.height}${mode}`;
          await page.setViewportSize(size);
          await visit();
        }
        if (modes.length > 1) await lecture.click();
      }
    },
    async measure(subject, demands) {
      for (const fault of await findTextFaults(page, demands))
        if (!places.has(fault)) places.set(fault, `${subject} at ${screen}`);
    },
  }).finally(() => page.close());
  expect([...errors, ...[...places].map(([fault, place]) => `${place}: ${fault}`)].join('\n')).toBe('');
}

/** Measures each step of a lesson or of Step through, from the first to the last. Returns their number. */
async function measureSteps({ page, measure }: Tour, subject: string, demands?: Demands): Promise<number> {
  for (let step = 1; ; step += 1) {
    const label = await page.waitForFunction((number) => {
      const isShown = document.querySelector('.lesson h2 .soft')?.textContent.startsWith(`${number} of`);
      const onwards = document.querySelector('.lesson .onwards:not([aria-disabled=true])');
      return isShown && onwards?.textContent;
    }, step);
    await measure(`${subject}, step ${step}`, demands);
    if ((await label.jsonValue()) === 'Done') return step;
    await page.keyboard.press('PageDown');
  }
}

async function measureStory(one: Tour, subject: string): Promise<void> {
  await one.page.locator('.step-through').first().click();
  await measureSteps(one, subject, { minFontPx: 20 });
  await one.page.keyboard.press('Escape');
  await one.page.locator('.story').waitFor({ state: 'detached' });
}

async function show(page: Page, view: View): Promise<void> {
  await page.evaluate((name) => {
    location.hash = location.hash.replace(/view=\w+/, `view=${name}`);
  }, view);
  await page.locator(`.view-${view} :is(.panel, .stage, h2)`).first().waitFor();
  await page.getByText('Loading…').first().waitFor({ state: 'detached' });
}

interface Run {
  readonly name: string;
  readonly experiment: Experiment;
  readonly shownViews: readonly View[];
}

/** Together, the runs of one cluster have every kind of picture. */
function runsOf(nodes: number): readonly Run[] {
  const members = names.slice(0, nodes);
  const down = members.slice(nodes === 3 ? -1 : -2);
  const kills = down.map((name) => `5s kill ${name}`);
  const crowd = members.slice(0, 3).flatMap((name) => (down.includes(name) ? [] : `9s enter ${name}`));
  const half = Math.floor(nodes / 2);
  const partition = [`5s partition ${members.slice(0, half)}/${members.slice(half)}`, '7s kill kmc'];
  const runs = [
    [{ election: 'bully', mutex: 'central' }, ['2s scramble', ...kills, ...crowd], views],
    [{ election: 'ring', clock: 'cristian', mutex: 'token-ring' }, kills, ['home', ...partViews]],
    [{ election: 'chang-roberts', mutex: 'ricart-agrawala' }, [...kills, ...crowd], ['elections', 'lock']],
    [{ election: 'bully', mutex: 'raymond' }, partition, ['home', 'room', 'elections', 'lock']],
  ] as const;
  return runs.map(([instead, edits, shownViews]) => ({
    name: `${nodes} members, ${Object.values(instead).join(', ')}`,
    experiment: { scenario: { nodes, thinkMs: 2_000, spanS: 13 }, instead, edits },
    shownViews,
  }));
}

const runs: readonly Run[] = [
  ...[10, 5, 3].flatMap(runsOf),
  { name: 'falsetickers', experiment: { scenario: 'falsetickers', spanS: 13, edits: [] }, shownViews: ['clocks'] },
];

/** A story can have over a hundred steps, and several pages share the computer. */
const limit = { timeout: 600_000 };

it.concurrent.for(runs)(
  'the views and steps of $name are readable',
  limit,
  async ({ experiment, shownViews }, context) => {
    await tour(`run=${await encodeSharedRun(experiment)}&view=clocks&at=12000000`, context, async (one) => {
      await one.page.locator('.step-through').waitFor();
      for (const view of shownViews) {
        await show(one.page, view);
        if (view === 'history') await one.page.locator('.headline', { hasText: / won / }).first().click();
        await one.onEachScreen(async () => {
          await one.measure(view);
          if (partViews.includes(view)) await measureStory(one, view);
        });
      }
    });
  },
);

it.concurrent.for(lessons.map(({ name }) => name))('the lesson %s is readable', (name, context) =>
  tour(`lesson=${name}`, context, (one) =>
    one.onEachScreen(async () => {
      const steps = await measureSteps(one, 'lesson');
      for (let step = steps; step > 1; step -= 1) await one.page.keyboard.press('PageUp');
    }),
  ),
);

const phone = { width: 390, height: 720 };

it('the note at the end of a run fits on a phone', async (context) => {
  const run = await encodeSharedRun({ scenario: { nodes: 3, spanS: 5 }, edits: [] });
  await tour(`run=${run}&view=verdicts&at=5000000`, context, async ({ page, measure }) => {
    await page.setViewportSize(phone);
    await page.getByRole('button', { name: 'Simulate one more minute' }).waitFor();
    await measure('the end on a phone');
  });
});

it('the tabs of a phone never cover the buttons of a lesson', (context) =>
  tour('lesson=jump', context, async (one) => {
    const { page } = one;
    // This is what a phone's browser leaves below its own bars. A step is then higher than the window.
    await page.setViewportSize({ ...phone, height: 560 });
    async function measure(subject: string): Promise<void> {
      const buttons = await page.locator('.ways').boundingBox();
      const tabs = await page.locator('.views').boundingBox();
      context.expect(buttons.y + buttons.height, subject).toBeLessThanOrEqual(tabs.y + 1);
    }
    await measureSteps({ ...one, measure }, 'lesson');
  }));
