/** Every built-in scenario, and random clusters, run the same after they are written as YAML and read again. */
import { expect, it } from 'vitest';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { checkRun } from '../../../shared/scenarios/scenario.ts';
import { digestOf } from '../../../shared/simulation/simulator/digest.ts';
import { randomCluster } from '../../../shared/simulation/simulator/random-cluster.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { writeAndRead } from '../../helpers/unit/round-trip.ts';

it.each(scenarios)('$name has the same digest, and passes', (scenario) => {
  const run = runScenario(writeAndRead(scenario));
  expect(digestOf(run.history)).toBe(digestOf(runScenario(scenario).history));
  expect(checkRun(run).held).toBe(true);
});

it.each(Array.from({ length: 20 }, (_, i) => randomCluster(100 + i)))('$name has the same digest', (scenario) => {
  expect(digestOf(runScenario(writeAndRead(scenario)).history)).toBe(digestOf(runScenario(scenario).history));
});
