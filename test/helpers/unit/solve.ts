/** Runs an exercise in the simulator, for tests. */

import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { exercises } from '../../../shared/teaching/exercises/index.ts';

export function solve(name, input = {}) {
  const task = exercises[name].prepare(input, false);
  const run = runScenario(task.scenario, task.scenario.seed, task.adaptProtocol);
  const answer = task.answer(run);
  if (answer === undefined) throw new Error(`${name} did not finish with ${JSON.stringify(input)}`);
  return { ...answer, task, run };
}
