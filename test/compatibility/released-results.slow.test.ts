/**
 * The digest and the verdicts of every stored history, scenario file and shared run. A change to a reader must leave
 * test/golden/released/ as it is. Run it with `--update` only for a new sample, or after a change to an algorithm, the
 * simulator or a checker.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { formatCommand } from '../../services/common/program/command.ts';
import { prepareExperiment } from '../../services/web/data/simulation/experiment/experiment.ts';
import { homeScenarios } from '../../services/web/data/simulation/experiment/home.ts';
import { resultOf } from '../../services/web/data/simulation/experiment/result.ts';
import { decodeSharedRun, readSavedRun } from '../../services/web/data/simulation/experiment/shared-run.ts';
import { withParsedFile } from '../../services/web/data/simulation/scenario-file.ts';
import { SimulatedCluster } from '../../services/web/data/simulation/worker/cluster.ts';
import { parseUrlState } from '../../services/web/data/state/url-state.ts';
import { scenarios } from '../../shared/scenarios/catalog/index.ts';
import { digestOf } from '../../shared/simulation/simulator/digest.ts';
import { readReleased, readReleasedLines, releasedFiles, releasedPath } from '../helpers/released-files.ts';
import { parseHistory } from '../helpers/released-history.ts';
import { lockstep, temporaryFolder } from '../helpers/run-command.ts';

/** It leaves out the sentences, whose wording may change. */
function describeVerdicts(verdicts): string {
  const holding = verdicts.filter(({ verdict }) => verdict === 'holds').map(({ rule }) => rule);
  const others = verdicts
    .filter(({ verdict }) => verdict !== 'holds')
    .map(({ verdict, rule, kind, atUs, cause }) => [`${verdict}:`, rule, kind, atUs, cause?.assumption]);
  return [['holds:', ...holding], ...others]
    .map((words) => `  ${words.filter((word) => word !== undefined).join(' ')}\n`)
    .join('');
}

function describeEvents(path: string): string {
  const { events } = parseHistory(readFileSync(path, 'utf8'));
  return `  ${events.length} events, digest ${digestOf(events)}\n`;
}

/** Samples with equal results share one entry. */
async function expectResults(file: string, results: readonly (readonly [name: string, result: string])[]) {
  const groups = [...Map.groupBy(results, ([, result]) => result)];
  const entries = groups.map(([result, samples]) => `${samples.map(([name]) => `${name}\n`).join('')}${result}`);
  await expect(entries.join('\n')).toMatchFileSnapshot(`../golden/released/${file}`);
}

it('every history has the same events and verdicts', async () => {
  const results = [];
  for (const name of [...releasedFiles('*/history-*.jsonl'), ...releasedFiles('*/*/failures/*/history.jsonl')]) {
    const path = releasedPath(name);
    const { code, out } = await lockstep('replay', path, '--json');
    results.push([name, `${describeEvents(path)}  exit code ${code}\n${describeVerdicts(JSON.parse(out).verdicts)}`]);
  }
  await expectResults('histories.txt', results);
});

function programOptionsFor(scenario: string): readonly string[] {
  if (!/: program\b/.test(scenario)) return [];
  const solution = scenario.includes('logical: program') ? 'vector-clock.mjs' : 'bully.mjs';
  return ['--program', formatCommand([process.execPath, join(import.meta.dirname, '../programs/solutions', solution)])];
}

it('every scenario file gives the same events and verdicts', async () => {
  const history = join(temporaryFolder(), 'history.jsonl');
  const names = [...releasedFiles('*/scenario-*'), ...releasedFiles('*/*/failures/*/scenario.yaml')];
  const results = [];
  for (const [path, copies] of Map.groupBy(names, releasedPath)) {
    const options = programOptionsFor(readFileSync(path, 'utf8'));
    const { code, out } = await lockstep('run', path, ...options, '--history', history, '--json');
    const result = `${describeEvents(history)}  exit code ${code}\n${describeVerdicts(JSON.parse(out).verdicts)}`;
    results.push(...copies.map((name) => [name, result]));
  }
  await expectResults('scenarios.txt', results);
});

async function readSharedRuns() {
  const runs = releasedFiles('*/saved-run*.json').map((name) => [name, readSavedRun(readReleased(name), name)]);
  for (const name of releasedFiles('*/share-address*.txt'))
    runs.push([name, await decodeSharedRun(parseUrlState(readReleased(name).trim()).run)]);
  for (const name of releasedFiles('*/shared-urls.jsonl'))
    for (const [index, { url }] of readReleasedLines(name).entries()) {
      // 0.1.0 stored only the value of `run=`.
      const value = url.startsWith('#') ? parseUrlState(url).run : url;
      if (value !== undefined) runs.push([`${name}:${index + 1}`, await decodeSharedRun(value)]);
    }
  return runs;
}

async function play(read) {
  const { shared } = await withParsedFile(read);
  const cluster = new SimulatedCluster(prepareExperiment(shared, [...homeScenarios, ...scenarios]));
  while (!cluster.isOver) cluster.tick();
  return resultOf(cluster);
}

it('every shared URL and saved run gives the same events and verdicts', async () => {
  const played = new Map();
  const results = [];
  for (const [name, read] of await readSharedRuns()) {
    const { recorded, ...experiment } = read.shared;
    const key = JSON.stringify(experiment);
    if (!played.has(key)) played.set(key, await play(read));
    const { digest, spanUs, verdicts } = played.get(key);
    const remark = recorded?.digest === digest ? ', with its recorded digest' : '';
    results.push([`${name}${remark}`, `  ${spanUs} us, digest ${digest}\n${describeVerdicts(verdicts)}`]);
  }
  await expectResults('runs.txt', results);
});
