/**
 * Random clusters under random misfortunes. Every claim that any clock makes must be true at every instant, no clock may go
 * back, and no sound clock may be called faulty: drifts stay within rho, and no raw clock is touched.
 */
import { describe, expect, it } from 'vitest';
import { clusterOf } from '../../services/lab/launcher/cluster.ts';
import { uniformDelay } from '../../shared/faults/delay.ts';
import type { Role } from '../../shared/node.ts';
import { milliseconds, ppm, seconds } from '../../shared/time.ts';
import { Cluster, delayed } from '../sim/cluster.ts';
import { play } from '../sim/plan.ts';
import { isReplay, swarm } from './swarm.ts';

/** Rules that may be broken where all clocks are sound: the plain mean has no guard against one that lies apart, and rates may jump within rho. */
const excusable = ['berkeley.average', 'clock.steady'];

/** What is wrong with the run. */
function complaints(cluster: Cluster): readonly string[] {
  const verdicts = cluster.verdicts().filter((v) => v.verdict === 'bug' || (v.verdict !== 'holds' && !excusable.includes(v.rule)));
  const doubts = cluster.events('clock.status').filter((e) => e.status === 'disrupted');
  return [
    ...verdicts.map((v) => `${v.rule} is a ${v.verdict}: ${v.detail}`),
    ...doubts.slice(0, 1).map((e) => `node ${e.node} at ${e.trueUs} us doubts a sound clock: ${e.why}`),
  ];
}

describe('a swarm of random clusters', () => {
  it('claims nothing false, sets no clock back, and doubts no sound clock', () => {
    const judged = { claims: 0, rounds: 0, readings: 0, crashes: 0, lost: 0, stale: 0 };
    swarm(150, (seed) => {
      const cluster = play(seed);
      expect(complaints(cluster)).toEqual([]);
      judged.claims += Number(cluster.verdicts()[0]?.detail.split(' ')[0]);
      judged.rounds += cluster.events('berkeley.round-finished').length;
      judged.readings += cluster.events('cristian.read').length + cluster.events('marzullo.selected').length;
      judged.crashes += cluster.events('node.stopped').length;
      judged.lost += cluster.events('message.dropped').length;
      judged.stale += cluster.events('berkeley.ignored').length + cluster.events('cristian.ignored').length;
    });
    // A swarm in which little happens would prove little.
    if (isReplay) return;
    expect(judged.claims).toBeGreaterThan(50_000);
    for (const happened of [judged.rounds, judged.readings, judged.lost, judged.stale]) expect(happened).toBeGreaterThan(500);
    expect(judged.crashes).toBeGreaterThan(100);
  });

  /** Once a clock that stood still, and once one that had jumped, told a device of several servers too narrow a time that all others allowed for. */
  it.each([200_001, 200_013])('%d claims nothing false either', (seed) => {
    expect(
      play(seed, true)
        .verdicts()
        .filter(({ verdict }) => verdict === 'bug'),
    ).toEqual([]);
  });

  it('claims nothing false that no broken assumption explains while raw clocks jump, stand still and wander', () => {
    const judged = { claims: 0, doubts: 0 };
    swarm(60, (seed) => {
      const cluster = play(seed, true);
      expect(cluster.verdicts().filter(({ verdict }) => verdict === 'bug')).toEqual([]);
      judged.claims += Number(cluster.verdicts()[0]?.detail.split(' ')[0]);
      judged.doubts += cluster.events('clock.status').filter(({ status }) => status === 'disrupted').length;
    });
    if (isReplay) return;
    expect(judged.claims).toBeGreaterThan(10_000);
    expect(judged.doubts).toBeGreaterThan(20);
  });
});

describe('the cluster of `npm start`', () => {
  const clocksOf = (of: Role) =>
    clusterOf().flatMap(({ role, offsetMs, driftPpm }) => (role === of ? [{ offset: milliseconds(offsetMs), drift: ppm(driftPpm) }] : []));

  it.each(['berkeley', 'cristian'] as const)('is within 0.3 ms of each other after a minute of %s, in most runs', (rule) => {
    const spreads = Array.from({ length: 21 }, (_, seed) => {
      const rules = delayed(uniformDelay(milliseconds(2), milliseconds(8)));
      const cluster = new Cluster({ seed, rule, rules, members: clocksOf('member'), devices: clocksOf('device') }).run(seconds(60));
      const errors = cluster.ids.map((id) => cluster.clock(id).errorUs);
      return Math.max(...errors) - Math.min(...errors);
    });
    expect(spreads.toSorted((a, b) => a - b)[10]).toBeLessThan(300);
  });
});
