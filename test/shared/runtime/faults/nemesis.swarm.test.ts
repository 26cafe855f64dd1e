/**
 * Random clusters of every election, lock and clock algorithm, under every kind of fault. No checker finds a bug, and
 * every coverage goal is reached. A failing run is shrunk and written to a scenario file, and the failure message has
 * the command that runs it.
 */

import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { shrinkPlan } from '../../../../shared/runtime/faults/shrink.ts';
import { linkCommandNames } from '../../../../shared/runtime/faults/types.ts';
import { toScenarioFile } from '../../../../shared/scenarios/file/writer.ts';
import type { Scenario } from '../../../../shared/scenarios/scenario.ts';
import { randomCluster } from '../../../../shared/simulation/simulator/random-cluster.ts';
import { bugsIn } from '../../../helpers/swarm/bugs.ts';
import { Coverage, goalOptions } from '../../../helpers/swarm/coverage.ts';
import { hasBudget, isReplay, swarm } from '../../../helpers/swarm/swarm.ts';

/** Shrinks the timeline to the faults that the first bug needs, and returns a message that says how to reproduce it. */
function describeFailure(scenario: Scenario, bugs: ReadonlyMap<string, string>): string {
  const [[rule, detail] = ['', '']] = bugs;
  const timeline = shrinkPlan(scenario.timeline, (part) => bugsIn({ ...scenario, timeline: part }).has(rule));
  const file = join(mkdtempSync(join(tmpdir(), 'lockstep-swarm-')), `${scenario.name}.json`);
  const small = { ...scenario, timeline };
  writeFileSync(file, `${JSON.stringify(toScenarioFile(small), undefined, 2)}\n`);
  const shrunkDetail = bugsIn(small).get(rule) ?? detail;
  return `${rule}: ${shrunkDetail}\n${timeline.length} of ${scenario.timeline.length} faults are needed: npx lockstep run ${file}`;
}

/** The command of every nemesis fault. Clock faults are listed by kind below. */
const faultCommands = [
  ...linkCommandNames.filter((verb) => verb !== 'heal'),
  'kill',
  'wipe',
  'pause',
  'stall',
  'slow',
  'lie',
];
const clockFaults = ['step', 'strobe', 'freeze', 'wander', 'sine', 'flip'];

it('a swarm of random clusters finds no bug under any fault, and reaches every coverage goal', { timeout: 0 }, () => {
  const coverage = new Coverage();
  const injected = new Set<string>();
  const runAndCheck = (scenario: Scenario): void => {
    for (const fault of scenario.timeline) injected.add(fault.verb === 'clock' ? fault.fault.fault : fault.verb);
    const bugs = bugsIn(scenario, coverage);
    if (bugs.size > 0) expect.fail(describeFailure(scenario, bugs));
  };
  // A cluster runs for a minute, so a day's seeds are nearly seven cluster-hours.
  swarm(16, (seed) => runAndCheck(randomCluster(seed)), 'of-the-day', 400);
  if (isReplay) return;
  for (const [goal, { timeline, ...options }] of Object.entries(goalOptions))
    for (let seed = 1; seed <= 30 && coverage.missing.includes(goal); seed += 1)
      runAndCheck({ ...randomCluster(seed, options), ...(timeline === undefined ? {} : { timeline }) });
  expect(coverage.missing).toEqual([]);
  expect([...faultCommands, ...clockFaults].filter((fault) => !injected.has(fault))).toEqual([]);
});

/** Regression seeds, in which a checker reported a bug, rightly or wrongly. */
const regressionSeeds = [
  [493, 'a lie that is smaller than the delays is remembered for a minute'],
  [4215, 'a small jump is remembered for a minute'],
  [573, 'a renewal is answered after its holder has sent a new request'],
  [10299, 'a new coordinator is asked to renew a lease of its predecessor'],
  [1918, 'a session handshake is lost repeatedly'],
  [3742, 'a lie within gamma is averaged'],
  [3817, 'the clock of a coordinator that is left out of its own average jumps'],
  [5056, 'a write without a token arrives after its section'],
  [4729, 'a token waits for an earlier message of a sender that is paused'],
  [8927, 'a new coordinator has one correct and one lying peer'],
  [12224, 'another coordinator adjusts a clock during a round'],
] as const;
it.each(regressionSeeds)('seed %i shows no bug: %s', (seed) => expect([...bugsIn(randomCluster(seed))]).toEqual([]));

/**
 * The slowdown relative to the default pace, and the simulated hours in total. The default pace is fast because people
 * watch it. Production systems send a heartbeat every few seconds and read the clock a few times a minute, or send one
 * every minute and read the clock every eight.
 */
const paces = [
  { slowdown: 20, hours: 60 },
  { slowdown: 240, hours: 60 },
];

it.each(paces)(
  'a swarm of clusters that run $slowdown times slower finds no bug in hours of simulated time',
  ({ slowdown, hours }) => {
    const clusters = Math.ceil((hours * 3_600e6) / randomCluster(1, { slowdown }).span);
    const spans = swarm(hasBudget ? clusters : 2, (seed) => {
      const scenario = randomCluster(seed, { slowdown });
      const bugs = bugsIn(scenario);
      if (bugs.size > 0) expect.fail(describeFailure(scenario, bugs));
      return scenario.span;
    });
    if (hasBudget && !isReplay)
      expect(spans.reduce((sum, span) => sum + span, 0)).toBeGreaterThanOrEqual(hours * 3_600e6);
  },
);

it('shrinking leaves only the faults that a failure needs', () => {
  const needs = ['pause', 'kill'];
  const { timeline } = randomCluster(11, { kinds: ['crash', 'pause', 'slow', 'loss'] });
  const fails = (part: Scenario['timeline']): boolean =>
    needs.every((verb) => part.some((fault) => fault.verb === verb));
  expect(fails(timeline)).toBe(true);
  expect(
    shrinkPlan(timeline, fails)
      .map(({ verb }) => verb)
      .toSorted(),
  ).toEqual(needs.toSorted());
});
