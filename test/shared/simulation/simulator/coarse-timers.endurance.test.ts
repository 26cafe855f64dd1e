/** No verdict of a built-in scenario or a random cluster depends on timers that are finer than those of Windows. */
import { expect, it } from 'vitest';
import { simulatorOnlySettings } from '../../../../services/lab/runner/environment.ts';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { type Run, verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { randomCluster } from '../../../../shared/simulation/simulator/random-cluster.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { listSurprises, runWithTicks } from '../../../helpers/sim/coarse-timers.ts';

const seeds = Array.from({ length: 12 }, (_, index) => index + 1);
const liveScenarios = scenarios.filter((scenario) => simulatorOnlySettings(scenario).length === 0);

it.each(liveScenarios.map((scenario) => [scenario.name, scenario] as const))('%s ends as expected', (_, scenario) => {
  for (const seed of [scenario.seed, scenario.seed + 1])
    expect(listSurprises(runWithTicks(scenario, seed))).toEqual([]);
});

it.each(seeds)('the random cluster %i has the same verdicts as with exact timers, if it has no faults', (seed) => {
  const scenario = randomCluster(seed, { maxFaults: 0 });
  const kindsOf = (run: Run) => verdictsOf(run).map(({ rule, verdict }) => [rule, verdict]);
  const coarse = runWithTicks(scenario, seed);
  expect(kindsOf(coarse)).toEqual(kindsOf({ ...runScenario(scenario, seed), jitter: coarse.jitter }));
});

it.each(seeds)('the random cluster %i shows no bug under faults', (seed) => {
  expect(verdictsOf(runWithTicks(randomCluster(seed), seed)).filter(isFailure)).toEqual([]);
});
