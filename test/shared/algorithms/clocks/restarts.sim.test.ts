/** A Berkeley group is synchronised after any member restarts, with every kind of average. */
import { describe, expect, it } from 'vitest';
import { averages, minClocksFor } from '../../../../shared/algorithms/clocks/berkeley/averaging-rules.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../../../shared/core/time.ts';
import { uniformDelay } from '../../../../shared/runtime/faults/delay.ts';
import { ClockCluster, delayed } from '../../../helpers/sim/clock-cluster.ts';

/** The median and the trimmed mean need at least three clocks. */
const cases = averages.flatMap((average) =>
  [2, 3, 5]
    .filter((size) => size >= minClocksFor(average))
    .flatMap((size) => [1, size].map((restarted) => ({ average, size, restarted }))),
);

describe.each(cases)('a group of $size with the average $average', ({ average, size, restarted }) => {
  it(`is synchronised again after member ${restarted} restarts`, () => {
    const members = Array.from({ length: size }, (_, i) => ({
      offset: milliseconds(90 * (i - 1)),
      drift: ppm(100 - 50 * i),
    }));
    const cluster = new ClockCluster({ rule: 'berkeley', members, berkeley: { average } });
    const process = cluster.sim.process(nodeId(restarted));
    cluster.at(seconds(6), () => process.crash()).at(seconds(9), () => process.start());
    cluster.run(seconds(30));
    const clocks = cluster.members.map((id) => cluster.clock(id));
    for (const { boundUs, offsetFromLeaderUs } of clocks) {
      expect(boundUs).toBeLessThan(20_000);
      expect(Math.abs(offsetFromLeaderUs ?? Number.NaN)).toBeLessThan(20_000);
    }
    expect(cluster.verdictOn('clock.bound')).toBe('holds');
    expect(cluster.verdictOn('clock.monotonic')).toBe('holds');
  });
});

it('a member that loses its disk has a new raw clock, and samples of its old clock are not used', () => {
  // The old and the new raw clock differ by 4 ms after a minute at 80 ppm, which is within the uncertainty of an
  // exchange.
  const members = [80, 0, -20, 40, 10].map((drift) => ({ offset: milliseconds(0), drift: ppm(drift) }));
  const cluster = new ClockCluster({
    rule: 'berkeley',
    members,
    rules: delayed(uniformDelay(milliseconds(2), milliseconds(8))),
  });
  const process = cluster.sim.process(nodeId(1));
  cluster.at(seconds(60), () => {
    process.crash();
    process.wipe();
    process.start();
  });
  cluster.run(seconds(80));
  expect(cluster.verdictOn('clock.bound')).toBe('holds');
  expect(cluster.verdictOn('clock.steady')).toBe('holds');
});
