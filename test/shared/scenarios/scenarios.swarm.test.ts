/**
 * Real processes have other delays than the simulator, and add jitter. So no scenario may depend on its seed or on
 * exact delays.
 */
import { expect, it } from 'vitest';
import { milliseconds, sum } from '../../../shared/core/time.ts';
import { maxDelayOf, uniformDelay } from '../../../shared/runtime/faults/delay.ts';
import { scenarios } from '../../../shared/scenarios/catalog/index.ts';
import { checkRun, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { swarm } from '../../helpers/swarm/swarm.ts';

const jitter = milliseconds(2);

function unmetExpectations(scenario: Scenario, seed: number): readonly string[] {
  const exact = maxDelayOf(scenario.delay);
  const delay =
    scenario.delay.distribution === 'constant'
      ? uniformDelay(sum(exact, milliseconds(0.2)), sum(exact, jitter))
      : scenario.delay;
  const { expectations, unexpected } = checkRun({ ...runScenario({ ...scenario, delay, seed }), jitter });
  return [...unexpected, ...expectations.flatMap(({ says, met }) => (met ? [] : [says]))].map(
    (what) => `${scenario.name}: ${what}`,
  );
}

it('every scenario meets its expectations with any seed', () => {
  swarm(4, (seed) => expect(scenarios.flatMap((scenario) => unmetExpectations(scenario, seed))).toEqual([]));
});

it('the bias of an asymmetric path is detected although the last reading is far from it: seed 79', () => {
  expect(
    scenarios.filter(({ name }) => name === 'asymmetry').map((scenario) => unmetExpectations(scenario, 79)),
  ).toEqual([[]]);
});
