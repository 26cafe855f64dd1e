/** A history is enough to check its run again: whole, or any span of it that the web UI saves. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { parseEdit, prepareExperiment } from '../../../services/web/data/simulation/experiment/experiment.ts';
import { SimulatedCluster } from '../../../services/web/data/simulation/worker/cluster.ts';
import { isFailure } from '../../../shared/checkers/verdict.ts';
import { between, pick, stream } from '../../../shared/core/random.ts';
import { writeHistorySpan } from '../../../shared/histories/file/history.ts';
import { checkReplay, replayOf } from '../../../shared/histories/replay/replay.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { randomCluster } from '../../../shared/simulation/simulator/random-cluster.ts';
import { parseHistory, playInWebUi } from '../../helpers/released-history.ts';
import { lockstep, temporaryFolder } from '../../helpers/run-command.ts';
import { isFailureBeyondGaps } from '../../helpers/verdicts.ts';

it.each(scenarios.map(({ name }) => name))('replay gives the verdicts and the exit code of run: %s', async (name) => {
  const path = join(temporaryFolder(), 'history.jsonl');
  const ran = await lockstep('run', name, '--history', path, '--json');
  const replayed = await lockstep('replay', path, '--json');
  const { scenario, world, seed, ...result } = JSON.parse(ran.out);
  expect([replayed.code, JSON.parse(replayed.out)]).toEqual([ran.code, result]);
});

it.each(['timeline: [1s pause mit]', 'links: [lose mit/all 1]'])(
  'replay knows of a fault that leaves no event: %s',
  async (fault) => {
    const folder = temporaryFolder();
    const [scenario, history] = [join(folder, 'quiet.yaml'), join(folder, 'history.jsonl')];
    writeFileSync(
      scenario,
      `lockstep: 1\nname: quiet\nnodes: 3\nelection: bully\nclock: cristian\nspan: 20s\n${fault}\n`,
    );
    const ran = JSON.parse((await lockstep('run', scenario, '--history', history, '--json')).out);
    const replayed = JSON.parse((await lockstep('replay', history, '--json')).out);
    expect(replayed.verdicts).toEqual(ran.verdicts);
    expect(replayed.verdicts.filter(isFailure)).toEqual([]);
  },
);

it('replay fails if run failed', async () => {
  const folder = temporaryFolder();
  const [scenario, history] = [join(folder, 'wrong.yaml'), join(folder, 'history.jsonl')];
  writeFileSync(scenario, 'lockstep: 1\nname: wrong\nnodes: 3\nelection: bully\nspan: 3s\nexpect: { leader: kmc }\n');
  expect((await lockstep('run', scenario, '--history', history)).code).toBe(1);
  expect(await lockstep('replay', history)).toMatchObject({
    code: 1,
    out: expect.stringContaining('NOT MET  all members follow kmc at the end'),
  });
});

function runToEnd(experiment) {
  const cluster = new SimulatedCluster(experiment);
  while (!cluster.isOver) cluster.tick();
  return cluster;
}

/** Saves a span as the History view does. */
function save(source, fromUs, untilUs) {
  const events = source.between(fromUs, untilUs).toSorted((a, b) => a.trueUs - b.trueUs);
  return writeHistorySpan({ header: source.header, events, untilUs });
}
const check = (text) => checkReplay(replayOf(parseHistory(text)));
const verdictLines = ({ verdicts }) => verdicts.map(({ rule, verdict }) => `${rule} ${verdict}`);
/** A span that begins late lacks the events that would explain its first ones. */
const bugsIn = (text) => check(text).verdicts.filter(isFailureBeyondGaps);

describe('a history that the web UI saves', () => {
  const edits = ['2s switch mode=safe', '4s switch mutex=raymond', '11s pause kmc 1s'];
  const switched = () =>
    runToEnd(
      prepareExperiment(
        { scenario: { nodes: 3, thinkMs: 300, spanS: 14 }, instead: { mutex: null }, edits },
        scenarios,
      ),
    );

  it('has the verdicts of its run, also for a lock that was switched on', () => {
    const cluster = switched();
    const saved = check(save(cluster, 0, cluster.uptoUs));
    expect(verdictLines(saved)).toEqual(verdictLines(cluster.check()));
    expect(verdictLines(saved)).toEqual(expect.arrayContaining(['mutex.census holds', 'election.one-lease holds']));
  });

  it('records the switches before its first event, and is checked under them', () => {
    const text = save(switched(), 7e6, 10e6);
    expect(parseHistory(text).run.switches).toMatchObject([
      { mode: 'safe', mutex: null },
      { mode: 'safe', mutex: 'raymond' },
    ]);
    expect(verdictLines(check(text))).toEqual(
      expect.arrayContaining(['mutex.exclusion holds', 'election.one-lease holds']),
    );
  });

  it('opens in the web UI again, and can be saved from there', () => {
    const text = save(switched(), 7e6, 10e6);
    const { recording, frames } = playInWebUi(text);
    expect(frames.at(-3).state?.leader ?? frames.at(-2).state.leader).toBe('tapmi');
    const again = save(recording, 0, recording.uptoUs);
    expect(parseHistory(again).run).toMatchObject({
      config: parseHistory(text).run.config,
      caveats: [expect.stringContaining('start of every node')],
    });
    expect(bugsIn(again)).toEqual([]);
  });

  it('still begins late if it is saved from an old history that does', () => {
    const old = switched().history.filter(({ trueUs }) => trueUs > 7e6);
    const { recording } = playInWebUi(old.map((event) => JSON.stringify(event)).join('\n'));
    expect(replayOf(parseHistory(save(recording, 0, recording.uptoUs))).caveats).toEqual([
      expect.stringContaining('start of every node'),
    ]);
  });

  it('has every event, however many', () => {
    const cluster = runToEnd(
      prepareExperiment(
        { scenario: { nodes: 7, thinkMs: 50, spanS: 30 }, instead: { mutex: 'lamport' }, edits: [] },
        scenarios,
      ),
    );
    expect(cluster.history.length).toBeGreaterThan(10_000);
    expect(parseHistory(save(cluster, 0, cluster.uptoUs)).events).toHaveLength(cluster.history.length);
  });

  it('shows no bug if it ends during an election', () => {
    const cluster = runToEnd(prepareExperiment({ scenario: 'bully-10-crashed', edits: [] }, scenarios));
    const startedUs = cluster.history.find(({ kind }) => kind === 'election.started').trueUs;
    for (const afterMs of [0, 1, 20, 60, 90, 150])
      expect(bugsIn(save(cluster, 0, startedUs + afterMs * 1_000)), `after ${afterMs} ms`).toEqual([]);
  });

  const seeds = Array.from({ length: 4 }, (_, i) => i + 1);
  it.each(seeds)('shows no bug in any span of a random cluster with faults and a switch: seed %i', (seed) => {
    const random = stream(seed, 'spans');
    const scenario = { ...randomCluster(seed), span: 20e6 };
    const change = pick(random, [
      'mutex=maekawa',
      'mutex=central-lease',
      'election=ring mode=classic',
      'election=bully mode=safe',
      'clock=cristian',
    ]);
    const cluster = runToEnd({ scenario, edits: [parseEdit(`3s switch ${change}`, scenario)] });
    for (const isFromStart of [true, true, false, false]) {
      const fromUs = isFromStart ? 0 : Math.round(between(random, 0, 15e6));
      const untilUs = Math.round(between(random, fromUs + 2e6, 20e6));
      expect(bugsIn(save(cluster, fromUs, untilUs)), `${fromUs} to ${untilUs}`).toEqual([]);
    }
  });
});
