/**
 * Random clusters of every election, lock and clock rule, through every misfortune there is: no checker finds a bug, and what should happen
 * sometimes does. Of a run that fails the smallest part that still does is written as a scenario, with the command that plays it.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shrinkPlan } from '../../shared/faults/shrink.ts';
import { linkCommandNames } from '../../shared/faults/types.ts';
import type { Scenario } from '../../shared/scenario/scenario.ts';
import { toScenarioFile } from '../../shared/scenario/text.ts';
import { randomCluster } from '../../shared/sim/random-cluster.ts';
import { bugsIn, playHours } from './hours.ts';
import { aims, Reached } from './marks.ts';
import { hasBudget, hoursAsked, isLong, isReplay, swarm } from './swarm.ts';

/** Leaves out of the plan what the first of the bugs does without, and tells how to see the rest. */
function explained(scenario: Scenario, bugs: ReadonlyMap<string, string>): string {
  const [[rule, detail] = ['', '']] = bugs;
  const timeline = shrinkPlan(scenario.timeline, (part) => bugsIn({ ...scenario, timeline: part }).has(rule));
  const file = join(mkdtempSync(join(tmpdir(), 'lockstep-swarm-')), `${scenario.name}.json`);
  const small = { ...scenario, timeline };
  writeFileSync(file, `${JSON.stringify(toScenarioFile(small), undefined, 2)}\n`);
  const told = bugsIn(small).get(rule) ?? detail;
  return `${rule}: ${told}\n${timeline.length} of ${scenario.timeline.length} misfortunes are needed: npx lockstep run ${file}`;
}

/** Every deed of a nemesis, by its verb; a clock can be wrong in several ways. */
const deeds = [...linkCommandNames.filter((verb) => verb !== 'heal'), 'kill', 'wipe', 'pause', 'stall', 'slow', 'lie'];
const clockFaults = ['step', 'strobe', 'freeze', 'wander', 'sine', 'flip'];

it('of random clusters finds no bug, whatever befalls them, and sees all that should happen sometimes', () => {
  const reached = new Reached();
  const fired = new Set<string>();
  const play = (scenario: Scenario): void => {
    for (const deed of scenario.timeline) fired.add(deed.verb === 'clock' ? deed.fault.fault : deed.verb);
    const bugs = bugsIn(scenario, reached);
    if (bugs.size > 0) expect.fail(explained(scenario, bugs));
  };
  swarm(isLong ? 16 : 5, (seed) => play(randomCluster(seed)));
  if (!isLong || isReplay) return;
  for (const [mark, { timeline, ...chosen }] of Object.entries(aims))
    for (let seed = 1; seed <= 30 && reached.missing.includes(mark); seed += 1)
      play({ ...randomCluster(seed, chosen), ...(timeline === undefined ? {} : { timeline }) });
  expect(reached.missing).toEqual([]);
  expect([...deeds, ...clockFaults].filter((deed) => !fired.has(deed))).toEqual([]);
});

it.runIf(hoursAsked > 0)(`of ${hoursAsked} cluster-hours at the pace of the lab finds no bug`, async () => {
  const { hours, failed } = await playHours(hoursAsked);
  expect(failed, `the first alone, and shrunk: npm run test:swarm -- --seed ${failed[0]} nemesis -t 'of random clusters'`).toEqual([]);
  expect(hours).toBeGreaterThanOrEqual(hoursAsked);
});

/** Seeds in which a checker once found a bug that was none. */
const kept = [
  [493, 'a lie that is smaller than the delays is remembered for a minute'],
  [4215, 'so is a small jump'],
  [573, 'a renewal is answered after its holder has asked anew'],
  [10299, 'a new coordinator is asked to renew a lease of the one before'],
  [1918, 'the greeting of a session is lost again and again'],
  [3742, 'a lie within gamma is averaged'],
  [3817, 'the clock of a coordinator that is left out of its own average jumps'],
  [5056, 'a write without a token arrives after its section'],
] as const;
it.each(kept)('of seed %i finds no bug: %s', (seed) => expect([...bugsIn(randomCluster(seed))]).toEqual([]));

/**
 * How many times slower than the lab they live, and how many hours are played in all. The lab hurries, since people watch it. Others send a
 * heartbeat every few seconds, and read the clock a few times a minute; or one in a minute, and in eight.
 */
const paces = [
  { slower: 20, hours: 60 },
  { slower: 240, hours: 60 },
];

it.each(paces)('of clusters that live $slower times slower finds no bug either, in hours of their lives', ({ slower, hours }) => {
  const clusters = Math.ceil((hours * 3_600e6) / randomCluster(1, { slowdown: slower }).span);
  const played = swarm(hasBudget ? clusters : 2, (seed) => {
    const scenario = randomCluster(seed, { slowdown: slower });
    const bugs = bugsIn(scenario);
    if (bugs.size > 0) expect.fail(explained(scenario, bugs));
    return scenario.span;
  });
  if (hasBudget && !isReplay) expect(played.reduce((sum, one) => sum + one, 0)).toBeGreaterThanOrEqual(hours * 3_600e6);
});

it('of a planted bug leaves only the misfortune that shows it', () => {
  const needs = ['pause', 'kill'];
  const { timeline } = randomCluster(11, { kinds: ['crash', 'pause', 'slow', 'loss'] });
  const fails = (part: Scenario['timeline']): boolean => needs.every((verb) => part.some((deed) => deed.verb === verb));
  expect(fails(timeline)).toBe(true);
  expect(
    shrinkPlan(timeline, fails)
      .map(({ verb }) => verb)
      .toSorted(),
  ).toEqual(needs.toSorted());
});
