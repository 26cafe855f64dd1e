/**
 * Random clusters under random faults. Every error bound must be correct at every instant, no clock may run backwards,
 * and no correct clock may be reported as disrupted. Drifts stay within rho, and raw clocks have no faults unless a
 * test says so.
 */

import { describe, expect, it } from 'vitest';
import { clusterOf } from '../../../../services/launcher/cluster.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { milliseconds, ppm, seconds } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import type { Role } from '../../../../shared/runtime/node/node.ts';
import { ClockCluster, delayed } from '../../../helpers/sim/clock-cluster.ts';
import { runRandomClocks } from '../../../helpers/sim/random-clocks.ts';
import { isReplay, swarm } from '../../../helpers/swarm/swarm.ts';

/**
 * Invariants that may be violated with correct clocks: the plain mean has no guard against outliers, and rates may
 * change within rho.
 */
const mayBeViolated = ['berkeley.average', 'clock.steady'];

/** The problems found in a run. */
function findProblems(cluster: ClockCluster): readonly string[] {
  const verdicts = cluster
    .verdicts()
    // Very noisy readings can put a leader far off, and a follower may miss its announcement.
    .filter((v) => v.verdict !== 'expected-violation' || v.cause?.assumption !== 'announced-slew')
    .filter((v) => isFailure(v) || (v.verdict !== 'holds' && !mayBeViolated.includes(v.rule)));
  const disruptions = cluster.events('clock.status').filter((e) => e.status === 'disrupted');
  return [
    ...verdicts.map((v) => `${v.rule} is a ${v.verdict}: ${v.detail}`),
    ...disruptions
      .slice(0, 1)
      .map((e) => `node ${e.node} at ${e.trueUs} us reports a correct clock as disrupted: ${e.why}`),
  ];
}

/** A run in which no follower reported a bound has no such verdict. */
function countCheckedBounds(cluster: ClockCluster): number {
  const { detail = '0' } = cluster.verdicts().find(({ rule }) => rule === 'clock.bound') ?? {};
  return Number.parseInt(detail.split('In all, ').at(-1) ?? '', 10);
}

describe('a swarm of random clusters', () => {
  it('keeps every error bound correct, sets no clock back, and reports no correct clock as disrupted', () => {
    const totals = { bounds: 0, rounds: 0, readings: 0, crashes: 0, lost: 0, stale: 0 };
    swarm(150, (seed) => {
      const cluster = runRandomClocks(seed);
      expect(findProblems(cluster)).toEqual([]);
      totals.bounds += countCheckedBounds(cluster);
      totals.rounds += cluster.events('berkeley.round-finished').length;
      totals.readings += cluster.events('cristian.read').length + cluster.events('marzullo.selected').length;
      totals.crashes += cluster.events('node.stopped').length;
      totals.lost += cluster.events('message.dropped').length;
      totals.stale += cluster.events('berkeley.ignored').length + cluster.events('cristian.ignored').length;
    });
    // The swarm proves little unless these things happen often.
    if (isReplay) return;
    expect(totals.bounds).toBeGreaterThan(50_000);
    for (const count of [totals.rounds, totals.readings, totals.lost, totals.stale]) expect(count).toBeGreaterThan(500);
    expect(totals.crashes).toBeGreaterThan(100);
  });

  /**
   * Regression seeds. A frozen clock, or one that had jumped, gave a device with several servers a narrow interval
   * inside all the other intervals.
   */
  it.each([200_001, 200_013])('finds no bug with seed %d', (seed) => {
    expect(runRandomClocks(seed, true).verdicts().filter(isFailure)).toEqual([]);
  });

  it('explains every wrong error bound by a broken assumption while raw clocks jump, freeze and wander', () => {
    const totals = { bounds: 0, disruptions: 0 };
    swarm(60, (seed) => {
      const cluster = runRandomClocks(seed, true);
      expect(cluster.verdicts().filter(isFailure)).toEqual([]);
      totals.bounds += countCheckedBounds(cluster);
      totals.disruptions += cluster.events('clock.status').filter(({ status }) => status === 'disrupted').length;
    });
    if (isReplay) return;
    expect(totals.bounds).toBeGreaterThan(10_000);
    expect(totals.disruptions).toBeGreaterThan(20);
  });
});

describe('the cluster of `npm start`', () => {
  const clocksOf = (of: Role) =>
    clusterOf().flatMap(({ role, offsetMs, driftPpm }) =>
      role === of ? [{ offset: milliseconds(offsetMs), drift: ppm(driftPpm.real) }] : [],
    );

  it.each(['berkeley', 'cristian'] as const)('has a spread below 0.3 ms after a minute of %s, in most runs', (rule) => {
    const spreads = Array.from({ length: 21 }, (_, seed) => {
      const rules = delayed(uniformDelay(milliseconds(2), milliseconds(8)));
      const cluster = new ClockCluster({
        seed,
        rule,
        rules,
        members: clocksOf('member'),
        devices: clocksOf('device'),
      }).run(seconds(60));
      const errors = cluster.ids.map((id) => cluster.clock(id).errorUs);
      return Math.max(...errors) - Math.min(...errors);
    });
    expect(spreads.toSorted((a, b) => a - b)[10]).toBeLessThan(300);
  });
});
