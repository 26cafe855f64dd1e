/**
 * What happens to a clock's frequency correction and error bound after a clock fault, a restart or a cut link. Links
 * have no delay, so every observed effect comes from the clocks.
 */
import { describe, expect, it } from 'vitest';
import type { ClockFault } from '../../../../shared/algorithms/clocks/oscillator.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { type NodeId, nodeId } from '../../../../shared/core/protocol.ts';
import { milliseconds, ppm, seconds } from '../../../../shared/core/time.ts';
import { ClockCluster, type Setup } from '../../../helpers/sim/clock-cluster.ts';

const follower = nodeId(1);
const clockAlgorithms = ['cristian', 'berkeley'] as const;

/** Three clocks that have been synchronised for 20 s. The first gains 80 ppm, and the last leads. */
const synchronisedCluster = (rule: Setup['rule'], setup: Partial<Setup> = {}): ClockCluster =>
  new ClockCluster({
    rule,
    members: [{ drift: ppm(80) }, { drift: ppm(-40) }, { drift: ppm(20) }],
    rules: [],
    ...setup,
  }).run(seconds(20));
const frequency = (cluster: ClockCluster, id: NodeId = follower): number => cluster.sim.process(id).reading().frequency;
const hasBound = (cluster: ClockCluster): boolean => cluster.clock(follower).boundUs !== null;
const statuses = (cluster: ClockCluster): readonly string[] =>
  cluster.events('clock.status', follower).map(({ status }) => status);
const injectFault = (cluster: ClockCluster, fault: ClockFault): ClockCluster => {
  cluster.sim.process(follower).applyClockFault(fault);
  return cluster;
};

describe.each(clockAlgorithms)('a clock that is synchronised by %s', (rule) => {
  it('has no error bound after a jump until it agrees with the others again, and keeps its frequency', () => {
    const cluster = synchronisedCluster(rule);
    const before = frequency(cluster);
    injectFault(cluster, { fault: 'step', by: milliseconds(50) }).run(seconds(2.1));
    expect(hasBound(cluster)).toBe(false);
    expect(Math.abs(frequency(cluster) - before)).toBeLessThan(10);
    cluster.run(seconds(10));
    expect(hasBound(cluster)).toBe(true);
    expect(cluster.verdicts().filter(isFailure)).toEqual([]);
  });

  it('does not flap between states while it drifts too fast, and regains its error bound afterwards', () => {
    const cluster = injectFault(synchronisedCluster(rule), { fault: 'drift', rate: ppm(1_200) }).run(seconds(60));
    expect(hasBound(cluster)).toBe(false);
    expect(statuses(cluster).filter((status) => status === 'synchronized').length).toBeLessThanOrEqual(3);
    injectFault(cluster, { fault: 'drift', rate: ppm(80) }).run(seconds(150));
    expect(hasBound(cluster)).toBe(true);
    expect(cluster.verdicts().filter(isFailure)).toEqual([]);
  });

  it('adapts to a change of drift within the limit, and keeps its error bound', () => {
    const cluster = injectFault(synchronisedCluster(rule), { fault: 'drift', rate: ppm(-100) }).run(seconds(20));
    expect(statuses(cluster)).toEqual(['synchronized']);
    expect(Math.abs(cluster.clock(follower).trueOffsetFromLeaderUs ?? Number.NaN)).toBeLessThan(20);
    expect(cluster.verdictOn('clock.bound')).toBe('holds');
  });

  it('restarts with its previous frequency and without an error bound', () => {
    const cluster = synchronisedCluster(rule);
    const before = frequency(cluster);
    cluster.sim.process(follower).crash();
    cluster.run(seconds(1)).sim.process(follower).start();
    cluster.run(milliseconds(10));
    expect([frequency(cluster), hasBound(cluster)]).toEqual([before, false]);
  });

  it('widens its error bound while it is cut off, and finally reports none', () => {
    const tuned = { voidAfter: seconds(30) };
    const cluster = synchronisedCluster(rule, { cristian: tuned, berkeley: tuned });
    const before = frequency(cluster);
    cluster.sim.setLinkRules([{ does: 'cut' }]);
    const bounds = [seconds(1), seconds(10), seconds(10)].map(
      (span) => cluster.run(span).clock(follower).boundUs ?? Number.NaN,
    );
    expect(bounds).toEqual(bounds.toSorted((a, b) => a - b));
    expect(frequency(cluster)).toBeCloseTo(before, 2);
    cluster.run(seconds(30));
    expect([hasBound(cluster), statuses(cluster)]).toEqual([false, ['synchronized', 'free-running', 'unknown']]);
    expect(cluster.failed()).toEqual([]);
  });
});
