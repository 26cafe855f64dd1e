/**
 * Berkeley's algorithm in numbers: the lab sheet's example, outliers, majorities, convergence, and the message cost of
 * a round.
 */
import { describe, expect, it } from 'vitest';
import type { Average } from '../../../../shared/algorithms/clocks/berkeley/averaging-rules.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { between, stream } from '../../../../shared/core/random.ts';
import { milliseconds, ppm, seconds } from '../../../../shared/core/time.ts';
import { constantDelay, uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { ClockCluster, delayed } from '../../../helpers/sim/clock-cluster.ts';

const minutes = (n: number) => seconds(60 * n);
const deliveredCount = (cluster: ClockCluster): number =>
  [...cluster.sim.counts.values()].reduce((n, c) => n + c.delivered, 0);

describe('the clocks of the lab sheet: 3:00 at the coordinator, 2:50 and 3:25', () => {
  const cluster = new ClockCluster({
    rule: 'berkeley',
    members: [{ offset: minutes(-10) }, { offset: minutes(25) }, {}],
    rules: [],
    berkeley: { average: 'mean', probes: 1 },
  }).run(seconds(1));

  it('are moved by +15, -20 and +5 minutes, exactly', () => {
    const moved = cluster.events('berkeley.adjusted').map((e) => [e.node, e.by]);
    expect(moved.toSorted(([a = 0], [b = 0]) => a - b)).toEqual([
      [1, minutes(15)],
      [2, minutes(-20)],
      [3, minutes(5)],
    ]);
    expect(cluster.members.map((id) => cluster.clock(id).errorUs)).toEqual([minutes(5), minutes(5), minutes(5)]);
  });

  it('cost six messages for two clients', () => expect(deliveredCount(cluster)).toBe(6));
});

/**
 * A synchronised group without delay or drift, whose clocks are then stepped by `offsets` milliseconds. The last member
 * leads.
 */
function steppedCluster(average: Average, offsets: readonly number[]): ClockCluster {
  const cluster = new ClockCluster({
    rule: 'berkeley',
    members: [...offsets, 0].map(() => ({})),
    rules: [],
    berkeley: { average },
  });
  cluster.run(seconds(3));
  for (const [i, ms] of offsets.entries())
    cluster.sim.process(nodeId(i + 1)).applyClockFault({ fault: 'step', by: milliseconds(ms) });
  return cluster.run(seconds(2));
}
const lastAdjustments = (cluster: ClockCluster): readonly number[] =>
  cluster.members.map((id) => cluster.events('berkeley.adjusted', id).at(-1)?.by ?? Number.NaN);

describe('a synchronised group in which one clock is wrong by a minute', () => {
  it('moves by a third of a millisecond with the gamma average, and the outlier moves by a minute', () => {
    expect(lastAdjustments(steppedCluster('gamma', [3, -4, 60_000]))).toEqual([-3_333, 3_667, -60_000_333, -333]);
  });

  it('moves by a quarter of a minute with the plain mean', () => {
    expect(lastAdjustments(steppedCluster('mean', [3, -4, 60_000])).at(-1)).toBe(14_999_750);
  });
});

describe('if no majority of the clocks agrees', () => {
  it.each([
    [[500, 1_000], 'no majority of clocks agree (1 of 3)'],
    [[1, 100, 101], 'no majority of clocks agree (2 of 4)'],
    [[1, 200, 300, 400], 'no majority of clocks agree (2 of 5)'],
  ])('clocks at 0 and %j ms are not adjusted, and the round is reported as refused', (offsets, reason) => {
    const cluster = steppedCluster('gamma', offsets);
    expect(cluster.events('berkeley.round-refused').map((e) => e.reason)).toEqual([reason]);
    expect(cluster.members.map((id) => cluster.clock(id).errorUs)).toEqual([...offsets.map((ms) => ms * 1_000), 0]);
  });
});

describe('five clocks within half a second of each other, drifting by up to 50 ppm', () => {
  const [rho, period] = [ppm(50), seconds(10)];
  const random = stream(10, 'clocks');
  const members = Array.from({ length: 5 }, () => ({
    offset: milliseconds(between(random, -500, 500)),
    drift: ppm(between(random, -50, 50)),
  }));
  const cluster = new ClockCluster({ rule: 'berkeley', rho, members, berkeley: { period } });

  it('differ by at most their error bounds from the second round on, whenever no clock is slewing', () => {
    cluster.run(seconds(20));
    const [readingError, slewing] = [new Map<number, number>(), new Map<number, boolean>()];
    const slack: number[] = [];
    for (let seen = 0; cluster.sim.now() < seconds(600); seen = cluster.history.length) {
      cluster.run(milliseconds(500));
      for (const event of cluster.history.slice(seen)) {
        if (event.kind === 'berkeley.sampled') readingError.set(event.of, event.error);
        if (event.kind === 'clock.line') slewing.set(event.node, event.slewing);
      }
      if ([...slewing.values()].includes(true)) continue;
      const clocks = cluster.members.map((id) => ({
        error: cluster.clock(id).errorUs,
        misread: readingError.get(id) ?? 0,
      }));
      for (const a of clocks)
        for (const b of clocks.filter((c) => c.error < a.error))
          slack.push(a.misread + b.misread + (2 * rho * period) / 1e6 - (a.error - b.error));
    }
    expect(slack.length).toBeGreaterThan(3_000);
    expect(Math.min(...slack)).toBeGreaterThanOrEqual(0);
    expect(cluster.failed()).toEqual([]);
  });

  it('cost 2ms + s = 44 messages a round, exactly', () => {
    expect(cluster.events('berkeley.round-finished').length).toBeGreaterThanOrEqual(60);
    expect(new Set(roundCosts(cluster))).toEqual(new Set([44]));
  });
});

/** The number of messages sent between the end of each round and the end of the next. */
function roundCosts(cluster: ClockCluster): readonly number[] {
  const ends = cluster.history.flatMap(({ kind }, i) => (kind === 'berkeley.round-finished' ? [i] : []));
  const sent = (from: number, to: number): number =>
    cluster.history.slice(from, to).filter(({ kind }) => kind === 'message.sent').length;
  return ends.slice(1).map((end, i) => sent(ends[i] ?? 0, end));
}

describe('the cost of a round', () => {
  it.each([
    [1, 1, 'strip'],
    [4, 1, 'strip'],
    [4, 3, 'offset'],
    [6, 5, 'strip'],
  ] as const)('for %d peers with %d probes each is 2ms + s, with the discipline %s', (s, m, discipline) => {
    const members = Array.from({ length: s + 1 }, () => ({}));
    const cluster = new ClockCluster({ rule: 'berkeley', members, berkeley: { probes: m, discipline } }).run(
      seconds(8.9),
    );
    const each = 2 * m * s + s;
    expect(roundCosts(cluster).slice(0, 3)).toEqual([each, each, each]);
  });
});

describe('a group of clocks that drift by +100, +50, 0 and -50 ppm', () => {
  it('runs at the mean of their rates: 15 ms fast in ten minutes', () => {
    const members = [100, 50, 0, -50].map((rate) => ({ drift: ppm(rate) }));
    const cluster = new ClockCluster({
      rule: 'berkeley',
      members,
      rules: delayed(constantDelay(milliseconds(10))),
      berkeley: { period: seconds(10) },
    });
    const error = (): number => cluster.members.reduce((sum, id) => sum + cluster.clock(id).errorUs, 0) / 4;
    cluster.run(seconds(60));
    const before = error();
    cluster.run(seconds(600), seconds(1));
    expect(Math.abs(error() - before - 15_000)).toBeLessThan(1_200);
    expect(cluster.failed()).toEqual([]);
  });
});

describe('five clocks that begin a second apart, over links of 2 to 8 ms', () => {
  it('are within 0.3 ms of each other after a minute, and stay there', () => {
    const members = [
      [480, 80],
      [-500, -60],
      [210, 100],
      [-240, -95],
      [30, 15],
    ].map(([offset = 0, drift = 0]) => ({ offset: milliseconds(offset), drift: ppm(drift) }));
    const links = delayed(uniformDelay(milliseconds(2), milliseconds(8)));
    const cluster = new ClockCluster({ rule: 'berkeley', members, rules: links }).run(seconds(60));
    const spreads = Array.from({ length: 60 }, () => {
      const errors = cluster.run(seconds(1)).members.map((id) => cluster.clock(id).errorUs);
      return Math.max(...errors) - Math.min(...errors);
    });
    expect(Math.max(...spreads)).toBeLessThan(300);
    expect(cluster.failed()).toEqual([]);
  });
});
