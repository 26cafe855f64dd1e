/**
 * Measures the CPU time, memory and latency of the web UI. It asserts nothing, because the results depend on the
 * machine and its load.
 */
import { execFileSync } from 'node:child_process';
import { availableParallelism, loadavg } from 'node:os';
import type { Browser, CDPSession, Page } from 'playwright-core';
import { packageFolder } from '../../services/common/package.ts';
import { openPage, startChromium } from '../../test/helpers/browser/chromium.ts';
import { measureHeapAfter } from '../../test/helpers/browser/heap.ts';
import { startLab } from '../../test/helpers/browser/lab.ts';
import { startSimulated } from '../../test/helpers/browser/simulated.ts';
import { serveSite } from '../../test/helpers/browser/site.ts';
import { buildWebUi } from '../web-builds.ts';
import type { PageMeasurement } from './page-measurements.ts';
import { timeViews } from './page-views.ts';

/** Garbage collection and compilation come in bursts. One minute includes several of them. */
const watchedMs = 60_000;
const viewport = { width: 1280, height: 720 };

const sleep = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const quantile = (values: readonly number[], of: number): number =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(of * values.length))] ?? Number.NaN;
const report = (label: string, measured: string): void => console.log(`${label.padEnd(58)} ${measured}`);
const formatStats = (values: readonly number[]): string =>
  `median ${quantile(values, 0.5).toFixed(1)} ms, p95 ${quantile(values, 0.95).toFixed(1)} ms, max ${Math.max(...values).toFixed(1)} ms (${values.length})`;

/** A script that records the duration of each animation frame callback and of each long task. */
const stopwatch = `
  const frames = (globalThis.frames_ = []);
  const tasks = (globalThis.tasks_ = []);
  const request = globalThis.requestAnimationFrame.bind(globalThis);
  globalThis.requestAnimationFrame = (run) => request((now) => {
    const began = performance.now();
    run(now);
    frames.push(performance.now() - began);
  });
  new PerformanceObserver((list) => tasks.push(...list.getEntries().map(({ duration }) => duration))).observe({ type: 'longtask' });
`;
const frames = (page: Page): Promise<readonly number[]> => page.evaluate('frames_.splice(0)');

export async function open(browser: Browser, url: string): Promise<Page> {
  const { page } = await openPage(browser, { viewport, colorScheme: 'dark' });
  page.setDefaultTimeout(120_000);
  await page.addInitScript(stopwatch);
  await page.goto(url);
  await page.locator('.crown').first().waitFor();
  return page;
}

/** The CPU time of all browser processes, in seconds. */
export async function cpuSeconds(session: CDPSession): Promise<number> {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Calls `start` so that the processes it starts run only on the given cores (Linux). */
async function onCores<T>(cores: string, start: () => Promise<T>): Promise<T> {
  const all = `0-${availableParallelism() - 1}`;
  const pinTo = (list: string): unknown => execFileSync('taskset', ['--pid', '--cpu-list', list, `${process.pid}`]);
  pinTo(cores);
  return start().finally(() => pinTo(all));
}

/**
 * Like `calm`, but the browser has its own core, as on a viewer's computer. Its tasks never wait for a process of the
 * cluster.
 */
async function apart(): Promise<void> {
  if (process.platform !== 'linux' || availableParallelism() < 2) return;
  console.log('with browser and cluster on different cores:');
  const browser = await onCores('0', startChromium);
  await calm(browser, () => onCores(`1-${availableParallelism() - 1}`, startTenNodes)).finally(() => browser.close());
}

const startTenNodes = () => startLab('--nodes', '10');

async function calm(browser: Browser, start = startTenNodes): Promise<void> {
  const lab = await start();
  try {
    const page = await open(browser, lab.url);
    const session = await browser.newBrowserCDPSession();
    const share = async (): Promise<string> => {
      const [before, began] = [await cpuSeconds(session), performance.now()];
      await sleep(watchedMs);
      return `${((100_000 * ((await cpuSeconds(session)) - before)) / (performance.now() - began)).toFixed(1)} % of a core`;
    };
    await sleep(5_000);
    await page.evaluate('tasks_.length = 0');
    report('Overview of 10 members, all browser processes', await share());
    const tasks = await page.evaluate<readonly number[]>('tasks_');
    report('its tasks over 50 ms', tasks.length === 0 ? 'none' : formatStats(tasks));
    await page.evaluate(
      `Object.defineProperty(document, 'hidden', { value: true }); document.dispatchEvent(new Event('visibilitychange'))`,
    );
    report('the same while the page is hidden', await share());
    await page.close();
  } finally {
    await lab.stop();
  }
}

/** Measures the time from a new leader in `/api/state` until the web UI shows its crown. */
async function crown(browser: Browser, trials: number): Promise<void> {
  const lab = await startLab();
  try {
    const page = await open(browser, lab.url);
    await page.evaluate(`
      globalThis.crowned_ = {};
      const note = () => {
        for (const node of document.querySelectorAll('.member')) {
          const name = node.querySelector('strong').textContent;
          if (node.querySelector('.crown') === null) delete crowned_[name];
          else crowned_[name] ??= Date.now();
        }
      };
      new MutationObserver(note).observe(document.querySelector('.picture-leader'), { childList: true, subtree: true });
    `);
    /** Waits until the node has the crown, and returns the time at which it appeared. */
    const crownedAt = (name: string): Promise<number> =>
      page.evaluate(`new Promise((resolve) => {
        const look = () => (crowned_[${JSON.stringify(name)}] === undefined ? setTimeout(look, 10) : resolve(crowned_[${JSON.stringify(name)}]));
        look();
      })`);
    const delays: number[] = [];
    for (let i = 0; i < trials; i += 1) {
      const before = (await lab.state()).leader ?? '';
      await page.getByRole('button', { name: 'Kill the leader' }).click();
      let leader: string | null = before;
      while (leader === before || leader === null) {
        await sleep(10);
        ({ leader } = await lab.state());
      }
      const reportedMs = Date.now();
      delays.push((await crownedAt(leader)) - reportedMs);
      await lab.command('restart', before);
      while ((await lab.state()).leader !== before) await sleep(100);
      await crownedAt(before);
      await sleep(1_000);
    }
    report(
      'crown after /api/state, leader killed from the page',
      `${formatStats(delays)}; within 500 ms: ${delays.filter((one) => one <= 500).length} of ${delays.length}`,
    );
    await page.close();
  } finally {
    await lab.stop();
  }
}

async function crowd(browser: Browser, trials: number): Promise<void> {
  const lab = await startSimulated(
    {
      members: 10,
      mutex: { algorithm: 'ricart-agrawala', workload: { think: 'saturated', shortest: 0, longest: 0 } },
    } as never,
    60,
  );
  try {
    const page = await open(browser, `${lab.url}&view=cluster`);
    await page.evaluate(coneWatch);
    const strip = (await page.locator('.diagram .picture').boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    const middle = [strip.x + strip.width / 2, strip.y + strip.height / 2] as const;
    await page.keyboard.press(' ');
    for (let i = 0; i < 2; i += 1) await page.keyboard.press('-');
    await sleep(1_000);
    await frames(page);
    await page.keyboard.press('+');
    await page.keyboard.press('-');
    await sleep(1_500);
    report('10,000 messages: all tiles repainted', formatStats([Math.max(...(await frames(page)))]));
    await page.mouse.move(...middle);
    for (let i = 0; i < 60; i += 1) await page.mouse.wheel(i % 20 < 10 ? -40 : 40, 0);
    await sleep(500);
    report('... panned, each frame', formatStats((await frames(page)).filter((one) => one > 0.2)));
    const hits = await page.evaluate<readonly number[]>(`
      Array.from({ length: 100 }, (_, i) => {
        const canvas = document.querySelector('.diagram .picture');
        const began = performance.now();
        canvas.dispatchEvent(new PointerEvent('pointermove', { clientX: ${strip.x} + 5 * i, clientY: ${strip.y} + i, bubbles: true }));
        return performance.now() - began;
      })`);
    report('... hit test under the pointer', formatStats(hits));
    const cones: number[] = [];
    for (let i = 0; i < trials; i += 1) {
      // The console retains only a few seconds of such a busy cluster, so return to live first.
      await page.mouse.move(0, 0);
      await page.keyboard.press('End');
      await sleep(1_000);
      await page.keyboard.press(' ');
      for (let x = strip.width * 0.93; (await page.locator('.tip').count()) === 0; x -= 1)
        await page.mouse.move(strip.x + x, middle[1]);
      await page.mouse.down();
      await page.mouse.up();
      await page.locator('.caused', { hasText: 'happened before it' }).waitFor();
      cones.push(await page.evaluate<number>('cone_'));
      await page.keyboard.press('Escape');
    }
    report('... a causal cone, from last event fetched until shown', formatStats(cones));
    await page.close();
  } finally {
    await lab.stop();
  }
}

/** A script that records the time from the console's last response until a causal cone is shown. */
const coneWatch = `{
  let answered = 0;
  const { json } = Response.prototype;
  Response.prototype.json = function () { return json.call(this).finally(() => { answered = performance.now(); }); };
  new MutationObserver(() => { globalThis.cone_ = performance.now() - answered; }).observe(document.querySelector('.diagram'), { childList: true });
}`;

/** The web UI retains ten minutes. Measures how much memory that takes, and whether it keeps growing afterwards. */
async function heap(browser: Browser): Promise<void> {
  const lab = await startSimulated({ members: 10 });
  try {
    const page = await open(browser, `${lab.url}&view=cluster`);
    const used: string[] = [];
    for (const events of [0, 360_000, 360_000, 360_000, 360_000])
      used.push(
        `${(await measureHeapAfter(events, lab, page)).toFixed(1)} MB at ${(lab.nowUs() / 60e6).toFixed(0)} min`,
      );
    report('heap at first, and after each 360,000 events', used.join(', '));
    await page.close();
  } finally {
    await lab.stop();
  }
}

/**
 * Measures how soon the static site shows the clocks on a CPU slowed four times, and how soon it shows a change made 30
 * s into a run.
 */
async function tab(browser: Browser, trials: number): Promise<void> {
  const site = await serveSite();
  try {
    const first: number[] = [];
    for (let i = 0; i < trials; i += 1) {
      const page = await (await browser.newContext({ viewport })).newPage();
      await page.addInitScript(firstClocks);
      await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
      await page.goto(site.url, { waitUntil: 'commit' });
      // Any call into the page during this time would delay it.
      await sleep(3_000);
      first.push(await page.evaluate<number>('first_'));
      await page.context().close();
    }
    report('first clocks in a tab, CPU slowed four times', formatStats(first));

    const page = await open(browser, `${site.url}#view=lab&at=30000000`);
    const [done, undone]: [number[], number[]] = [[], []];
    const after = (action: string, shown: string): Promise<number> =>
      page.evaluate<number>(
        `${once} { const began = performance.now(); ${action}; once(() => ${shown}).then((at) => at - began); }`,
      );
    const isDown = `document.querySelector('.node.down') !== null`;
    for (let i = 0; i < trials; i += 1) {
      await page.getByText('Result of the whole run').waitFor();
      await sleep(1_000);
      done.push(
        await after(`document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', bubbles: true }))`, isDown),
      );
      await page.getByText('Result of the whole run').waitFor();
      await sleep(1_000);
      undone.push(
        await after(
          `[...document.querySelectorAll('.bench button')].find(({ textContent }) => textContent === 'Remove last').click()`,
          `!(${isDown})`,
        ),
      );
    }
    report('... a node killed at 30 s is shown as down', formatStats(done));
    report('... and as up after Remove last', formatStats(undone));
    await page.close();
  } finally {
    await site.stop();
  }
}

/** Measures the time from a change of a field until the frame that has the new answer, for each task of the lab sheet. */
async function exercise(browser: Browser, trials: number): Promise<void> {
  const site = await serveSite();
  const changes: readonly (readonly [task: string, flag: string, textOf: (i: number) => string])[] = [
    ['Task 1', 'clocks', (i) => `3:00,3:15,3:25,2:50,2:${10 + (i % 40)}`],
    ['Task 2', 'clients', (i) => `MOBILE=+${i + 1}s,LAPTOP`],
    ['Task 3a', 'initiator', (i) => `${4 + (i % 2)}`],
    ['Task 4a', 'initiator', (i) => `${4 + (i % 2)}`],
  ];
  try {
    const { page } = await openPage(browser, { viewport });
    await page.goto(`${site.url}#view=exercises`);
    for (const [task, flag, textOf] of changes) {
      await page.getByRole('link', { name: task }).click();
      await page.locator('.exercise-working').waitFor();
      const times: number[] = [];
      for (let i = 0; i < trials; i += 1) {
        await sleep(500);
        times.push(
          await page.evaluate<number>(`${once} {
            const shown = () => document.querySelector('.exercise-working')?.textContent;
            const [before, field, began] = [shown(), document.getElementById('field-${flag}'), performance.now()];
            field.value = '${textOf(i)}';
            field.dispatchEvent(new Event('input'));
            once(() => (shown() ?? before) !== before).then((at) => at - began);
          }`),
        );
      }
      report(`${task} of the lab sheet, from the last key until answered`, formatStats(times));
      await page.getByRole('link', { name: 'All exercises' }).click();
    }
    await page.close();
  } finally {
    await site.stop();
  }
}

/**
 * A script that records when the clocks are first shown, in milliseconds since navigation. The value is infinite until
 * then.
 */
const firstClocks = `
  globalThis.first_ = Infinity;
  new MutationObserver(() => {
    if (first_ === Infinity && document.querySelector('.curve')) first_ = performance.now();
  }).observe(document, { childList: true, subtree: true });
`;

/** A script that defines `once`, which resolves with the page's time when a condition first holds. */
const once = `
  const once = (holds) => new Promise((resolve) => {
    const look = () => (holds() ? resolve(performance.now()) : requestAnimationFrame(look));
    look();
  });
`;

async function views(browser: Browser, trials: number): Promise<void> {
  const times = new Map<string, number[]>();
  for (let i = 0; i < trials; i += 1) await timeViews(browser, (label, ms) => times.getOrInsert(label, []).push(ms));
  for (const [label, values] of times) report(label, formatStats(values));
}

const measurements: Readonly<Record<PageMeasurement, (browser: Browser, trials: number) => Promise<void>>> = {
  tab,
  exercise,
  views,
  calm: (browser) => calm(browser),
  apart,
  crowd,
  heap,
  crown,
};

export async function runPageBench(names: readonly PageMeasurement[], trials: number): Promise<void> {
  // The helpers that start a cluster and serve the site use paths from the project's root.
  process.chdir(packageFolder);
  buildWebUi();
  const load = loadavg().map((one) => one.toFixed(1));
  console.log(`${availableParallelism()} cores, load ${load.join(' ')}, ${new Date().toISOString()}`);
  const browser = await startChromium();
  try {
    for (const name of names) await measurements[name](browser, trials);
  } finally {
    await browser.close();
  }
}
