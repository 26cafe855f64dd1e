/** The recent clock curves that the console retains for viewers that connect later. */
import { describe, expect, it } from 'vitest';
import type { TrueTime } from '../../../shared/core/time.ts';
import type { NodeView } from '../../../shared/monitor/frames/live-frames.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { RecentCurves } from '../../../shared/monitor/recent-curves.ts';
import type { Snapshot } from '../../../shared/monitor/snapshot.ts';
import { createMonitor, type FakeNode, startNodes } from '../../helpers/unit/fake-nodes.ts';

function advance(monitor: Monitor, fakeNodes: Readonly<Record<string, FakeNode>>, at: number): void {
  for (const { upto } of Object.values(fakeNodes)) upto(at);
  monitor.tick(at);
}

/** A snapshot of `nodes` clocks, all of which are `at` ahead. */
const snapshotAt = (at: number, nodes: number): Snapshot => ({
  atUs: at as TrueTime,
  up: new Set(),
  state: {
    nodes: Array.from(
      { length: nodes },
      () =>
        ({
          up: true,
          clock: { errorUs: at, offsetFromLeaderUs: -5, trueOffsetFromLeaderUs: -2, boundUs: 9 },
        }) as NodeView,
    ),
  } as unknown as Snapshot['state'],
});

describe('the recent curves of a monitor', () => {
  it('are empty before the first snapshot', () =>
    expect(createMonitor().recentCurves.frame()).toEqual({ atUs: [], nodes: [] }));

  it('have the chart values of each node at each instant, in cluster order', () => {
    const monitor = createMonitor();
    const fakeNodes = startNodes(monitor, { kmc: 700, mobile: -350_000 });
    monitor.tick(100_000);
    fakeNodes.kmc?.sendSegment({ trueUs: 150_000, errorUs: 0, offsetUs: 40, boundUs: 900 });
    advance(monitor, fakeNodes, 200_000);
    const { atUs, nodes } = monitor.recentCurves.frame();
    expect(atUs).toEqual([100_000, 200_000]);
    expect(nodes.map(({ errorUs }) => errorUs)).toEqual([
      [700, 0],
      [0, 0],
      [0, 0],
      [-350_000, -350_000],
    ]);
    expect(nodes[0]).toEqual({
      errorUs: [700, 0],
      deviationUs: [0, 40],
      boundUs: [1_000, 900],
      driftPpm: [0, 0],
      earlyCorrections: [null, null],
    });
  });

  it('have gaps where a node was down or had no error bound', () => {
    const monitor = createMonitor();
    const fakeNodes = startNodes(monitor, {});
    fakeNodes.mit?.sendSegment({ offsetUs: null, boundUs: null });
    monitor.tick(100_000);
    monitor.handleDisconnect(fakeNodes.kmc?.node ?? expect.fail());
    advance(monitor, fakeNodes, 200_000);
    const { nodes } = monitor.recentCurves.frame();
    expect(nodes[0]).toEqual({
      errorUs: [0, null],
      deviationUs: [0, null],
      boundUs: [1_000, null],
      driftPpm: [0, null],
      earlyCorrections: [null, null],
    });
    expect(nodes[1]).toEqual({
      errorUs: [0, 0],
      deviationUs: [null, null],
      boundUs: [null, null],
      driftPpm: [0, 0],
      earlyCorrections: [null, null],
    });
  });

  it('have no instant twice, even if the snapshot does not advance', () => {
    const monitor = createMonitor();
    startNodes(monitor, {});
    for (const now of [100_000, 200_000, 300_000]) monitor.tick(now);
    expect(monitor.recentCurves.frame().atUs).toEqual([100_000]);
  });
});

describe('a long history', () => {
  it('is cut to one minute', () => {
    const curves = new RecentCurves();
    for (let at = 100_000; at <= 90_000_000; at += 100_000) curves.addSnapshot(snapshotAt(at, 1));
    const { atUs, nodes } = curves.frame();
    expect([atUs[0], atUs.at(-1), atUs.length]).toEqual([30_000_000, 90_000_000, 601]);
    expect(nodes[0]?.errorUs).toEqual(atUs);
  });

  it('is dropped after a minute without snapshots', () => {
    const curves = new RecentCurves();
    for (const at of [1, 2, 100_000_000]) curves.addSnapshot(snapshotAt(at, 1));
    expect(curves.frame().atUs).toEqual([100_000_000]);
  });

  it.each([
    [7, 1],
    [16, 2],
    [100, 7],
  ])('of %i nodes is thinned to one instant in %i, includes the newest, and fits easily in a frame', (nodes, every) => {
    const curves = new RecentCurves();
    for (let at = 1_000_000_000_000; at < 1_000_060_000_000; at += 100_000) curves.addSnapshot(snapshotAt(at, nodes));
    curves.addSnapshot(snapshotAt(1_000_060_000_000, nodes));
    const { atUs } = curves.frame();
    expect(atUs.at(-1)).toBe(1_000_060_000_000);
    expect(new Set(atUs.slice(1).map((at, i) => at - (atUs[i] ?? 0)))).toEqual(new Set([every * 100_000]));
    expect(JSON.stringify(curves.frame()).length).toBeLessThan(256 * 1024);
  });
});
