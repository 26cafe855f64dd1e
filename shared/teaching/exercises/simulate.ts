import { isFailure } from '../../checkers/verdict.ts';
import { verdictsOf } from '../../scenarios/scenario.ts';
import { runScenario } from '../../simulation/simulator/run-scenario.ts';
import type { Solution, Task } from './types.ts';

/** Answers a task in the simulator. Throws if the run does not finish, or violates an invariant. */
export function simulateTask(task: Task): Solution {
  const run = runScenario(task.scenario, task.scenario.seed, task.adaptProtocol);
  const answer = task.answer(run);
  const violation = verdictsOf(run).find(isFailure);
  if (answer === undefined) throw new Error('the run did not finish');
  if (violation !== undefined) throw new Error(`${violation.rule}: ${violation.detail}`);
  return { ...task, ...answer };
}
