/**
 * The election of the BSD `timed` daemon: the first candidate becomes leader and stays leader. If two nodes lead after
 * a partition, one quits.
 */

import { describe, expect, it } from 'vitest';
import { seconds } from '../../../../shared/core/time.ts';
import { rulesOfFault } from '../../../../shared/runtime/faults/types.ts';
import { ElectionCluster, links } from '../../../helpers/sim/election-cluster.ts';

const cluster = (seed: number): ElectionCluster =>
  new ElectionCluster({ seed, size: 5, election: { algorithm: 'timed' } });
const seeds = [1, 2, 3, 4, 5, 6, 7, 8];
const countReceived = (of: ElectionCluster, kind: string): number =>
  of.events('message.received').filter(({ message }) => message.kind === kind).length;

describe('the timed election', () => {
  it('elects the first candidate, not the highest node', () => {
    const first = seeds.map((seed) => cluster(seed).run(seconds(10)).leaders());
    expect(first.every((leaders) => leaders.length === 1)).toBe(true);
    expect(new Set(first.flat()).size).toBeGreaterThan(2);
  });

  it('keeps the leader when the previous leader returns, and when a node starts a needless election', () => {
    for (const seed of seeds) {
      const running = cluster(seed).run(seconds(8));
      const [before = expect.fail()] = running.leaders();
      running.process(before).crash();
      running.run(seconds(6));
      const [after = expect.fail()] = running.leaders();
      expect(after).not.toBe(before);
      running.process(before).start();
      running.run(seconds(5));
      running.startElection(running.ids.find((id) => id !== after) ?? expect.fail());
      running.run(seconds(5));
      expect(running.ids.map((id) => running.leaderOf(id))).toEqual(running.ids.map(() => after));
      expect(countReceived(running, 'timed.quit')).toBe(1);
      expect(running.failures()).toEqual([]);
    }
  });

  it('ends with one leader after a partition: a follower reports the conflict, and one leader quits', () => {
    let conflicts = 0;
    for (const seed of seeds) {
      const running = cluster(seed).run(seconds(8));
      running.sim.setLinkRules([
        ...rulesOfFault({ verb: 'partition', sides: [running.ids.slice(0, 2), running.ids.slice(2)] }),
        ...links,
      ]);
      running.run(seconds(8));
      expect(running.leaders()).toHaveLength(2);
      running.sim.setLinkRules(links);
      running.run(seconds(2));
      expect(running.leaders()).toHaveLength(1);
      expect(new Set(running.ids.map((id) => running.leaderOf(id)))).toEqual(new Set(running.leaders()));
      expect(countReceived(running, 'timed.masterack')).toBeGreaterThan(0);
      conflicts += countReceived(running, 'timed.conflict');
      running.run(seconds(20));
      expect(running.failures()).toEqual([]);
    }
    expect(conflicts).toBeGreaterThan(0);
  });

  it('gives way to the highest node soon after a switch to another election', () => {
    const running = cluster(
      seeds.find((seed) => cluster(seed).run(seconds(8)).leaders()[0] !== 5) ?? expect.fail(),
    ).run(seconds(8));
    for (const id of running.ids) running.requestSwitch(id, { election: 'ring' });
    running.run(seconds(8));
    expect(running.ids.map((id) => running.leaderOf(id))).toEqual([5, 5, 5, 5, 5]);
    expect(running.failures()).toEqual([]);
  });
});
