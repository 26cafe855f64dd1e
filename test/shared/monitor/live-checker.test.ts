/** The live clock verdicts, and the cases in which they are inconclusive. */

import { describe, expect, it } from 'vitest';
import { isFailure, type Verdict } from '../../../shared/checkers/verdict.ts';
import { nodeId } from '../../../shared/core/protocol.ts';
import type { Monitor } from '../../../shared/monitor/monitor.ts';
import { createMonitor, type FakeNode, startNodes } from '../../helpers/unit/fake-nodes.ts';

const verdict = (monitor: Monitor, rule: string): Verdict | undefined =>
  monitor.snapshot.state.verdicts.find((v) => v.rule === rule);

function advance(nodes: Readonly<Record<string, FakeNode>>, monitor: Monitor, at: number): void {
  for (const { node, upto } of Object.values(nodes)) if (node.connected) upto(at);
  monitor.tick(at);
}

describe('clock.bound', () => {
  it('holds while every error bound is correct, and counts the readings', () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, { kmc: 700 });
    advance(nodes, monitor, 100_000);
    advance(nodes, monitor, 200_000);
    expect(verdict(monitor, 'clock.bound')).toMatchObject({
      verdict: 'holds',
      detail: expect.stringMatching(/^(\d+) of \1 readings were within their error bound$/),
    });
  });

  it('is a bug if a bound is wrong at only one end of a segment, and remains a bug', () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    advance(nodes, monitor, 100_000);
    // The clock drifts out of its bound, and has a correct bound again before the next snapshot.
    nodes.kmc?.sendSegment({ trueUs: 110_000, errorUs: 0, ratePpm: 150, offsetUs: 0, offsetPpm: 0, boundUs: 5 });
    nodes.kmc?.sendSegment({ trueUs: 210_000, errorUs: 15, offsetUs: -15, boundUs: 5 });
    advance(nodes, monitor, 300_000);
    advance(nodes, monitor, 400_000);
    expect(verdict(monitor, 'clock.bound')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('kmc reports an offset of 0 ms ±0.005 ms, but the true offset is +0.015 ms'),
    });
    expect(monitor.violations('clock.bound', 'bug')).toBe(1);
  });

  it("is a bug if the leader's clock moves out of a follower's bound", () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    advance(nodes, monitor, 100_000);
    nodes.master?.sendSegment({ trueUs: 150_000, errorUs: 2_000, offsetUs: 0, boundUs: 0 });
    advance(nodes, monitor, 200_000);
    expect(verdict(monitor, 'clock.bound')?.verdict).toBe('bug');
  });

  it('is at risk, and then an expected violation, if a clock drifts more than assumed', () => {
    const monitor = createMonitor(100);
    const nodes = startNodes(monitor, {});
    advance(nodes, monitor, 100_000);
    nodes.kmc?.sendSegment({ trueUs: 110_000, driftPpm: 400, ratePpm: 400, boundUs: 50, boundPpm: 200 });
    advance(nodes, monitor, 200_000);
    expect(verdict(monitor, 'clock.bound')).toMatchObject({
      verdict: 'at-risk',
      detail: expect.stringContaining('400 ppm'),
    });
    advance(nodes, monitor, 900_000);
    expect(verdict(monitor, 'clock.bound')).toMatchObject({
      verdict: 'expected-violation',
      detail: expect.stringContaining('400 ppm'),
    });
  });

  it('checks segments in true-time order, whatever their order of arrival', () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    advance(nodes, monitor, 100_000);
    // The leader steps. Its followers withdraw their bounds before that, and kmc has a new one afterwards. The events
    // of kmc arrive first.
    for (const name of ['kmc', 'mit', 'mobile'])
      nodes[name]?.sendSegment({ trueUs: 140_000, offsetUs: null, boundUs: null });
    nodes.kmc?.sendSegment({ trueUs: 160_000, offsetUs: 2_000 });
    nodes.master?.sendSegment({ trueUs: 150_000, errorUs: 2_000, offsetUs: 0, boundUs: 0 });
    advance(nodes, monitor, 200_000);
    expect(verdict(monitor, 'clock.bound')?.verdict).toBe('holds');
  });

  it('ignores a bound that refers to a former leader', () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    advance(nodes, monitor, 100_000);
    nodes.master?.hello(8);
    nodes.master?.sendSegment({ trueUs: 150_000, errorUs: 90_000, term: '1.5.8' });
    advance(nodes, monitor, 300_000);
    expect(verdict(monitor, 'clock.bound')?.verdict).toBe('holds');
  });
});

describe('clock.bound of a node that was silent for a while', () => {
  /**
   * All nodes except `silent` report for 5.5 s, while the leader slews backwards for four seconds and then forwards.
   */
  function silence(monitor: Monitor, nodes: Readonly<Record<string, FakeNode>>, silent: FakeNode | undefined): void {
    for (let at = 1_000_000; at <= 5_500_000; at += 500_000) {
      if (at === 1_000_000) nodes.master?.sendSegment({ trueUs: at, ratePpm: -500, boundUs: 0 });
      if (at === 5_000_000) nodes.master?.sendSegment({ trueUs: at, ratePpm: 500, errorUs: -2_000, boundUs: 0 });
      for (const node of Object.values(nodes)) if (node !== silent) node.upto(at);
      monitor.tick(at);
    }
    expect(silent && monitor.snapshot.up.has(silent.node.id)).toBe(false);
  }

  /** kmc keeps one segment throughout: its offset is zero, and its error bound grows by `boundPpm`. */
  function paused(boundPpm: number, rule = 'clock.bound'): Verdict | undefined {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    for (const name of ['mit', 'mobile']) nodes[name]?.sendSegment({ trueUs: 50_000, offsetUs: null, boundUs: null });
    nodes.kmc?.sendSegment({ trueUs: 50_000, boundPpm, steadyUs: 1_000, steadyPpm: boundPpm });
    advance(nodes, monitor, 100_000);
    silence(monitor, nodes, nodes.kmc);
    advance(nodes, monitor, 5_600_000);
    expect(monitor.snapshot.up.has(nodes.kmc?.node.id ?? nodeId(0))).toBe(true);
    return verdict(monitor, rule);
  }

  it("does not compare the start of its old segment with the leader's current segment", () => {
    for (const rule of ['clock.bound', 'clock.steady'])
      expect(paused(900, rule)).toMatchObject({
        verdict: 'holds',
        detail: expect.stringMatching(
          rule === 'clock.bound'
            ? /^(\d+) of \1 readings were within their error bound$/
            : /^(\d+) of \1 readings were within their steady-rate bound$/,
        ),
      });
  });

  it('is a bug if its bound has become wrong', () => {
    expect(paused(0)).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('kmc reports an offset of 0 ms ±1.000 ms, but the true offset is +1.250 ms'),
    });
  });
});

describe('clock.monotonic', () => {
  it('is a bug if a clock goes back without a step', () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    nodes.kmc?.sendSegment({ trueUs: 50_000, errorUs: -500 });
    monitor.tick(100_000);
    expect(verdict(monitor, 'clock.monotonic')).toMatchObject({
      verdict: 'bug',
      detail: expect.stringContaining('kmc went back by 0.5 ms'),
    });
  });

  it('allows a step that is recorded, and a new clock of a new incarnation', () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    nodes.kmc?.event('berkeley.adjusted', { how: 'step', by: -500 });
    nodes.kmc?.sendSegment({ trueUs: 150_000, errorUs: -500 });
    nodes.mit?.hello(2);
    nodes.mit?.sendSegment({ trueUs: 150_000, errorUs: -9_000 });
    advance(nodes, monitor, 200_000);
    expect(verdict(monitor, 'clock.monotonic')?.verdict).toBe('holds');
  });
});

it('checks a device that starts late from its current segment onwards', () => {
  const monitor = createMonitor();
  const { mobile, ...nodes } = startNodes(monitor, {}, 'mobile');
  for (const at of [200_000, 400_000, 600_000]) advance(nodes, monitor, at);
  mobile?.hello();
  mobile?.event('node.started', { trueUs: 250_000, name: 'mobile', role: 'device' });
  mobile?.sendSegment({ trueUs: 260_000, errorUs: 10_000, ratePpm: -50_000, offsetUs: null, boundUs: null });
  mobile?.event('message.sent', { trueUs: 270_000, to: 5, message: { kind: 'cristian.request' } });
  mobile?.sendSegment({ trueUs: 460_000 });
  for (const at of [700_000, 800_000]) {
    mobile?.upto(at);
    advance(nodes, monitor, at);
  }
  expect(monitor.snapshot.state.verdicts.filter(isFailure)).toEqual([]);
  mobile?.sendSegment({ trueUs: 810_000, errorUs: -500 });
  mobile?.upto(900_000);
  advance(nodes, monitor, 900_000);
  expect(verdict(monitor, 'clock.monotonic')).toMatchObject({
    verdict: 'bug',
    detail: expect.stringContaining('mobile went back by 0.5 ms'),
  });
});

it('stays conclusive if a device reports early events after the members have reported', () => {
  const monitor = createMonitor();
  const { mobile, ...nodes } = startNodes(monitor, {}, 'mobile');
  for (const at of [200_000, 400_000]) advance(nodes, monitor, at);
  mobile?.hello();
  mobile?.event('election.elected', { trueUs: 50_000, leader: 5, term: { number: 1, node: 5, incarnation: 7 } });
  mobile?.sendSegment({ trueUs: 60_000 });
  mobile?.upto(500_000);
  advance(nodes, monitor, 500_000);
  advance({ ...nodes, ...(mobile && { mobile }) }, monitor, 600_000);
  expect(monitor.snapshot.state.verdicts.filter(isFailure)).toEqual([]);
});

it('names a device whose start event is missing', () => {
  const monitor = createMonitor();
  const nodes = startNodes(monitor, {});
  advance(nodes, monitor, 100_000);
  nodes.mobile?.sendSegment({ trueUs: 110_000, errorUs: 5_000 });
  advance(nodes, monitor, 200_000);
  advance(nodes, monitor, 300_000);
  expect(verdict(monitor, 'clock.bound')?.detail).toContain(
    'mobile reports an offset of 0 ms ±1.000 ms, but the true offset is +5.000 ms',
  );
});

describe('a verdict is inconclusive', () => {
  it.each([
    [3, 'one event of kmc was never received'],
    [12, '10 events of kmc were never received'],
  ])('if events are missing before number %i', (seq, expected) => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {});
    nodes.kmc?.event('clock.status', {}, seq);
    advance(nodes, monitor, 200_000);
    expect(verdict(monitor, 'clock.bound')).toMatchObject({
      verdict: 'inconclusive',
      detail: expect.stringContaining(expected),
    });
  });

  it('if it compares clocks on different hosts', () => {
    const monitor = createMonitor();
    const nodes = startNodes(monitor, {}, 'kmc');
    nodes.kmc?.hello(1, 'elsewhere');
    nodes.kmc?.sendSegment({ offsetUs: null, boundUs: null });
    advance(nodes, monitor, 200_000);
    // Bounds between nodes on one host can still be checked, and monotonicity needs only the node's own host.
    const conclusive = monitor.snapshot.state.verdicts
      .filter((v) => v.verdict !== 'inconclusive')
      .map((v) => `${v.rule} ${v.verdict}`);
    expect(conclusive).toEqual(['clock.bound holds', 'clock.monotonic holds']);
  });
});

it('records a repeated event once', () => {
  const monitor = createMonitor();
  const { kmc } = startNodes(monitor, {});
  const before = monitor.history.newest;
  kmc?.event('clock.status', {}, 1);
  kmc?.event('clock.status', {}, 2);
  kmc?.event('clock.status', {}, 2);
  expect(monitor.history.newest).toBe(before + 1);
});
