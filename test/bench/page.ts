/**
 * What the page costs, and how soon it shows what happens: `npm run bench:page`. Nothing here can fail; the numbers are of this machine, and of
 * what else it does.
 *
 *     npm run bench:page -- [TRIALS] [tab] [calm] [apart] [crowd] [heap] [crown]
 */
import { execFileSync } from 'node:child_process';
import { availableParallelism, loadavg } from 'node:os';
import type { Browser, CDPSession, Page } from 'playwright-core';
import { openPage, startChromium } from '../browser/chromium.ts';
import { heapAfter } from '../browser/heap.ts';
import { startLab } from '../browser/lab.ts';
import { startSimulated } from '../browser/simulated.ts';
import { serveSite } from '../browser/site.ts';

const trials = Number(process.argv[2] ?? 20);
const asked = process.argv.slice(3);
/** The engine collects and compiles in bursts, of which a minute holds several. */
const watchedMs = 60_000;
const viewport = { width: 1280, height: 720 };

const rest = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));
const part = (values: readonly number[], of: number): number =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(of * values.length))] ?? Number.NaN;
const say = (what: string, measured: string): void => console.log(`${what.padEnd(58)} ${measured}`);
const ms = (values: readonly number[]): string =>
  `median ${part(values, 0.5).toFixed(1)} ms, p95 ${part(values, 0.95).toFixed(1)} ms, most ${Math.max(...values).toFixed(1)} ms (${values.length})`;

/** Notes how long each callback for an animation frame takes, and each long task. */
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

async function open(browser: Browser, url: string): Promise<Page> {
  const { page } = await openPage(browser, { viewport, colorScheme: 'dark' });
  page.setDefaultTimeout(120_000);
  await page.addInitScript(stopwatch);
  await page.goto(url);
  await page.locator('.node .crown').first().waitFor();
  return page;
}

/** Processor time of all of the browser's processes, in seconds. */
async function consumed(session: CDPSession): Promise<number> {
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  return processInfo.reduce((sum, { cpuTime }) => sum + cpuTime, 0);
}

/** Starts something whose processes run on these cores only (Linux). */
async function onCores<T>(cores: string, start: () => Promise<T>): Promise<T> {
  const all = `0-${availableParallelism() - 1}`;
  const keepTo = (list: string): unknown => execFileSync('taskset', ['--pid', '--cpu-list', list, `${process.pid}`]);
  keepTo(cores);
  return start().finally(() => keepTo(all));
}

/** As `calm`, and as on a viewer's own computer: the browser has one core, and no task of it waits for a process of the cluster. */
async function apart(): Promise<void> {
  if (process.platform !== 'linux' || availableParallelism() < 2) return;
  console.log('with browser and cluster on different cores:');
  const browser = await onCores('0', startChromium);
  await calm(browser, () => onCores(`1-${availableParallelism() - 1}`, ten)).finally(() => browser.close());
}

const ten = () => startLab('--nodes', '10');

async function calm(browser: Browser, start = ten): Promise<void> {
  const lab = await start();
  try {
    const page = await open(browser, lab.url);
    const session = await browser.newBrowserCDPSession();
    const share = async (): Promise<string> => {
      const [before, began] = [await consumed(session), performance.now()];
      await rest(watchedMs);
      return `${((100_000 * ((await consumed(session)) - before)) / (performance.now() - began)).toFixed(1)} % of a core`;
    };
    await rest(5_000);
    await page.evaluate('tasks_.length = 0');
    say('Room of 10 members, all processes of the browser', await share());
    const tasks = await page.evaluate<readonly number[]>('tasks_');
    say('its tasks over 50 ms', tasks.length === 0 ? 'none' : ms(tasks));
    await page.evaluate(`Object.defineProperty(document, 'hidden', { value: true }); document.dispatchEvent(new Event('visibilitychange'))`);
    say('the same while the page is hidden', await share());
    await page.close();
  } finally {
    await lab.stop();
  }
}

/** From the instant at which \`/api/state\` names another leader until another node wears the crown. */
async function crown(browser: Browser): Promise<void> {
  const lab = await startLab();
  try {
    const page = await open(browser, lab.url);
    await page.getByRole('switch', { name: 'Operate' }).click();
    await page.evaluate(`
      globalThis.crowned_ = {};
      const note = () => {
        for (const node of document.querySelectorAll('.node')) {
          const name = node.querySelector('.name').textContent;
          if (node.querySelector('.crown') === null) delete crowned_[name];
          else crowned_[name] ??= Date.now();
        }
      };
      new MutationObserver(note).observe(document.querySelector('.nodes'), { childList: true, subtree: true });
    `);
    /** When the node had its crown, as soon as it has one. */
    const crownedAt = (name: string): Promise<number> =>
      page.evaluate(`new Promise((resolve) => {
        const look = () => (crowned_[${JSON.stringify(name)}] === undefined ? setTimeout(look, 10) : resolve(crowned_[${JSON.stringify(name)}]));
        look();
      })`);
    const late: number[] = [];
    for (let i = 0; i < trials; i += 1) {
      const before = (await lab.state()).leader ?? '';
      await page.keyboard.press('k');
      let leader: string | null = before;
      while (leader === before || leader === null) {
        await rest(10);
        ({ leader } = await lab.state());
      }
      const told = Date.now();
      late.push((await crownedAt(leader)) - told);
      await lab.command('restart', before);
      while ((await lab.state()).leader !== before) await rest(100);
      await crownedAt(before);
      await rest(1_000);
    }
    say(
      'crown after /api/state, leader killed from the page',
      `${ms(late)}; within 500 ms: ${late.filter((one) => one <= 500).length} of ${late.length}`,
    );
    await page.close();
  } finally {
    await lab.stop();
  }
}

async function crowd(browser: Browser): Promise<void> {
  const lab = await startSimulated(
    { members: 10, mutex: { algorithm: 'ricart-agrawala', workload: { think: 'saturated', shortest: 0, longest: 0 } } } as never,
    60,
  );
  try {
    const page = await open(browser, lab.url);
    await page.evaluate(coneWatch);
    const strip = (await page.locator('.diagram .picture').boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
    const middle = [strip.x + strip.width / 2, strip.y + strip.height / 2] as const;
    await page.keyboard.press(' ');
    for (let i = 0; i < 2; i += 1) await page.keyboard.press('-');
    await rest(1_000);
    await frames(page);
    await page.keyboard.press('+');
    await page.keyboard.press('-');
    await rest(1_500);
    say('10,000 messages: all tiles painted anew', ms([Math.max(...(await frames(page)))]));
    await page.mouse.move(...middle);
    for (let i = 0; i < 60; i += 1) await page.mouse.wheel(i % 20 < 10 ? -40 : 40, 0);
    await rest(500);
    say('... panned, each frame', ms((await frames(page)).filter((one) => one > 0.2)));
    const hits = await page.evaluate<readonly number[]>(`
      Array.from({ length: 100 }, (_, i) => {
        const canvas = document.querySelector('.diagram .picture');
        const began = performance.now();
        canvas.dispatchEvent(new PointerEvent('pointermove', { clientX: ${strip.x} + 5 * i, clientY: ${strip.y} + i, bubbles: true }));
        return performance.now() - began;
      })`);
    say('... what is under the pointer', ms(hits));
    const cones: number[] = [];
    for (let i = 0; i < trials; i += 1) {
      // The control room keeps some seconds of so busy a cluster.
      await page.mouse.move(0, 0);
      await page.keyboard.press('End');
      await rest(1_000);
      await page.keyboard.press(' ');
      for (let x = strip.width * 0.93; (await page.locator('.tip').count()) === 0; x -= 1) await page.mouse.move(strip.x + x, middle[1]);
      await page.mouse.down();
      await page.mouse.up();
      await page.locator('.caused .past').waitFor();
      cones.push(await page.evaluate<number>('cone_'));
      await page.keyboard.press('Escape');
    }
    say('... a cone, from its last event fetched until it is told', ms(cones));
    await page.close();
  } finally {
    await lab.stop();
  }
}

/** Notes how long it took from the last answer of the control room until a cone was told. */
const coneWatch = `{
  let answered = 0;
  const { json } = Response.prototype;
  Response.prototype.json = function () { return json.call(this).finally(() => { answered = performance.now(); }); };
  new MutationObserver(() => { globalThis.cone_ = performance.now() - answered; }).observe(document.querySelector('.diagram'), { childList: true });
}`;

/** A page remembers ten minutes: how much that takes, and whether it takes more afterwards. */
async function heap(browser: Browser): Promise<void> {
  const lab = await startSimulated({ members: 10 });
  try {
    const page = await open(browser, lab.url);
    const used: string[] = [];
    for (const events of [0, 360_000, 360_000, 360_000, 360_000])
      used.push(`${(await heapAfter(events, lab, page)).toFixed(1)} MB at ${(lab.nowUs() / 60e6).toFixed(0)} min`);
    say('heap at first, and after each 360,000 events', used.join(', '));
    await page.close();
  } finally {
    await lab.stop();
  }
}

/** The lab in a tab: how soon a cluster moves on a machine four times as slow, and how soon the page shows what was done at the thirtieth second. */
async function tab(browser: Browser): Promise<void> {
  const site = await serveSite();
  try {
    const first: number[] = [];
    for (let i = 0; i < trials; i += 1) {
      const page = await (await browser.newContext({ viewport })).newPage();
      await page.addInitScript(firstMessage);
      await (await page.context().newCDPSession(page)).send('Emulation.setCPUThrottlingRate', { rate: 4 });
      await page.goto(site.url, { waitUntil: 'commit' });
      // Whatever is asked of the page meanwhile would delay it.
      await rest(3_000);
      first.push(await page.evaluate<number>('first_'));
      await page.context().close();
    }
    say('a tab shows a message, processor four times as slow', ms(first));

    const page = await open(browser, `${site.url}#view=lab&at=30000000`);
    const [done, undone]: [number[], number[]] = [[], []];
    const after = (does: string, shown: string): Promise<number> =>
      page.evaluate<number>(`${once} { const began = performance.now(); ${does}; once(() => ${shown}).then((at) => at - began); }`);
    const isDown = `document.querySelector('.node.down') !== null`;
    for (let i = 0; i < trials; i += 1) {
      await page.getByText('Result', { exact: true }).waitFor();
      await rest(1_000);
      done.push(await after(`document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'k', bubbles: true }))`, isDown));
      await page.getByText('Result', { exact: true }).waitFor();
      await rest(1_000);
      undone.push(
        await after(`[...document.querySelectorAll('.bench button')].find(({ textContent }) => textContent === 'Undo').click()`, `!(${isDown})`),
      );
    }
    say('... a node killed at 30 s is shown as down', ms(done));
    say('... and as up, once that is taken back', ms(undone));
    await page.close();
  } finally {
    await site.stop();
  }
}

/** Notes when the first message is shown, in milliseconds since the page was asked for; none is shown until then. */
const firstMessage = `
  globalThis.first_ = Infinity;
  new MutationObserver(() => {
    if (first_ === Infinity && document.querySelector('[aria-label="Messages in transit"] li')) first_ = performance.now();
  }).observe(document, { childList: true, subtree: true });
`;

/** When something is first so, in the page's own time. */
const once = `
  const once = (holds) => new Promise((resolve) => {
    const look = () => (holds() ? resolve(performance.now()) : requestAnimationFrame(look));
    look();
  });
`;

console.log(
  `${availableParallelism()} cores, load ${loadavg()
    .map((one) => one.toFixed(1))
    .join(' ')}, ${new Date().toISOString()}`,
);
const browser = await startChromium();
try {
  for (const measure of [tab, calm, apart, crowd, heap, crown]) if (asked.length === 0 || asked.includes(measure.name)) await measure(browser);
} finally {
  await browser.close();
}
