/**
 * What is kept of another clock when something happens to it, to ours, or to the link between them: a row each of exchanges, frequency and claim.
 * Links take nothing, so that whatever is seen comes from the clocks.
 */
import { describe, expect, it } from 'vitest';
import type { ClockFault } from '../../shared/clocks/oscillator.ts';
import { type NodeId, nodeId } from '../../shared/protocol.ts';
import { milliseconds, ppm, seconds } from '../../shared/time.ts';
import { Cluster, type Setup } from './cluster.ts';

const follower = nodeId(1);
const rules = ['cristian', 'berkeley'] as const;

/** Three clocks in step for 20 s, the first of which gains 80 ppm and the last of which leads. */
const inStep = (rule: Setup['rule'], setup: Partial<Setup> = {}): Cluster =>
  new Cluster({ rule, members: [{ drift: ppm(80) }, { drift: ppm(-40) }, { drift: ppm(20) }], rules: [], ...setup }).run(seconds(20));
const frequency = (cluster: Cluster, id: NodeId = follower): number => cluster.sim.process(id).reading().frequency;
const claims = (cluster: Cluster): boolean => cluster.clock(follower).boundUs !== null;
const statuses = (cluster: Cluster): readonly string[] => cluster.events('clock.status', follower).map(({ status }) => status);
const befalls = (cluster: Cluster, fault: ClockFault): Cluster => {
  cluster.sim.process(follower).applyClockFault(fault);
  return cluster;
};

describe.each(rules)('a clock that is run by %s', (rule) => {
  it('claims nothing after it jumped until others agree with it again, and runs at its rate meanwhile', () => {
    const cluster = inStep(rule);
    const before = frequency(cluster);
    befalls(cluster, { fault: 'step', by: milliseconds(50) }).run(seconds(2.1));
    expect(claims(cluster)).toBe(false);
    expect(Math.abs(frequency(cluster) - before)).toBeLessThan(10);
    cluster.run(seconds(10));
    expect(claims(cluster)).toBe(true);
    expect(cluster.verdicts().map(({ verdict }) => verdict)).not.toContain('bug');
  });

  it('does not flicker while it races: claims are given up, and come back once', () => {
    const cluster = befalls(inStep(rule), { fault: 'drift', rate: ppm(1_200) }).run(seconds(60));
    expect(claims(cluster)).toBe(false);
    expect(statuses(cluster).filter((status) => status === 'synchronized').length).toBeLessThanOrEqual(3);
    befalls(cluster, { fault: 'drift', rate: ppm(80) }).run(seconds(150));
    expect(claims(cluster)).toBe(true);
    expect(cluster.verdicts().map(({ verdict }) => verdict)).not.toContain('bug');
  });

  it('is laid along another line where its crystal bends within what is allowed, and goes on claiming', () => {
    const cluster = befalls(inStep(rule), { fault: 'drift', rate: ppm(-100) }).run(seconds(20));
    expect(statuses(cluster)).toEqual(['synchronized']);
    expect(Math.abs(cluster.clock(follower).trueOffsetUs ?? Number.NaN)).toBeLessThan(20);
    expect(cluster.finding('clock.bound')).toBe('holds');
  });

  it('starts anew at the rate that it had, and claims nothing yet', () => {
    const cluster = inStep(rule);
    const before = frequency(cluster);
    cluster.sim.process(follower).crash();
    cluster.run(seconds(1)).sim.process(follower).start();
    cluster.run(milliseconds(10));
    expect([frequency(cluster), claims(cluster)]).toEqual([before, false]);
  });

  it('claims ever less while nobody is heard, and nothing in the end', () => {
    const tuned = { voidAfter: seconds(30) };
    const cluster = inStep(rule, { cristian: tuned, berkeley: tuned });
    const before = frequency(cluster);
    cluster.sim.setLinkRules([{ does: 'cut' }]);
    const bounds = [seconds(1), seconds(10), seconds(10)].map((span) => cluster.run(span).clock(follower).boundUs ?? Number.NaN);
    expect(bounds).toEqual(bounds.toSorted((a, b) => a - b));
    expect(frequency(cluster)).toBeCloseTo(before, 2);
    cluster.run(seconds(30));
    expect([claims(cluster), statuses(cluster)]).toEqual([false, ['synchronized', 'free-running', 'unknown']]);
    expect(cluster.failed()).toEqual([]);
  });
});
