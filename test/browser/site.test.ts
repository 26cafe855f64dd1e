/**
 * The page with a cluster of its own, from files alone: whether it is the same cluster as elsewhere, and whether whoever is sent an address
 * sees what whoever sent it saw.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { type Experiment, prepareExperiment } from '../../services/web/simulation/experiment/experiment.ts';
import type { RunResult } from '../../services/web/simulation/experiment/result.ts';
import { decodeSharedRun, encodeSharedRun } from '../../services/web/simulation/experiment/shared-run.ts';
import { SimulatedCluster } from '../../services/web/simulation/worker/cluster.ts';
import { parseUrlState } from '../../services/web/state/url-state.ts';
import { scenarios } from '../../shared/scenario/catalog/index.ts';
import { checkRun, type Run, type Scenario } from '../../shared/scenario/scenario.ts';
import { digestOf } from '../../shared/sim/digest.ts';
import { runScenario } from '../../shared/sim/run-scenario.ts';
import { scriptsLoadedFirst, withStaticImports } from './bundle.ts';
import { openPage, startChromium, type Watched } from './chromium.ts';
import { seriousIn } from './serious.ts';
import { folder, type Site, serveSite } from './site.ts';

let site: Site;
let browser: Browser;
const opened: Watched[] = [];

beforeAll(async () => {
  [site, browser] = await Promise.all([serveSite(), startChromium()]);
});
afterAll(async () => {
  await browser?.close();
  await site?.stop();
});

async function open(hash = '', options: Parameters<typeof openPage>[1] = {}): Promise<Page> {
  const watched = await openPage(browser, { viewport: { width: 1280, height: 720 }, colorScheme: 'dark', ...options });
  opened.push(watched);
  watched.page.setDefaultTimeout(60_000);
  await watched.page.goto(site.url + hash);
  return watched.page;
}

const assets = readdirSync(join(folder, 'assets'));
const workerFile = assets.find((name) => name.startsWith('worker')) ?? '';

type Found = Pick<RunResult, 'digest' | 'verdicts' | 'expectations'>;

/** What comes out of each experiment in the worker of the site, whose answer is `told`. */
const inWorker = (experiments: readonly Experiment[]): string => `(async () => {
  const found = [];
  for (const [run, experiment] of ${JSON.stringify(experiments)}.entries()) {
    worker.postMessage({ is: 'run', run, experiment, showUs: 1e12, untilUs: 1e12, eastMinutes: 0 });
    const { digest, verdicts, expectations } = await told((data) => data.is === 'over' && data.run === run && data.outcome);
    found.push({ digest, verdicts, expectations });
  }
  return found;
})()`;
const startWorker = `
  globalThis.worker = new Worker('assets/${workerFile}', { type: 'module' });
  globalThis.told = (wanted) => new Promise((resolve, reject) => {
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.onmessage = ({ data }) => {
      if (data.is === 'wrong') reject(new Error(data.errors.join()));
      const found = wanted(data);
      if (found) resolve(found);
    };
  });
  worker.postMessage({ is: 'hello' });
  told(({ is }) => is === 'ready');
`;

/** The same here; what is as it was written, by the simulator alone. */
function here(experiment: Experiment): Found {
  const named = scenarios.find(({ name }) => name === experiment.scenario && experiment.edits.length === 0);
  const run = named === undefined ? played(experiment) : runScenario(named);
  return { digest: digestOf(run.history), ...checkRun(run) };
}

function played(experiment: Experiment): Run {
  const found = prepareExperiment(experiment, scenarios);
  if (!found.ok) throw new Error(found.errors.join());
  const cluster = new SimulatedCluster(found);
  while (!cluster.isOver) cluster.tick();
  return cluster.run;
}

/** As the other side sees it: without what JSON has no word for. */
const plain = ({ digest, verdicts, expectations }: Found): unknown => JSON.parse(JSON.stringify({ digest, verdicts, expectations }));

/** Plays all of them on both sides at once, and demands the same of each. */
async function expectTheSame(experiments: Readonly<Record<string, Experiment>>): Promise<void> {
  // A page of the site that has nothing to draw meanwhile.
  const watched = await openPage(browser, {});
  opened.push(watched);
  const { page } = watched;
  await page.route('**/empty', (route) => route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }));
  await page.goto(`${site.url}empty`);
  await page.evaluate(startWorker);
  const theirs = page.evaluate<readonly Found[]>(inWorker(Object.values(experiments)));
  // It is on its way before this side is busy.
  await new Promise(setImmediate);
  const ours = Object.entries(experiments).map(([name, experiment]) => [name, plain(here(experiment))]);
  const found = (await theirs).map(plain);
  expect(Object.fromEntries(Object.keys(experiments).map((name, i) => [name, found[i]]))).toEqual(Object.fromEntries(ours));
  await page.close();
}

describe('the cluster in the page', () => {
  it('plays every scenario as Node does, to the last digit', () =>
    expectTheSame(Object.fromEntries(scenarios.map(({ name }) => [name, { scenario: name, edits: [] }]))));

  it('plays random misfortunes as Node does', () => {
    const elections = ['bully', 'ring', 'chang-roberts', 'hirschberg-sinclair'] as const;
    const locks = ['central-lease', 'lamport', 'maekawa', 'raymond', 'suzuki-kasami', 'token-ring'] as const;
    const plan = (seed: number): Experiment => ({
      scenario: { nodes: 3 + (seed % 5), thinkMs: 300, spanS: 12, delay: seed % 2 === 0 ? 'exponential:5ms' : 'pareto:3ms:2' },
      seed,
      instead: { election: elections[seed % 4] ?? 'bully', mutex: locks[seed % 6] ?? null },
      edits: [`1s nemesis ${seed} 8s`],
    });
    return expectTheSame(Object.fromEntries(Array.from({ length: Number(process.env.PLANS ?? 12) }, (_, seed) => [`seed ${seed}`, plan(seed)])));
  });
});

describe('the site', () => {
  it('shows a cluster at work at once, and one button that cuts its network', async () => {
    const page = await open();
    await page
      .getByText(/master is the leader|All is well/)
      .first()
      .waitFor();
    expect(await page.locator('.act > button').allTextContents()).toEqual(['Partition the network']);
    expect(await seriousIn(page)).toEqual([]);
    await page.getByRole('button', { name: 'Partition the network' }).click();
    await page
      .getByText(/each believe that they are the leader/)
      .first()
      .waitFor();
    await page.getByRole('button', { name: 'Explore in the lab' }).click();
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    await page.close();
  });

  it.each([5, 12])('has a header of one row, also while the longest of %i names leads, and beside a scroll bar', async (nodes) => {
    const run = await encodeSharedRun({ scenario: { nodes, spanS: 5 }, edits: nodes === 5 ? [] : ['100ms kill jim', '100ms kill nancy'] });
    const page = await open(`#run=${run}&view=lab`);
    await page.evaluate(`document.documentElement.style.paddingRight = '15px'`);
    await page.locator('.fact.leader', { hasText: nodes === 5 ? 'master' : 'barbara' }).waitFor();
    const name = await page.getByRole('heading', { name: 'Lockstep' }).boundingBox();
    const help = await page.getByRole('button', { name: 'Help', exact: true }).boundingBox();
    expect(help?.y).toBeLessThan((name?.y ?? 0) + (name?.height ?? 0));
    await page.close();
  });

  it('has its choices beside the stage, where there is room', async () => {
    const page = await open('#view=lab');
    const stage = await page.locator('.stage').boundingBox();
    const choices = await page.locator('.lab aside').boundingBox();
    expect(choices?.x).toBeGreaterThan((stage?.x ?? 0) + (stage?.width ?? 0));
    await page.close();
  });

  it('opens an address that is pasted into the front page, and again by Back and Forward', async () => {
    const page = await open();
    await page.getByRole('button', { name: 'Partition the network' }).waitFor();
    const run = await encodeSharedRun({ scenario: 'split-classic', edits: ['2s kill sols'] });
    await page.evaluate(`location.hash = 'run=${run}&view=lab&at=3000000'`);
    const done = page.getByRole('region', { name: 'Your changes' }).getByText('2 s kill sols');
    await done.waitFor();
    expect(await page.getByRole('button', { name: '1', exact: true }).getAttribute('aria-pressed')).toBe('true');
    await page.goBack();
    await done.waitFor({ state: 'detached' });
    await page.goForward();
    await done.waitFor();
    await page.close();
  });

  it('ends a guided run where another run is opened', async () => {
    const page = await open('#view=lab');
    await page.getByRole('button', { name: 'Split brain' }).click();
    await page.getByRole('button', { name: 'two', exact: true }).click();
    await page.getByText('The network is partitioned.', { exact: true }).waitFor();
    // Whoever plays on from a station does so as time passes.
    await page.getByRole('button', { name: 'Resume' }).waitFor();
    await expect.poll(() => page.getByRole('button', { name: '1', exact: true }).getAttribute('aria-pressed'), { timeout: 30_000 }).toBe('true');
    const run = await encodeSharedRun({ scenario: 'split-safe', edits: [] });
    await page.evaluate(`location.hash = 'run=${run}&view=lab'`);
    await page.getByRole('region', { name: 'Set-up' }).waitFor();
    await page.close();
  });

  it('has what was done in its address before it is known what comes of it', async () => {
    const page = await open('#view=lab');
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    // No worker answers from now on.
    await page.evaluate(`Worker.prototype.postMessage = () => {}`);
    await page.keyboard.press('k');
    await page
      .getByRole('region', { name: 'Your changes' })
      .getByText(/kill master/)
      .waitFor();
    const edits = async () => (await decodeSharedRun(parseUrlState(new URL(page.url()).hash).run ?? '')).shared?.edits.join();
    await expect.poll(edits, { timeout: 30_000 }).toMatch(/^\d+us kill master$/);
    await page.reload();
    await page
      .getByRole('region', { name: 'Your changes' })
      .getByText(/kill master/)
      .waitFor();
    await page.close();
  });

  it('leaves the focus where one goes on, where what was pressed goes away', async () => {
    const page = await open('#view=lab');
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    const goesTo = (text: string) => expect.poll(() => page.evaluate(`document.activeElement.textContent`), { timeout: 30_000 }).toBe(text);
    const press = async (name: string): Promise<void> => {
      await page.getByRole('button', { name, exact: true }).focus();
      await page.keyboard.press('Enter');
    };
    await press('Split brain');
    await goesTo('none');
    await page.keyboard.press('Enter');
    await goesTo('Next');
    await press('Close');
    const choice = () => expect.poll(() => page.evaluate(`document.activeElement.tagName`), { timeout: 30_000 }).toBe('SELECT');
    await choice();
    await page.keyboard.press('a');
    await goesTo('Back to one run');
    // Leaving removes the frame of the second run, which would abort its request if it were still loading.
    await page.getByRole('row', { name: /^messages delivered/ }).waitFor();
    await page.keyboard.press('Enter');
    await choice();
    await page.close();
  });

  it('sends a whole run in its address, and says that it is the same', async () => {
    const page = await open('#view=lab');
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    const untouched = await page.locator('.share span').textContent();
    await page.keyboard.press('k');
    await page.getByText(/kill master/).waitFor();
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    const digest = await page.locator('.share span').textContent();
    await page.locator('.transport .play').click();
    await page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
    await page.getByRole('button', { name: /Copy the URL/ }).click();
    await page.getByText('URL copied').waitFor();
    const other = await open(new URL(await page.evaluate<string>('navigator.clipboard.readText()')).hash);
    await other.getByText(`the same run, ${digest?.trim()}`).waitFor();
    await other.getByText(/kill master/).waitFor();
    expect(await other.locator('.instant time').textContent()).toBe(await page.locator('.instant time').textContent());
    await other.close();
    await page.getByRole('region', { name: 'Your changes' }).getByRole('button', { name: 'Undo' }).click();
    await page.locator('.share span', { hasText: untouched?.trim() ?? '' }).waitFor();
    await page.close();
  });

  it('drops a message that is clicked in the diagram, and takes that back', async () => {
    const page = await open('#view=lab&at=12000000');
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    const { x, y, width } = (await page.locator('.diagram .picture').boundingBox()) ?? { x: 0, y: 0, width: 0 };
    /** What the page says of what is at a place of the diagram. */
    const said = async (px: number): Promise<string> => {
      await page.mouse.move(x, y - 100);
      await page.mouse.move(px, y + 60);
      return (await page.locator('.tip').allTextContents()).join();
    };
    let place = x + width / 4;
    while (!(await said(place)).endsWith('ms')) place += 3;
    const arrived = await said(place);
    const [, kind, from, to] = /^(\S+) (\S+) → (\S+),/.exec(arrived) ?? [];
    await page.mouse.click(place, y + 60);
    await page.getByRole('button', { name: 'Drop it' }).press('Enter');
    await page.getByRole('region', { name: 'Your changes' }).getByText(`drop ${kind} ${from}:${to}`).waitFor();
    // By the keyboard one goes on from there.
    await expect.poll(() => page.evaluate(`document.activeElement.textContent`), { timeout: 30_000 }).toBe('Undo');
    await expect.poll(() => said(place), { timeout: 30_000 }).toBe(`${kind} ${from} → ${to}, lost`);
    await page.getByRole('region', { name: 'Your changes' }).getByRole('button', { name: 'Undo' }).click();
    await expect.poll(() => said(place), { timeout: 30_000 }).toBe(arrived);
    await page.close();
  });

  it('can be read by everyone', async () => {
    // Colours change at once then.
    const page = await open('#view=lab', { reducedMotion: 'reduce' });
    const inBoth = async (): Promise<void> => {
      for (const colorScheme of ['dark', 'light'] as const) {
        await page.emulateMedia({ colorScheme });
        expect(await seriousIn(page)).toEqual([]);
      }
    };
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    await inBoth();
    await page.getByRole('button', { name: 'Split brain' }).click();
    const instant = () => page.locator('.instant time').textContent();
    const before = await instant();
    await page.getByRole('button', { name: 'two', exact: true }).click();
    await page.getByText('The network is partitioned.', { exact: true }).waitFor();
    await expect.poll(instant, { timeout: 30_000 }).not.toBe(before);
    await page.getByRole('button', { name: 'Next', exact: true }).click();
    await page.getByText('The larger side suspects that the leader has crashed.', { exact: true }).waitFor();
    await inBoth();
    await page.close();
  });

  it('opens a history that was recorded, and says what is none', async () => {
    const page = await open('#view=lab&at=9000000');
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    const file = page.locator('input[type="file"]');
    const notes = { name: 'notes.jsonl', mimeType: 'text/plain', buffer: Buffer.from('hello') };
    await file.setInputFiles(notes);
    await page.getByText(/notes.jsonl, line 1: this is not a history event/).waitFor();
    // What was shown stands where it stood.
    expect(await page.locator('.instant time').textContent()).toBe('00:00:09.000');
    const { history } = runScenario(scenarios.find(({ name }) => name === 'split-classic') as Scenario);
    const text = history.map((event) => JSON.stringify(event)).join('\n');
    await file.setInputFiles({ name: 'run.jsonl', mimeType: 'text/plain', buffer: Buffer.from(text) });
    await page.getByText(/^run\.jsonl, bully/).waitFor();
    await page.getByText('This is a recording').waitFor();
    expect(await page.getByRole('button', { name: /Copy the URL/ }).count()).toBe(0);
    await page
      .getByText(/each believe that they are the leader/)
      .first()
      .waitFor();
    await file.setInputFiles(notes);
    await page.getByText(/notes.jsonl, line 1: this is not a history event/).waitFor();
    await page.getByText('This is a recording').waitFor();
    await page.close();
  });

  it('lays two runs beside each other', async () => {
    const page = await open('#view=lab');
    await page.getByText('Compare a broken algorithm with a correct one').click();
    await page.getByRole('button', { name: /^A network partition/ }).click();
    const row = (name: RegExp) => page.getByRole('row', { name }).getByRole('cell').allTextContents();
    await page.getByRole('row', { name: /^election.one-leader/ }).waitFor();
    // With votes nobody promises more than one lease, and that holds.
    expect(await Promise.all([row(/^election.one-leader/), row(/^election.one-lease/)])).toEqual([
      ['expected-violation', '-'],
      ['-', 'holds'],
    ]);
    await page.close();
  });

  it('does to both of two runs what is done to one', async () => {
    const page = await open('#view=lab');
    await page.getByLabel('Compare with').selectOption('a ring election');
    await page.getByRole('row', { name: /^messages delivered/ }).waitFor();
    await page.keyboard.press('k');
    await page
      .frameLocator('iframe')
      .getByText(/master is down/)
      .first()
      .waitFor();
    await page.close();
  });

  it('finds two leaders by a search, and plays the way there', async () => {
    const page = await open('#view=lab');
    await page.getByText('Model checking').click();
    await page.getByRole('button', { name: 'Search', exact: true }).click();
    await page.getByText(/is violated after \d+ steps/).waitFor();
    await page.getByRole('button', { name: 'Play the counterexample' }).click();
    await page
      .getByText(/p1 won the election and is the leader/)
      .first()
      .waitFor();
    await page.close();
  });

  it('needs no network once it has loaded', async () => {
    const page = await open('#view=overview');
    const fetched = `performance.getEntriesByType('resource').filter(({ name }) => /further-.*js$/.test(name)).length`;
    await expect.poll(() => page.evaluate<number>(fetched), { timeout: 30_000 }).toBe(1);
    await page.waitForLoadState('networkidle');
    await page.context().setOffline(true);
    for (const view of ['Overview', 'Clocks', 'Elections', 'Lock', 'Verdicts', 'History', 'Lab']) {
      await page.getByRole('navigation', { name: 'Views' }).getByRole('button', { name: view, exact: true }).click();
      await page.locator('p.waiting').waitFor({ state: 'detached' });
    }
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    await page.close();
  });

  it('asks for nothing but its own files, and complains of nothing', () => {
    expect(opened.flatMap(({ complaints }) => complaints)).toEqual([]);
    expect(site.requests.filter((path) => !path.startsWith('/lockstep/'))).toEqual([]);
  });

  it('names no address that only a control room has', () => expect(readFileSync(join(folder, 'index.html'), 'utf8')).not.toContain('api/'));

  it('starts its worker by a script that waits for no other', () => {
    const [, script = ''] = /<script[^>]* async [^>]*src="\.\/([^"]+)"/.exec(readFileSync(join(folder, 'index.html'), 'utf8')) ?? [];
    const text = readFileSync(join(folder, script), 'utf8');
    expect(text).toContain(workerFile);
    expect(text).not.toMatch(/\bimport\s*["'{(]/);
  });

  it('loads the first view at once, and the other views and the scenarios on demand', () => {
    const onDemand = assets.filter((name) => /^(?:further|soon|on-demand)-/.test(name));
    expect(onDemand).toHaveLength(3);
    const first = [...scriptsLoadedFirst(folder), ...withStaticImports(folder, [workerFile])];
    expect(first.filter((name) => onDemand.includes(name))).toEqual([]);
  });
});
