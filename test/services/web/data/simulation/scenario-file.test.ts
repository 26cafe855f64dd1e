/** The Scenarios view opens a scenario file, runs it as the command line does, and shares it. */
import { expect, it } from 'vitest';
import { prepareExperiment } from '../../../../../services/web/data/simulation/experiment/experiment.ts';
import { resultOf } from '../../../../../services/web/data/simulation/experiment/result.ts';
import {
  decodeSharedRun,
  encodeSharedRun,
  readSavedRun,
  writeSavedRun,
} from '../../../../../services/web/data/simulation/experiment/shared-run.ts';
import { openScenarioFile, withParsedFile } from '../../../../../services/web/data/simulation/scenario-file.ts';
import { SimulatedCluster } from '../../../../../services/web/data/simulation/worker/cluster.ts';
import { digestOf } from '../../../../../shared/simulation/simulator/digest.ts';
import { runScenario } from '../../../../../shared/simulation/simulator/run-scenario.ts';
import { readText } from '../../../../helpers/unit/round-trip.ts';

const head = 'lockstep: 2\nname: mine\n';
const file = `${head}seed: 7\nnodes: [a, b, c]\nelection: { begins: manual }\nspan: 1s\ntimeline: [100ms kill c, 150ms elect a]\nexpect: { leader: a }`;
const open = (text, name = 'mine.txt') => openScenarioFile(new TextEncoder().encode(text), text, name);

/** The worker receives a copy of the experiment. */
function runInWorker(shared) {
  const cluster = new SimulatedCluster(prepareExperiment(structuredClone(shared), []));
  while (!cluster.isOver) cluster.tick();
  return resultOf(cluster);
}

it('gives the same run as the command line, and checks the expectations', async () => {
  expect(runInWorker((await open(file)).shared)).toMatchObject({
    digest: digestOf(runScenario(readText(file)).history),
    expectations: [{ met: false, instead: 'all running members follow b' }],
  });
});

it('stores only the text of the file in a URL or a saved run, and reads it again', async () => {
  const shared = { ...(await open(file)).shared, edits: ['0.5s kill b'] };
  for (const stored of [
    await decodeSharedRun(await encodeSharedRun(shared)),
    readSavedRun(writeSavedRun(shared), 'run.json'),
  ]) {
    expect(stored.shared.scenario).toEqual({ file });
    expect(await withParsedFile(stored)).toEqual({ ok: true, shared });
  }
});

it('checks the file in a shared run like any other', async () => {
  const read = await withParsedFile({
    ok: true,
    shared: { scenario: { file: `${head}nodes: 101`, parsed: {} }, edits: [] },
  });
  expect(read.error).toContain('it has 101 nodes, and the limit is 100');
});

it('recognises a scenario by its extension or its first key', async () => {
  expect(await open('{"name":"mine","lockstep":1}', 'mine.json')).toMatchObject({ ok: true });
  expect((await open('name: mine', 'mine.YML')).error).toContain('this is not a scenario');
  expect(await open('{"format":"lockstep-history","version":3}', 'history.jsonl')).toBeUndefined();
});

it.each([
  [
    'span: soon\ntimeline:\n  - 1s kill nobody',
    /^mine.txt, line 3: span: found "soon".*\nmine.txt, line 5: .*there is no node nobody/,
  ],
  ['election: program', /needs your own program/],
  ['span: 11min', /too large for a browser tab: its span is 660 s/],
  ['nodes: 99\nelection: bully\nspan: 5min', /too large for a browser tab/],
  [`# ${'x'.repeat(300_000)}`, /it is longer than/],
])('refuses file %#, and says why', async (text, error) => expect((await open(head + text)).error).toMatch(error));
