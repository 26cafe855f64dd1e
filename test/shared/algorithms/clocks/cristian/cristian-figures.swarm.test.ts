/**
 * Cristian's algorithm in numbers: its theoretical bounds and errors, measured over thousands of simulated readings.
 */

import { describe, expect, it } from 'vitest';
import { type NodeId, nodeId } from '../../../../../shared/core/protocol.ts';
import { type Duration, microseconds, milliseconds, ppm, seconds } from '../../../../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../../../shared/runtime/faults/link-rules.ts';
import { ClockCluster, delayed, lan } from '../../../../helpers/sim/clock-cluster.ts';
import { oneReading as usual } from '../../../../helpers/sim/clock-experiment.ts';
import { measureClocks } from '../../../../helpers/sim/measure.ts';
import { amount } from '../../../../helpers/swarm/swarm.ts';

const [client, server] = [nodeId(1), nodeId(2)] as const;
const readings = amount(2_000, 10_000);
const oneReading = { ...usual, runs: readings };
const mean = (xs: readonly number[]): number => xs.reduce((a, x) => a + x, 0) / xs.length;

/** The true offset minus the estimated offset at the end of each second, in milliseconds. */
function errors(cluster: ClockCluster, readings: number, of: NodeId = client): readonly number[] {
  return Array.from({ length: readings }, () => {
    const { offsetFromLeaderUs, trueOffsetFromLeaderUs } = cluster.run(seconds(1), seconds(1)).clock(of);
    return ((trueOffsetFromLeaderUs ?? Number.NaN) - (offsetFromLeaderUs ?? Number.NaN)) / 1_000;
  });
}

describe('the smallest round trip of eight, under delays of 5 to 25 ms', () => {
  const measured = measureClocks(oneReading);

  it('bounds the true offset in each of thousands of readings', () => {
    expect(measured.clock.samples).toBe(readings);
    expect(measured.clock.contained).toBe(readings);
    expect(measured.verdicts.map((v) => v.verdict)).toEqual(['holds', 'holds']);
  });

  it('has the error bound and the error that theory predicts', () => {
    expect(Math.abs(measured.clock.boundMeanUs / 9_230 - 1)).toBeLessThan(0.02);
    expect(Math.abs(measured.clock.errorRmsUs / 2_720 - 1)).toBeLessThan(0.05);
  });

  it('has a tighter bound if the minimum delay is known', () => {
    const known = measureClocks({ ...oneReading, leastDelay: milliseconds(5) });
    expect(known.clock.contained).toBe(readings);
    expect(Math.abs(known.clock.boundMeanUs / 4_230 - 1)).toBeLessThan(amount(0.04, 0.02));
  });

  it('is beaten by the intersection of all samples, whose error is at most 0.6 of its own', () => {
    const all = measureClocks({ ...oneReading, estimator: 'intersection' });
    expect(all.clock.contained).toBe(readings);
    expect(all.clock.errorRmsUs).toBeLessThanOrEqual(0.6 * measured.clock.errorRmsUs);
  });

  it('costs two messages for each exchange, exactly', () => {
    expect(measured.messages['cristian.request']).toEqual({
      attempted: 8 * readings,
      delivered: 8 * readings,
      dropped: 0,
      unanswered: 0,
    });
    expect(measured.delivered).toBe(16 * readings);
  });
});

describe('paths that take 5 to 25 ms out and 25 to 45 ms back', () => {
  const asymmetric: readonly LinkRule[] = [
    { does: 'delay', from: [client], delay: lan },
    { does: 'delay', delay: uniformDelay(milliseconds(25), milliseconds(45)) },
  ];
  const cluster = (estimator: 'single' | 'min-rtt' | 'intersection') =>
    new ClockCluster({
      rule: 'cristian',
      members: [{}, {}],
      rules: asymmetric,
      cristian: { estimator, period: seconds(1) },
    });

  it.each([
    ['single', 1_500],
    ['min-rtt', 700],
    ['intersection', 700],
  ] as const)('bias the %s estimator by 10 ms, within its bound', (estimator, readings) => {
    const skewed = cluster(estimator);
    skewed.run(seconds(2));
    expect(Math.abs(Math.abs(mean(errors(skewed, readings))) - 10)).toBeLessThan(0.3);
    expect(skewed.failed()).toEqual([]);
  });

  it('show nearly always that a minimum delay of 15 ms is a false assumption', () => {
    const runs = amount(60, 300);
    const flagged = Array.from({ length: runs }, (_, seed) => {
      const one = new ClockCluster({
        seed,
        rule: 'cristian',
        members: [{}, {}],
        rules: asymmetric,
        cristian: { leastDelay: milliseconds(15) },
      });
      one.run(seconds(1.4));
      return (
        one.events('cristian.failed').some((e) => e.reason === 'contradiction') ||
        one.verdictOn('clock.bound') === 'bug'
      );
    });
    expect(flagged.filter((f) => f).length).toBeGreaterThan(amount(0.8, 0.9) * runs);
  });
});

describe('a device that accepts round trips of at most 20 ms', () => {
  it('needs eight attempts for a reading, and then has an error bound of 5 ms', () => {
    const cluster = new ClockCluster({
      rule: 'cristian',
      members: [{}, {}],
      cristian: {
        samples: 1,
        attempts: 100,
        acceptWithin: milliseconds(20),
        leastDelay: milliseconds(5),
        period: seconds(5),
        discipline: 'offset',
      },
    });
    const wanted = amount(1_000, 2_500);
    cluster.run(seconds(5 * wanted), seconds(100));
    const readings = cluster.events('cristian.read');
    expect(readings.length).toBeGreaterThan(0.98 * wanted);
    expect(Math.abs(mean(readings.map((r) => r.attempts)) / 8 - 1)).toBeLessThan(0.05);
    expect(readings.filter((r) => r.attempts <= 35).length / readings.length).toBeGreaterThan(0.985);
    expect(Math.max(...readings.map((r) => r.error))).toBeLessThanOrEqual(5_008);
    expect(cluster.failed()).toEqual([]);
  });
});

describe('a client that is cut off', () => {
  const cut: readonly LinkRule[] = [{ does: 'cut' }];
  const rho = ppm(50);
  const createCluster = () =>
    new ClockCluster({
      rule: 'cristian',
      rho,
      members: [{ offset: milliseconds(80), drift: ppm(50) }, { drift: ppm(-50) }],
      cristian: { voidAfter: seconds(90), discipline: 'offset' },
    });

  it('widens its error bound by 6 ms in a minute, and the bound stays correct', () => {
    const cluster = createCluster().run(seconds(10));
    cluster.sim.setLinkRules(cut);
    cluster.run(seconds(1));
    const before = cluster.clock(client).boundUs ?? Number.NaN;
    cluster.run(seconds(60));
    const { boundUs, offsetFromLeaderUs, trueOffsetFromLeaderUs } = cluster.clock(client);
    expect(Math.abs(((boundUs ?? Number.NaN) - before) / 6_000 - 1)).toBeLessThan(0.01);
    expect(Math.abs((offsetFromLeaderUs ?? Number.NaN) - (trueOffsetFromLeaderUs ?? Number.NaN))).toBeLessThanOrEqual(
      boundUs ?? 0,
    );
    expect(cluster.failed()).toEqual([]);
  });

  it('runs free after three periods, and reports no bound after `voidAfter`', () => {
    const cluster = createCluster().run(seconds(10));
    cluster.sim.setLinkRules(cut);
    cluster.run(seconds(120));
    expect(cluster.events('clock.status', client).map((e) => e.status)).toEqual([
      'synchronized',
      'free-running',
      'unknown',
    ]);
    const [, free, unknown] = cluster.events('clock.status', client);
    expect((unknown?.trueUs ?? 0) - (free?.trueUs ?? 0)).toBeGreaterThan(89_990_000);
    expect(cluster.clock(client)).toMatchObject({ offsetFromLeaderUs: null, boundUs: null });
    expect(cluster.failed()).toEqual([]);
  });

  it('is synchronized again by the next reading', () => {
    const cluster = createCluster().run(seconds(10));
    cluster.sim.setLinkRules(cut);
    cluster.run(seconds(20));
    cluster.sim.setLinkRules(delayed(lan));
    cluster.run(seconds(5));
    expect(cluster.events('clock.status', client).map((e) => e.status)).toEqual([
      'synchronized',
      'free-running',
      'synchronized',
    ]);
  });
});

describe('a correction', () => {
  it.each<[string, Duration]>([
    ['by a step', milliseconds(-420)],
    ['by a slew', milliseconds(80)],
  ])('is applied to the clock: %s', (_, offset) => {
    const cluster = new ClockCluster({
      rule: 'cristian',
      members: [{ offset }, {}],
      rules: delayed(constantDelay(milliseconds(10))),
    });
    const apart = () => cluster.clock(client).errorUs - cluster.clock(server).errorUs;
    cluster.run(milliseconds(400));
    expect(apart()).toBe(offset);
    cluster.run(seconds(5));
    // The estimate includes half of the possible drift during the round trip, even if the clocks do not drift.
    expect(Math.abs(apart())).toBeLessThanOrEqual(5);
    const { clock, raw, pending } = cluster.sim.process(client).reading();
    const corrected = cluster.events('cristian.read', client).reduce((sum, e) => sum + e.by, 0);
    expect(clock - raw + pending).toBe(microseconds(corrected));
  });
});
