import { describe, expect, it } from 'vitest';
import { type Experiment, type PreparedExperiment, prepareExperiment } from '../../../../../../services/web/simulation/experiment/experiment.ts';
import { landingExperiment, landingSpeed, landingStartUs, requiredUntilUs } from '../../../../../../services/web/simulation/experiment/landing.ts';
import { SimulatedCluster } from '../../../../../../services/web/simulation/worker/cluster.ts';
import { Recording } from '../../../../../../services/web/simulation/worker/recording.ts';
import { StandbyRun, standbyLagUs } from '../../../../../../services/web/simulation/worker/standby-run.ts';
import type { HistoryEvent } from '../../../../../../shared/history.ts';
import { scenarios } from '../../../../../../shared/scenario/catalog/index.ts';
import { digestOf } from '../../../../../../shared/sim/digest.ts';
import { historyIn } from '../../../../../released-history.ts';

const calm: Experiment = { scenario: { nodes: 3, thinkMs: 400, spanS: 6 }, edits: [] };

function played(experiment: Experiment): SimulatedCluster {
  const found = prepareExperiment(experiment, scenarios);
  if (!found.ok) throw new Error(found.errors.join());
  const cluster = new SimulatedCluster(found);
  while (!cluster.isOver) cluster.tick();
  return cluster;
}
const until = (events: readonly HistoryEvent[], us: number): string => digestOf(events.filter(({ trueUs }) => trueUs < us));
type Received = Extract<HistoryEvent, { kind: 'message.received' }>;
const received = (events: readonly HistoryEvent[]): readonly Received[] => events.filter((event) => event.kind === 'message.received');

describe('an experiment', () => {
  it('is what it was until something is done, and again once that is taken back', () => {
    const { history } = played(calm);
    const edited = played({ ...calm, edits: ['3s kill tapmi'] }).history;
    expect(until(edited, 3e6)).toBe(until(history, 3e6));
    expect(digestOf(edited)).not.toBe(digestOf(history));
    expect(digestOf(played(calm).history)).toBe(digestOf(history));
  });

  it('scrambles the clocks of the followers', () => {
    const { history } = played({ ...calm, edits: ['4s scramble'] });
    const farOff = history.filter((event) => event.kind === 'clock.line' && event.trueUs === 4e6 && Math.abs(event.errorUs) > 200_000);
    expect(new Set(farOff.map(({ node }) => node))).toEqual(new Set([1, 2]));
  });

  it('does something to one message, and to no other that was sent by then', () => {
    const { history } = played(calm);
    const names = new Map<number, string>([
      [1, 'kmc'],
      [2, 'mit'],
      [3, 'tapmi'],
    ]);
    const one = received(history).find(({ trueUs, message }) => trueUs > 3e6 && message.kind.startsWith('berkeley')) as Received;
    const sent = one.trueUs - one.delayUs;
    const line = (does: string): string => `${sent}us ${does} ${one.message.kind} ${names.get(one.from)}:${names.get(one.node)} ${one.delayUs}us`;
    const [dropped, delayed, doubled] = ['drop', 'delay', 'duplicate'].map((does) => played({ ...calm, edits: [line(does)] }).history);
    const alike = (events: readonly HistoryEvent[] = []) =>
      received(events).filter((event) => event.from === one.from && event.node === one.node && event.sentLamport === one.sentLamport);
    expect(alike(dropped)).toEqual([]);
    expect(alike(delayed).map(({ delayUs }) => delayUs)).toEqual([one.delayUs + 100_000]);
    expect(alike(doubled)).toHaveLength(2);
    const others = received(history).filter((event) => event !== one && event.trueUs - event.delayUs <= sent);
    const arrivals = new Set(received(dropped ?? []).map(({ from, node, trueUs }) => `${from} ${node} ${trueUs}`));
    expect(others.filter(({ from, node, trueUs }) => !arrivals.has(`${from} ${node} ${trueUs}`))).toEqual([]);
  });

  it.each(['3142ms kill tapmi', '3250ms pause kmc 1s', '3142ms partition kmc/mit,tapmi 1s', '3142ms switch mutex=raymond', '3500ms elect kmc'])(
    'is the same whether it goes on from where it was, or begins anew: %s',
    (line) => {
      const ready = new StandbyRun(calm, scenarios);
      expect(ready.advance(3.3e6 - standbyLagUs, () => true)).toBe(true);
      const next = { ...calm, edits: [line] };
      const { cluster } = ready.continueWith(next) ?? {};
      while (cluster?.isOver === false) cluster.tick();
      expect(cluster && digestOf(cluster.history)).toBe(digestOf(played(next).history));
      expect(new StandbyRun(calm, scenarios).continueWith({ ...next, seed: 5 })).toBeUndefined();
    },
  );

  it('goes on from what was computed before it was asked for', () => {
    const ready = new StandbyRun(calm, scenarios);
    ready.advance(1e6, () => true);
    const { cluster, frames = [] } = ready.continueWith(calm) ?? {};
    const anew = new SimulatedCluster(prepareExperiment(calm, scenarios) as PreparedExperiment);
    const told = [...frames];
    while (cluster?.isOver === false) told.push(...cluster.tick());
    const expected = [];
    while (!anew.isOver) expected.push(...anew.tick());
    expect(told).toEqual(expected);
  });

  it('has the leader switch what everybody runs', () => {
    const { history } = played({ ...calm, edits: ['2s switch mutex=ricart-agrawala'] });
    expect(new Set(history.flatMap((event) => (event.kind === 'node.switched' ? [event.mutex] : [])))).toEqual(new Set(['ricart-agrawala']));
  });

  it.each<[Experiment, string]>([
    [{ scenario: 'nowhere', edits: [] }, 'there is no scenario nowhere'],
    [{ ...calm, edits: ['3s kill nobody'] }, 'there is no node nobody'],
    [{ ...calm, edits: ['3s dance kmc'] }, 'there is no verb dance'],
    [{ ...calm, edits: ['3s switch mutex=none'] }, 'switch needs what to run instead'],
    [{ ...calm, edits: ['soon kill kmc'] }, 'a line begins with when it happens'],
  ])('says what is wrong with %j', (experiment, why) => {
    const found = prepareExperiment(experiment, scenarios);
    expect(found.ok ? '' : found.errors.join()).toContain(why);
  });
});

describe('the front page', () => {
  const cluster = new SimulatedCluster(prepareExperiment(landingExperiment, []) as PreparedExperiment);
  const frames: ReturnType<typeof cluster.tick>[number][] = [];
  while (cluster.uptoUs < landingStartUs + 30e6 * landingSpeed) frames.push(...cluster.tick());

  it('begins with a leader, and needs little of the run for that', () => {
    const picture = frames.findLast((frame) => frame.type === 'tick' && frame.atUs <= landingStartUs);
    expect(picture).toMatchObject({ state: { leader: 'master' } });
    expect(requiredUntilUs(landingStartUs, landingSpeed)).toBeLessThan(1.1e6);
  });

  it('shows a message at nearly every instant', () => {
    let knownUs = landingStartUs;
    let stillUs = 0;
    for (const { trueUs, delayUs } of received(cluster.history).toSorted((a, b) => a.trueUs - a.delayUs - (b.trueUs - b.delayUs))) {
      stillUs = Math.max(stillUs, trueUs - delayUs - knownUs);
      knownUs = Math.max(knownUs, trueUs);
    }
    expect(knownUs).toBeGreaterThan(landingStartUs + 29e6 * landingSpeed);
    expect(stillUs / landingSpeed).toBeLessThan(200_000);
  });
});

describe('a recorded history', () => {
  it('is judged as the run was that left it', () => {
    const { history, run } = played({ scenario: 'split-classic', edits: [] });
    const recording = new Recording(historyIn(history.map((event) => JSON.stringify(event)).join('\n')));
    while (!recording.isOver) recording.tick();
    expect(digestOf(recording.run.history)).toBe(digestOf(run.history));
    expect(recording.between(3e6, 3.1e6).length).toBeGreaterThan(0);
  });

  it('opens as the view History saves it, with what the control room noted itself', () => {
    const cluster = played({ scenario: 'holder-paused', edits: [] });
    const told = cluster.between(0, cluster.uptoUs);
    expect(told.map(({ kind }) => kind)).toContain('node.silent');
    const recording = new Recording(historyIn(told.map((event) => JSON.stringify(event)).join('\n')));
    const plain = ({ kind, node, trueUs }: HistoryEvent) => `${trueUs} ${node} ${kind}`;
    expect(recording.run.history.map(plain)).toEqual(cluster.history.map(plain));
  });

  it('opens without the starts of its nodes, which are then named after their ids', () => {
    const { history } = played(calm);
    const recording = new Recording({ version: 2, events: history.filter(({ trueUs }) => trueUs > 3e6) });
    expect(recording.run.scenario.nodes.map(({ name, role }) => `${name} ${role}`).sort()).toEqual([
      'node-1 member',
      'node-103 ledger',
      'node-2 member',
      'node-3 member',
    ]);
  });
});
