/** Runs many random clusters at the default pace, on every core. */

import { isFailure } from '../../../shared/checkers/verdict.ts';
import { checkerOf, type Scenario } from '../../../shared/simulation/scenario/scenario.ts';
import { randomCluster } from '../../../shared/simulation/simulator/random-cluster.ts';
import { createScenarioSimulator } from '../../../shared/simulation/simulator/run-scenario.ts';
import { firstSeedOfDay } from '../../tools/long/date.ts';
import type { Coverage } from './coverage.ts';
import { runOnAllCores } from './threads.ts';

/** The bugs and the unproved violations (`inconclusive`) that the checkers find in a run, by invariant. */
export function bugsIn(scenario: Scenario, reached?: Coverage): ReadonlyMap<string, string> {
  const checkers = checkerOf(scenario);
  reached?.startRun();
  const sim = createScenarioSimulator(scenario, {
    seed: scenario.seed,
    vectors: false,
    observe(event) {
      checkers.observe(event);
      reached?.observe(event);
    },
  });
  sim.run(scenario.span);
  return new Map(
    checkers
      .verdicts(sim.now())
      .filter(isFailure)
      .map(({ rule, detail }) => [rule, detail]),
  );
}

interface HoursResult {
  readonly hours: number;
  /** The seeds of the runs that found a bug or threw an error, in ascending order. */
  readonly failed: readonly number[];
}

const hourUs = 3_600e6;

/** Runs the seeds of the day until the clusters have run for `hours` of simulated time in total. */
export async function runClusterHours(hours: number): Promise<HoursResult> {
  const seeds = Math.ceil((hours * hourUs) / randomCluster(1).span);
  const runs = await runOnAllCores<ReturnType<typeof runSeed>>(import.meta.url, firstSeedOfDay, seeds);
  return {
    hours: runs.reduce((sum, { span }) => sum + span, 0) / hourUs,
    failed: runs.flatMap(({ seed, hasFailed }) => (hasFailed ? [seed] : [])),
  };
}

export function runSeed(seed: number) {
  const scenario = randomCluster(seed);
  try {
    return { seed, span: scenario.span, hasFailed: bugsIn(scenario).size > 0 };
  } catch {
    return { seed, span: scenario.span, hasFailed: true };
  }
}
