/** Simulates a scenario with the limits of `lockstep run`, and returns the run with its whole history. */
import { type Limits, simulatedContextOf, simulateInSlices } from '../../services/lab/runner/simulated.ts';
import type { Run, Scenario } from '../../shared/scenarios/scenario.ts';

export function simulateWithinLimits(scenario: Scenario, seed: number, limits?: Limits): Run {
  const history = [];
  for (const _ of simulateInSlices(scenario, { seed, vectors: true, observe: (event) => history.push(event) }, limits));
  return { ...simulatedContextOf(scenario), history };
}
