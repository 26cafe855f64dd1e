/** A group stays in step, or comes back into step, whichever of its members starts anew and whatever it averages by. */
import { describe, expect, it } from 'vitest';
import { averages, minClocksFor } from '../../shared/clocks/agreement.ts';
import { uniformDelay } from '../../shared/faults/delay.ts';
import { nodeId } from '../../shared/protocol.ts';
import { milliseconds, ppm, seconds } from '../../shared/time.ts';
import { Cluster, delayed } from './cluster.ts';

/** Median and trimmed mean cannot do with fewer than three clocks. */
const cases = averages.flatMap((average) =>
  [2, 3, 5].filter((size) => size >= minClocksFor(average)).flatMap((size) => [1, size].map((restarted) => ({ average, size, restarted }))),
);

describe.each(cases)('a group of $size by the rule $average', ({ average, size, restarted }) => {
  it(`is in step again after member ${restarted} has started anew`, () => {
    const members = Array.from({ length: size }, (_, i) => ({ offset: milliseconds(90 * (i - 1)), drift: ppm(100 - 50 * i) }));
    const cluster = new Cluster({ rule: 'berkeley', members, berkeley: { average } });
    const process = cluster.sim.process(nodeId(restarted));
    cluster.at(seconds(6), () => process.crash()).at(seconds(9), () => process.start());
    cluster.run(seconds(30));
    const clocks = cluster.members.map((id) => cluster.clock(id));
    for (const { boundUs, offsetUs } of clocks) {
      expect(boundUs).toBeLessThan(20_000);
      expect(Math.abs(offsetUs ?? Number.NaN)).toBeLessThan(20_000);
    }
    expect(cluster.finding('clock.bound')).toBe('holds');
    expect(cluster.finding('clock.monotonic')).toBe('holds');
  });
});

it('a member whose disk is lost reads another raw clock, and what was heard of the one before says nothing of it', () => {
  // The two are 4 ms apart after a minute at 80 ppm, no more than exchanges leave open.
  const members = [80, 0, -20, 40, 10].map((drift) => ({ offset: milliseconds(0), drift: ppm(drift) }));
  const cluster = new Cluster({ rule: 'berkeley', members, rules: delayed(uniformDelay(milliseconds(2), milliseconds(8))) });
  const process = cluster.sim.process(nodeId(1));
  cluster.at(seconds(60), () => {
    process.crash();
    process.wipe();
    process.start();
  });
  cluster.run(seconds(80));
  expect(cluster.finding('clock.bound')).toBe('holds');
  expect(cluster.finding('clock.steady')).toBe('holds');
});
