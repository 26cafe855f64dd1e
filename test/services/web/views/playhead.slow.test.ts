/**
 * At any instant, the header, the status line, the topology and the space-time diagram agree on the running nodes, the
 * leaders and the faults.
 */
import { describe, expect, it } from 'vitest';
import { sceneOf } from '../../../../services/web/components/spacetime/scene.ts';
import { shownActivityOf } from '../../../../services/web/data/analysis/activity.ts';
import { statusLineOf } from '../../../../services/web/data/analysis/status-line.ts';
import { prepareExperiment } from '../../../../services/web/data/simulation/experiment/experiment.ts';
import { SimulatedCluster } from '../../../../services/web/data/simulation/worker/cluster.ts';
import { Store } from '../../../../services/web/data/state/store.ts';
import { families, familyOf } from '../../../../services/web/styles/message-style.ts';
import { between, pick, stream } from '../../../../shared/core/random.ts';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import { eventsForViewers } from '../../../../shared/monitor/viewer-data.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { createSimulatedConsole } from '../../../helpers/browser/simulated-console.ts';

const spanS = 9;
const faults = [
  [1, 'kill master'],
  [2, 'restart master'],
  [3, 'partition kmc,mit,tapmi/sols,master 3s'],
  [5, 'kill tapmi'],
] as const;

function storeInTab(scenario: unknown, edits: readonly string[] = []): Store {
  const experiment = prepareExperiment({ scenario, edits }, scenarios);
  if (!experiment.ok) throw new Error(experiment.errors.join());
  const cluster = new SimulatedCluster(experiment);
  const store = new Store();
  store.apply(cluster.hello(1, 0), 0);
  while (!cluster.isOver) for (const frame of cluster.tick()) store.apply(frame, 0);
  return store;
}

/** The frames of a viewer without the operator token: few snapshots, and the list of faults once a second. */
async function liveStore(): Promise<Store> {
  const { monitor, router, hello, advance } = createSimulatedConsole();
  const store = new Store();
  store.apply({ type: 'hello', ...hello, wallUs: 0, can: null }, 0);
  let cursor = 0;
  for (let tick = 0; tick < spanS * 4; tick += 1) {
    for (const [atS, line] of faults) {
      const [verb, ...args] = line.split(' ');
      if (tick === atS * 4) expect(await router.execute({ id: `${tick}`, verb, args })).toMatchObject({ ok: true });
    }
    advance(0.3);
    const { atUs, state } = monitor.snapshot;
    store.apply({ type: 'state', atUs, state: structuredClone(state) }, 0);
    const { events, next } = monitor.history.after(cursor, 10_000);
    cursor = next;
    store.apply({ type: 'events', events: eventsForViewers(events) }, 0);
    store.apply({ type: 'journal', ...monitor.journal }, 0);
    const messages = monitor.messages.after(store.messages.uptoUs);
    if (messages !== undefined) store.apply({ type: 'messages', ...messages }, 0);
  }
  return store;
}

/** What the diagram draws under the playhead. */
function inDiagram(store: Store, atUs: number) {
  const rows = store.hello.value.cluster.map(({ id, name }) => ({ id, name, hue: 0, y: id }));
  const scene = sceneOf({ fromUs: atUs - 100, usPerPx: 1, width: 200 }, rows, { ...store, wallUs: 0, families });
  const isAtPlayhead = ({ from, to }) => from <= 100 && to > 100;
  const names = (kind: string) =>
    scene.spans.filter((span) => span.bar.kind === kind && isAtPlayhead(span)).map(({ row }) => row.name);
  return {
    up: names('up'),
    leaders: names('leads'),
    isPartitioned: scene.faults.some((band) => band.isPartition && isAtPlayhead(band)),
  };
}

describe.each([
  ['a live cluster', liveStore],
  [
    'a run in the tab',
    async () =>
      storeInTab(
        { nodes: 5, spanS },
        faults.map(([atS, line]) => `${atS}s ${line}`),
      ),
  ],
])('%s', (title, createRun) => {
  it('looks the same in every part of the page, whether paused, scrubbed or slowed', async () => {
    const store = await createRun();
    const random = stream(1, title);
    const changes = store.events
      .between(0, spanS * 1e6)
      .filter(({ kind }) => /^(?:node\.|election\.elected)/.test(kind));
    const leaderCounts = new Set<number>();
    let nowMs = 0;
    for (let i = 0; i < 200; i += 1) {
      // Half of the instants are close to a change, where a snapshot is out of date.
      const startUs = Math.max(
        0,
        Math.round(
          i % 2 === 0 ? between(random, 0, 8e6) : pick(random, changes).trueUs + between(random, -3_000, 3_000),
        ),
      );
      if (i % 4 < 2) store.playback.seek(startUs);
      else store.playback.play(startUs, pick(random, [0.02, 0.1]), nowMs);
      for (let frame = 0; frame < 4; frame += 1, nowMs += 16) {
        store.updateDisplay(nowMs);
        const atUs = store.playback.at(nowMs);
        const state = store.shown.value;
        const { up, leaders, isPartitioned } = inDiagram(store, atUs);
        const where = `at ${atUs}`;
        leaderCounts.add(leaders.length);
        const names = (nodes) => nodes.map(({ name }) => name);
        expect({ up: names(state.nodes.filter((node) => node.up)), leaders: names(leadersOf(state)) }, where).toEqual({
          up,
          leaders,
        });
        expect(names(state.nodes.filter((node) => shownActivityOf(node, store.lanes, atUs) !== 'down')), where).toEqual(
          up,
        );
        expect(
          state.faults.some(({ verb }) => verb === 'partition'),
          where,
        ).toBe(isPartitioned);
        const { text } = statusLineOf(state, () => undefined, atUs);
        if (leaders.length === 0) expect(text, where).toMatch(/here is no leader/);
        else if (leaders.length === 1) expect(text, where).toContain(`${leaders[0]} is the leader`);
        else
          expect(
            text
              .split(' are leaders at the same time')[0]
              .split(/, | and /)
              .sort(),
            where,
          ).toEqual(leaders.toSorted());
        if (up.length < state.nodes.length || isPartitioned) expect(text, where).not.toContain('All is well');
      }
    }
    expect([...leaderCounts]).toEqual(expect.arrayContaining([0, 1, 2]));
  });
});

describe('the span of the last election', () => {
  it.each([
    ['bully-10-crashed', 28],
    ['ring-678-crashed', 10],
  ])('of %s starts with it, and ends with the last of its %i messages', (scenario, count) => {
    const store = storeInTab(scenario);
    const { fromUs, toUs } = store.journal.lastAt('election', Number.POSITIVE_INFINITY);
    const delivered = store.messages
      .between(0, 1e9)
      .filter(({ kind, outcome }) => familyOf(kind) === 'election' && outcome === 'received');
    expect(delivered).toHaveLength(count);
    expect([fromUs, toUs]).toEqual([150_000, Math.max(...delivered.map(({ sentUs, delayUs }) => sentUs + delayUs))]);
  });

  it('is that of the last one before an instant', () => {
    const store = storeInTab({ nodes: 3, spanS: 4 }, ['1s kill tapmi', '3s restart tapmi']);
    const secondsOf = (untilUs: number) =>
      ['fromUs', 'toUs'].map((end) => Math.floor(store.journal.lastAt('election', untilUs)[end] / 1e6));
    expect([2_000_000, 2_900_000, 3_900_000].map(secondsOf)).toEqual([
      [0, 0],
      [2, 2],
      [3, 3],
    ]);
    expect(store.journal.lastAt('election', -1)).toBeUndefined();
  });
});

it('shows a late viewer the present nodes and leader, and the earlier leader', () => {
  const timeline = [
    { at: 1e6, verb: 'kill', node: 'master' },
    { at: 3e6, verb: 'kill', node: 'kmc' },
    { at: 4e6, verb: 'restart', node: 'kmc' },
  ];
  const { monitor, hello, advance } = createSimulatedConsole({ timeline });
  advance(6);
  const { atUs, state } = monitor.snapshot;
  const store = new Store();
  store.apply({ type: 'hello', ...hello, wallUs: 0, can: null }, 0);
  store.apply({ type: 'backlog', ...monitor.backlog.view() }, 0);
  store.apply({ type: 'state', atUs, state }, 0);
  const outlineOf = ({ nodes }) => nodes.map(({ name, up, leader }) => `${name} ${up} ${leader === name}`);
  expect(state.leader).toBe('sols');
  expect(outlineOf(store.shown.value)).toEqual(outlineOf(state));
  expect(store.lanes.bars(5, 'leads')).toMatchObject([{ toUs: expect.closeTo(1e6, -5.5) }]);
});
