import { describe, expect, it } from 'vitest';
import {
  type Experiment,
  type PreparedExperiment,
  prepareExperiment,
} from '../../../../../../services/web/data/simulation/experiment/experiment.ts';
import { SimulatedCluster } from '../../../../../../services/web/data/simulation/worker/cluster.ts';
import { Recording } from '../../../../../../services/web/data/simulation/worker/recording.ts';
import { StandbyRun, standbyLagUs } from '../../../../../../services/web/data/simulation/worker/standby-run.ts';
import type { HistoryEvent } from '../../../../../../shared/runtime/history.ts';
import { scenarios } from '../../../../../../shared/scenarios/catalog/index.ts';
import { digestOf } from '../../../../../../shared/simulation/simulator/digest.ts';
import { parseHistory } from '../../../../../helpers/released-history.ts';

const calm: Experiment = { scenario: { nodes: 3, thinkMs: 400, spanS: 6 }, edits: [] };

function simulate(experiment: Experiment): SimulatedCluster {
  const found = prepareExperiment(experiment, scenarios);
  if (!found.ok) throw new Error(found.errors.join());
  const cluster = new SimulatedCluster(found);
  while (!cluster.isOver) cluster.tick();
  return cluster;
}
const until = (events: readonly HistoryEvent[], us: number): string =>
  digestOf(events.filter(({ trueUs }) => trueUs < us));
type Received = Extract<HistoryEvent, { kind: 'message.received' }>;
const received = (events: readonly HistoryEvent[]): readonly Received[] =>
  events.filter((event) => event.kind === 'message.received');

describe('an experiment', () => {
  it('is unchanged before an edit, and entirely unchanged without it', () => {
    const { history } = simulate(calm);
    const edited = simulate({ ...calm, edits: ['3s kill tapmi'] }).history;
    expect(until(edited, 3e6)).toBe(until(history, 3e6));
    expect(digestOf(edited)).not.toBe(digestOf(history));
    expect(digestOf(simulate(calm).history)).toBe(digestOf(history));
  });

  it('scrambles the clocks of all members', () => {
    const { history } = simulate({ ...calm, edits: ['4s scramble'] });
    const farOff = history.filter(
      (event) => event.kind === 'clock.line' && event.trueUs === 4e6 && Math.abs(event.errorUs) > 100_000,
    );
    expect(new Set(farOff.map(({ node }) => node))).toEqual(new Set([1, 2, 3]));
  });

  it('applies a fault to one message, and to no other message sent by then', () => {
    const { history } = simulate(calm);
    const names = new Map<number, string>([
      [1, 'kmc'],
      [2, 'mit'],
      [3, 'tapmi'],
    ]);
    const one = received(history).find(
      ({ trueUs, message }) => trueUs > 3e6 && message.kind.startsWith('berkeley'),
    ) as Received;
    const sent = one.trueUs - one.delayUs;
    const line = (action: string): string =>
      `${sent}us ${action} ${one.message.kind} ${names.get(one.from)}:${names.get(one.node)} ${one.delayUs}us`;
    const [dropped, delayed, doubled] = ['drop', 'delay', 'duplicate'].map(
      (action) => simulate({ ...calm, edits: [line(action)] }).history,
    );
    const alike = (events: readonly HistoryEvent[] = []) =>
      received(events).filter(
        (event) => event.from === one.from && event.node === one.node && event.sentLamport === one.sentLamport,
      );
    expect(alike(dropped)).toEqual([]);
    expect(alike(delayed).map(({ delayUs }) => delayUs)).toEqual([one.delayUs + 100_000]);
    expect(alike(doubled)).toHaveLength(2);
    const others = received(history).filter((event) => event !== one && event.trueUs - event.delayUs <= sent);
    const arrivals = new Set(received(dropped ?? []).map(({ from, node, trueUs }) => `${from} ${node} ${trueUs}`));
    expect(others.filter(({ from, node, trueUs }) => !arrivals.has(`${from} ${node} ${trueUs}`))).toEqual([]);
  });

  it.each([
    '3142ms kill tapmi',
    '3250ms pause kmc 1s',
    '3142ms partition kmc/mit,tapmi 1s',
    '3142ms switch mutex=raymond',
    '3500ms elect kmc',
    '3142ms start nemesis 7 2s',
    '3142ms calm',
  ])('gives the same run from a standby run as from the start: %s', (line) => {
    const standby = new StandbyRun(calm, scenarios);
    expect(standby.advance(3.3e6 - standbyLagUs, () => true)).toBe(true);
    const next = { ...calm, edits: [line] };
    const { cluster } = standby.continueWith(next) ?? {};
    while (cluster?.isOver === false) cluster.tick();
    expect(cluster && digestOf(cluster.history)).toBe(digestOf(simulate(next).history));
    expect(new StandbyRun(calm, scenarios).continueWith({ ...next, seed: 5 })).toBeUndefined();
  });

  // Release 0.6.0 gave these digests. It took every edit, also one that the cluster now refuses.
  it.each<[Experiment['scenario'], string, string]>([
    [{ nodes: 3, spanS: 12 }, '1s nemesis 7 10s; 2s nemesis 8 5s; 3s kill kmc', '37f7cf02'],
    [
      { nodes: 3, spanS: 12 },
      '2s kill kmc; 3s pause kmc 1s; 3s resume mit; 3500ms switch mode=safe; 4s switch election=ring; 5s pause tapmi 5s; 6s enter tapmi; 8s scramble',
      '0b00a096',
    ],
    ['split-classic', '4s heal; 4s freeze mit; 5s switch election=ring', '0bfeccb0'],
  ])('gives the events of version 2 for %j with %s', (scenario, edits, digest) =>
    expect(digestOf(simulate({ scenario, edits: edits.split('; ') }).history)).toBe(digest),
  );

  it('reuses the frames that were computed in advance', () => {
    const standby = new StandbyRun(calm, scenarios);
    standby.advance(1e6, () => true);
    const { cluster, frames = [] } = standby.continueWith(calm) ?? {};
    const fresh = new SimulatedCluster(prepareExperiment(calm, scenarios) as PreparedExperiment);
    const actual = [...frames];
    while (cluster?.isOver === false) actual.push(...cluster.tick());
    const expected = [];
    while (!fresh.isOver) expected.push(...fresh.tick());
    expect(actual).toEqual(expected);
  });

  it('lets the leader switch the algorithm of all nodes', () => {
    const { history } = simulate({ ...calm, edits: ['2s switch mutex=ricart-agrawala'] });
    expect(new Set(history.flatMap((event) => (event.kind === 'node.switched' ? [event.mutex] : [])))).toEqual(
      new Set(['ricart-agrawala']),
    );
  });

  it.each<[Experiment, string]>([
    [{ scenario: 'nowhere', edits: [] }, 'unknown scenario: nowhere'],
    [{ ...calm, edits: ['3s kill nobody'] }, 'there is no node nobody'],
    [{ ...calm, edits: ['3s dance kmc'] }, 'there is no command dance'],
    [{ ...calm, edits: ['3s switch mutex=none'] }, 'switch needs one or more of these'],
    [{ ...calm, edits: ['3s calm down'] }, 'calm takes no arguments'],
    [{ ...calm, edits: ['3s start scenario nowhere'] }, 'choose a scenario'],
    [{ ...calm, edits: ['3s heal partition kmc/mit since then'] }, 'the time at which the fault began'],
    [{ ...calm, edits: ['soon kill kmc'] }, 'a line must begin with a time'],
  ])('reports the error in %j', (experiment, why) => {
    const found = prepareExperiment(experiment, scenarios);
    expect(found.ok ? '' : found.errors.join()).toContain(why);
  });
});

describe('a recorded history', () => {
  it('replays the events of the original run', () => {
    const { history, run } = simulate({ scenario: 'split-classic', edits: [] });
    const recording = new Recording(parseHistory(history.map((event) => JSON.stringify(event)).join('\n')));
    while (!recording.isOver) recording.tick();
    expect(digestOf(recording.run.history)).toBe(digestOf(run.history));
    expect(recording.between(3e6, 3.1e6).length).toBeGreaterThan(0);
  });

  it("opens as the History view saves it, with the console's own events", () => {
    const cluster = simulate({ scenario: 'holder-paused', edits: [] });
    const actual = cluster.between(0, cluster.uptoUs);
    expect(actual.map(({ kind }) => kind)).toContain('node.silent');
    const recording = new Recording(parseHistory(actual.map((event) => JSON.stringify(event)).join('\n')));
    const plain = ({ kind, node, trueUs }: HistoryEvent) => `${trueUs} ${node} ${kind}`;
    const isSilence = ({ kind }) => kind === 'node.silent' || kind === 'node.heard';
    expect(recording.run.history.filter(isSilence)).toMatchObject([{ state: 'paused' }, { kind: 'node.heard' }]);
    expect(recording.run.history.filter((event) => !isSilence(event)).map(plain)).toEqual(cluster.history.map(plain));
  });

  it('tells the web UI if its nodes exchange messages, but none about their clocks', () => {
    const { history } = simulate(calm);
    const hasIdleClocks = (keeps) =>
      new Recording({
        lacksSilences: true,
        tolerated: [],
        events: history.filter((event) => !event.message || keeps(event.message.kind)),
      }).hello(1, 0).hasIdleClocks;
    expect(hasIdleClocks(() => true)).toBe(false);
    expect(hasIdleClocks(() => false)).toBe(false);
    expect(hasIdleClocks((kind) => !/^(?:berkeley|cristian)\./.test(kind))).toBe(true);
  });

  it('opens without start events, and then names the nodes after their ids', () => {
    const { history } = simulate(calm);
    const recording = new Recording({
      lacksSilences: true,
      tolerated: [],
      events: history.filter(({ trueUs }) => trueUs > 3e6),
    });
    expect(recording.run.scenario.nodes.map(({ name, role }) => `${name} ${role}`).sort()).toEqual([
      'node-1 member',
      'node-103 ledger',
      'node-2 member',
      'node-3 member',
    ]);
  });
});
