/**
 * The static site, which simulates its own cluster. Its runs must equal those in Node, and a shared URL must show the
 * same run as the original.
 */

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Experiment, prepareExperiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import type { RunResult } from '../../../services/web/data/simulation/experiment/result.ts';
import { encodeSharedRun } from '../../../services/web/data/simulation/experiment/shared-run.ts';
import { SimulatedCluster } from '../../../services/web/data/simulation/worker/cluster.ts';
import { parseUrlState } from '../../../services/web/data/state/url-state.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { checkRun, type Run } from '../../../shared/scenarios/scenario.ts';
import { digestOf } from '../../../shared/simulation/simulator/digest.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { seriousViolationsOn } from '../../helpers/browser/accessibility.ts';
import { scriptsLoadedFirst, withStaticImports } from '../../helpers/browser/bundle.ts';
import { openPage } from '../../helpers/browser/chromium.ts';
import { saveFile } from '../../helpers/browser/lab-record.ts';
import { showView } from '../../helpers/browser/navigation.ts';
import { folder } from '../../helpers/browser/site.ts';
import { browser, open, opened, site } from '../../helpers/browser/site-pages.ts';

const assets = readdirSync(join(folder, 'assets'));
const workerFile = assets.find((name) => name.startsWith('worker')) ?? '';

type Outcome = Pick<RunResult, 'digest' | 'verdicts' | 'expectations'>;

/**
 * A script that runs each experiment in the site's worker and returns the results. `startWorker` defines `nextMessage`.
 */
const inWorker = (experiments: readonly Experiment[]): string => `(async () => {
  const found = [];
  for (const [run, experiment] of ${JSON.stringify(experiments)}.entries()) {
    worker.postMessage({ is: 'run', run, experiment, showUs: 1e12, untilUs: 1e12, eastMinutes: 0 });
    const { digest, verdicts, expectations } = await nextMessage((data) => data.is === 'over' && data.run === run && data.outcome);
    found.push({ digest, verdicts, expectations });
  }
  return found;
})()`;
const startWorker = `
  globalThis.worker = new Worker('assets/${workerFile}', { type: 'module' });
  globalThis.nextMessage = (wanted) => new Promise((resolve, reject) => {
    worker.onerror = ({ message }) => reject(new Error(message));
    worker.onmessage = ({ data }) => {
      if (data.is === 'wrong') reject(new Error(data.errors.join()));
      const found = wanted(data);
      if (found) resolve(found);
    };
  });
  worker.postMessage({ is: 'hello' });
  nextMessage(({ is }) => is === 'ready');
`;

/** Runs an experiment in Node. An unchanged built-in scenario uses the simulator directly. */
function runInNode(experiment: Experiment): Outcome {
  const named = scenarios.find(({ name }) => name === experiment.scenario && experiment.edits.length === 0);
  const run = named === undefined ? runEdited(experiment) : runScenario(named);
  return { digest: digestOf(run.history), ...checkRun(run) };
}

function runEdited(experiment: Experiment): Run {
  const found = prepareExperiment(experiment, scenarios);
  if (!found.ok) throw new Error(found.errors.join());
  const cluster = new SimulatedCluster(found);
  while (!cluster.isOver) cluster.tick();
  return cluster.run;
}

/** Drops the values that JSON cannot represent, so that results from the browser and from Node can be compared. */
const toJson = ({ digest, verdicts, expectations }: Outcome): unknown =>
  JSON.parse(JSON.stringify({ digest, verdicts, expectations }));

/** Runs all experiments in the browser and in Node at the same time, and expects equal results. */
async function expectSameResults(experiments: Readonly<Record<string, Experiment>>): Promise<void> {
  // An empty page on the site's origin, so that drawing takes no CPU time.
  const observed = await openPage(browser, {});
  opened.push(observed);
  const { page } = observed;
  await page.route('**/empty', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<link rel="icon" href="data:,">' }),
  );
  await page.goto(`${site.url}empty`);
  await page.evaluate(startWorker);
  const browserResults = page.evaluate<readonly Outcome[]>(inWorker(Object.values(experiments)));
  // Let the request reach the browser before this process blocks.
  await new Promise(setImmediate);
  const nodeResults = Object.entries(experiments).map(([name, experiment]) => [name, toJson(runInNode(experiment))]);
  const found = (await browserResults).map(toJson);
  expect(Object.fromEntries(Object.keys(experiments).map((name, i) => [name, found[i]]))).toEqual(
    Object.fromEntries(nodeResults),
  );
  await page.close();
}

describe('the simulation in the browser', () => {
  it('runs every scenario exactly as Node does', () =>
    expectSameResults(Object.fromEntries(scenarios.map(({ name }) => [name, { scenario: name, edits: [] }]))));

  it('runs random faults exactly as Node does', () => {
    const elections = ['bully', 'ring', 'chang-roberts', 'hirschberg-sinclair'] as const;
    const locks = ['central-lease', 'lamport', 'maekawa', 'raymond', 'suzuki-kasami', 'token-ring'] as const;
    const plan = (seed: number): Experiment => ({
      scenario: {
        nodes: 3 + (seed % 5),
        thinkMs: 300,
        spanS: 12,
        delay: seed % 2 === 0 ? 'exponential:5ms' : 'pareto:3ms:2',
      },
      seed,
      instead: { election: elections[seed % 4] ?? 'bully', mutex: locks[seed % 6] ?? null },
      edits: [`1s nemesis ${seed} 8s`],
    });
    return expectSameResults(
      Object.fromEntries(
        Array.from({ length: Number(process.env.PLANS ?? 12) }, (_, seed) => [`seed ${seed}`, plan(seed)]),
      ),
    );
  });
});

describe('the site', () => {
  it('opens with the Overview, in which the clocks come together and a visitor kills the leader', async () => {
    const page = await open();
    await page.getByText(/about 100 times a quartz/).waitFor();
    await page.getByRole('heading', { name: /^The members agree/ }).waitFor();
    expect(await seriousViolationsOn(page)).toEqual([]);
    await page.getByRole('button', { name: 'Kill the leader' }).click();
    await page.getByRole('heading', { name: 'sols is the leader' }).waitFor();
    expect(parseUrlState(new URL(page.url()).hash).run).toBeUndefined();
    // The Scenarios view continues the same run at normal speed.
    await showView(page, 'Scenarios');
    await page.getByRole('button', { name: 'Show the current run' }).click();
    await page
      .getByRole('region', { name: 'Your changes' })
      .getByText(/kill master/)
      .waitFor();
    expect(await page.getByRole('combobox', { name: 'speed' }).inputValue()).toBe('1');
    await page.close();
  });

  it('lists the scenarios by topic, runs the chosen one, and keeps the keyboard focus', async () => {
    const page = await open('', { reducedMotion: 'reduce' });
    await showView(page, 'Scenarios');
    const listed: string[] = [];
    await page.getByRole('heading', { name: 'Choose a scenario to watch' }).waitFor();
    for (const topic of await page.getByRole('navigation', { name: 'Topics' }).getByRole('button').all()) {
      await topic.click();
      listed.push(...(await page.locator('.scenario-list li').allTextContents()));
    }
    expect(listed.slice(0, scenarios.length)).toEqual(scenarios.map(({ name, title }) => `${title} ${name}`));
    expect(await seriousViolationsOn(page)).toEqual([]);
    await page.getByRole('button', { name: /^Partitions/ }).click();
    await page.getByRole('button', { name: /split-classic$/ }).press('Enter');
    await page.getByRole('region', { name: 'Result' }).getByText('More than one leader').waitFor();
    await page.keyboard.press('Enter');
    await page.getByRole('heading', { name: 'Choose a scenario to watch' }).waitFor();
    await page.close();
  });

  it('says in Verdicts what is wrong now, what went wrong earlier, and what happened', async () => {
    const run = await encodeSharedRun({
      scenario: { nodes: 5, spanS: 25 },
      edits: ['3s partition kmc,mit,tapmi/sols,master 8s'],
    });
    const page = await open(`#run=${run}&view=verdicts&at=10000000`, { reducedMotion: 'reduce' });
    await page.getByRole('heading', { name: 'Expected after a fault: more than one leader.' }).waitFor();
    await page.getByText('The network was partitioned: kmc, mit and tapmi were cut off from sols and master').waitFor();
    await page.getByRole('region', { name: 'Violated at the last check' }).getByText('More than one leader').click();
    await page.getByText(/other invariants hold/).click();
    for (const colorScheme of ['dark', 'light'] as const) {
      await page.emulateMedia({ colorScheme });
      expect(await seriousViolationsOn(page)).toEqual([]);
    }
    const evidence = page
      .getByRole('region', { name: 'Violated at the last check' })
      .getByRole('button', { name: /tapmi became the leader/ })
      .first();
    for (const goBack of [() => page.goBack(), () => showView(page, 'Verdicts')]) {
      await evidence.click();
      await page.locator('.inspector h2', { hasText: 'tapmi' }).waitFor();
      await goBack();
      await evidence.waitFor();
      await page.waitForURL(/at=10000000/);
    }
    await evidence.click();
    await page.locator('.inspector h2', { hasText: 'tapmi' }).waitFor();
    // The view goes on by itself while the playback controls are hidden.
    await page.goto(`${site.url}#run=${run}&view=verdicts&at=10000000`);
    await page.getByRole('button', { name: 'Resume', exact: true }).click();
    await page.getByRole('toolbar', { name: 'Playback' }).waitFor({ state: 'detached' });
    const earlier = page.getByRole('region', { name: 'Earlier violations, by fault' });
    await earlier
      .locator('> details', { hasText: 'More than one leader' })
      .getByText(/^The network was partitioned/)
      .click();
    await earlier.getByText('More than one leader', { exact: true }).click();
    const earlierEvidence = earlier.getByRole('button', { name: /tapmi became the leader/ }).first();
    await earlierEvidence.click();
    await page.locator('.inspector h2', { hasText: 'tapmi' }).waitFor();
    await page.goBack();
    await earlierEvidence.waitFor();
    await page.getByText('The partition ended').waitFor();
    await page.getByRole('heading', { name: /^Earlier, .* All \d+ invariants hold now\.$/ }).waitFor();
    await page.close();
  });

  it('opens a URL that is pasted into the home page, and follows Back and Forward', async () => {
    const page = await open();
    await page.getByRole('button', { name: 'Kill the leader' }).waitFor();
    const run = await encodeSharedRun({ scenario: 'split-classic', edits: ['2s kill sols'] });
    await page.evaluate(`location.hash = 'run=${run}&view=lab&at=3000000'`);
    const change = page.getByRole('region', { name: 'Your changes' }).getByText('2 s kill sols');
    await change.waitFor();
    expect(await page.getByRole('combobox', { name: 'speed' }).inputValue()).toBe('1');
    await page.goBack();
    await change.waitFor({ state: 'detached' });
    await page.goForward();
    await change.waitFor();
    await page.close();
  });

  it('returns with Back to the changes that Start again has removed, and with Forward to the new run', async () => {
    const run = await encodeSharedRun({ scenario: { nodes: 3, spanS: 5 }, edits: ['2s kill kmc'] });
    const page = await open(`#run=${run}&view=lab&at=5000000`);
    const change = page.getByRole('region', { name: 'Your changes' }).getByText('2 s kill kmc');
    await page.getByRole('button', { name: 'Start again' }).click();
    await change.waitFor({ state: 'detached' });
    await page.goBack();
    await change.waitFor();
    await page.goForward();
    await change.waitFor({ state: 'detached' });
    await page.close();
  });

  it('saves the whole run, wherever the playhead is', async () => {
    const run = await encodeSharedRun({ scenario: { nodes: 3, spanS: 5 }, edits: [] });
    const page = await open(`#run=${run}&view=history&at=1000000`);
    await page.getByRole('button', { name: 'Save', exact: true }).click();
    const lines = (await saveFile(page, 'JSONL')).bytes.toString().trim().split('\n');
    expect(JSON.parse(lines[0]).run.untilUs).toBe(5e6);
    expect(JSON.parse(lines.at(-1)).trueUs).toBeGreaterThan(4e6);
    await page.close();
  });

  it('has the cluster of chapter 1, whichever view opens first', async () => {
    const page = await open('#view=exercises');
    await showView(page, 'Cluster');
    await page.locator('.node', { hasText: 'master' }).waitFor();
    expect(await page.locator('.node').count()).toBe(8);
    await page.close();
  });

  it('has no serious accessibility problem', async () => {
    // With reduced motion, colours change without a transition.
    const page = await open('#view=lab', { reducedMotion: 'reduce' });
    const checkBothSchemes = async (): Promise<void> => {
      for (const colorScheme of ['dark', 'light'] as const) {
        await page.emulateMedia({ colorScheme });
        expect(await seriousViolationsOn(page)).toEqual([]);
      }
    };
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    await checkBothSchemes();
    await page.close();
  });

  it('needs no network once it has loaded', async () => {
    const page = await open('#view=overview');
    const fetched = `performance.getEntriesByType('resource').filter(({ name }) => /further-.*js$/.test(name)).length`;
    await expect.poll(() => page.evaluate<number>(fetched), { timeout: 30_000 }).toBe(1);
    await page.waitForLoadState('networkidle');
    await page.context().setOffline(true);
    for (const view of ['Overview', 'Cluster', 'Clocks', 'Elections', 'Lock', 'Verdicts', 'History', 'Scenarios']) {
      await showView(page, view);
      await page.locator(':is(main, .pictures) > p.waiting').waitFor({ state: 'detached' });
    }
    await page.getByRole('button', { name: /bully-10-crashed$/ }).click();
    await page.getByRole('button', { name: /Copy the URL/ }).waitFor();
    await page.close();
  });

  it('requests only its own files, and logs no errors', () => {
    expect(opened.flatMap(({ errors }) => errors)).toEqual([]);
    expect(site.requests.filter((path) => !path.startsWith('/lockstep/'))).toEqual([]);
  });

  it('does not mention the API of the console', () =>
    expect(readFileSync(join(folder, 'index.html'), 'utf8')).not.toContain('api/'));

  it('starts its worker from a script that imports nothing', () => {
    const [, script = ''] =
      /<script[^>]* async [^>]*src="\.\/([^"]+)"/.exec(readFileSync(join(folder, 'index.html'), 'utf8')) ?? [];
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

it("links Help to Lockstep's licence, and to those of the packages in the page and in its workers", async () => {
  const page = await open();
  await page.getByRole('button', { name: 'Help' }).click();
  const [tab] = await Promise.all([page.waitForEvent('popup'), page.getByRole('link', { name: 'Licences' }).click()]);
  const text = await tab.locator('pre').textContent();
  for (const path of ['.', ...['preact', '@codemirror/view', 'tinyqueue'].map((name) => `node_modules/${name}`)])
    expect(text).toContain(readFileSync(join(path, 'LICENSE'), 'utf8').trim());
});
