/** If the clocks of a group diverge without a clock fault, the next leader synchronises them again. */

import { describe, expect, it } from 'vitest';
import { nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, seconds } from '../../../../shared/core/time.ts';
import { constantDelay } from '../../../../shared/runtime/faults/delay.ts';
import type { LinkRule } from '../../../../shared/runtime/faults/link-rules.ts';
import { rulesOfFault } from '../../../../shared/runtime/faults/types.ts';
import { ElectionCluster, links } from '../../../helpers/sim/election-cluster.ts';

describe('a group converges again', () => {
  it('after a busy leader misread two clocks and crashed', () => {
    const late: LinkRule = {
      does: 'delay',
      from: [nodeId(2), nodeId(3)],
      to: [nodeId(5)],
      delay: constantDelay(milliseconds(70)),
    };
    const cluster = new ElectionCluster({ size: 5, rules: [late, ...links], driftOf: (id) => 20 * id });
    cluster.run(seconds(8));
    expect(spread(cluster, [1, 2, 3, 4])).toBeGreaterThan(25_000);
    cluster.process(5).crash();
    cluster.run(seconds(12));
    expect(cluster.leaders()).toEqual([4]);
    expect(rounds(cluster, seconds(8))).toBeGreaterThan(3);
    expect(spread(cluster, [1, 2, 3, 4])).toBeLessThan(10_000);
  });

  it('after a minority had no leader for 15 minutes', () => {
    const cluster = new ElectionCluster({ size: 5, election: { mode: 'safe' }, driftOf: (id) => 60 * (id - 3) });
    cluster.run(seconds(8));
    for (const id of [3, 4, 5]) cluster.process(id).crash();
    cluster.run(seconds(900));
    expect(cluster.leaders()).toEqual([]);
    expect(spread(cluster, [1, 2])).toBeGreaterThan(25_000);
    for (const id of [3, 4, 5]) cluster.process(id).start();
    cluster.run(seconds(30));
    expect(cluster.leaders()).toEqual([5]);
    expect(rounds(cluster, seconds(908))).toBeGreaterThan(3);
    expect(spread(cluster, [1, 2, 3, 4, 5])).toBeLessThan(10_000);
  });

  it.each([150, 600])('after it was split into two halves, each with its own leader, for %d s', (span) => {
    const cluster = new ElectionCluster({ size: 4, driftOf: (id) => 80 * (id % 2) - 40 });
    cluster.run(seconds(8));
    cluster.sim.setLinkRules([
      ...rulesOfFault({
        verb: 'partition',
        sides: [
          [nodeId(1), nodeId(3)],
          [nodeId(2), nodeId(4)],
        ],
      }),
      ...links,
    ]);
    cluster.run(seconds(span));
    expect(cluster.leaders()).toEqual([3, 4]);
    cluster.sim.setLinkRules(links);
    cluster.run(seconds(25));
    expect(cluster.leaders()).toEqual([4]);
    expect(rounds(cluster, seconds(span + 10))).toBeGreaterThan(3);
    expect(spread(cluster, [1, 2, 3, 4])).toBeLessThan(10_000);
  });

  it('after most members were paused for 15 minutes while the leader ran', () => {
    const cluster = new ElectionCluster({ size: 5, driftOf: (id) => 50 * (id - 2) });
    cluster.run(seconds(8));
    for (const id of [1, 2, 3]) cluster.process(id).pause();
    cluster.run(seconds(900));
    expect(spread(cluster, [1, 2, 3, 5])).toBeGreaterThan(50_000);
    for (const id of [1, 2, 3]) cluster.process(id).resume();
    cluster.run(seconds(20));
    expect(cluster.leaders()).toEqual([5]);
    expect(rounds(cluster, seconds(910))).toBeGreaterThan(3);
    expect(spread(cluster, [1, 2, 3, 4, 5])).toBeLessThan(10_000);
  });
});

/** The number of rounds that computed an average after `since`. */
const rounds = (cluster: ElectionCluster, since: number): number =>
  cluster.events('berkeley.round-finished').filter(({ trueUs }) => trueUs > since).length;

/** The largest difference between the clocks of `ids`. */
function spread(cluster: ElectionCluster, ids: readonly number[]): number {
  const clocks = ids.map((id) => cluster.process(id).clock.clockTime(cluster.sim.now()));
  return Math.max(...clocks) - Math.min(...clocks);
}
