import { isFailure } from '../../../shared/checkers/verdict.ts';
import { checkerOf, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { createScenarioSimulator } from '../../../shared/simulation/simulator/run-scenario.ts';
import type { Coverage } from './coverage.ts';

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
