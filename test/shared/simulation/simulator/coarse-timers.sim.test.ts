/** No verdict depends on timers that are finer than those of Windows. The file of this name in endurance has more runs. */
import { expect, it } from 'vitest';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { scenarios } from '../../../../shared/scenarios/catalog/index.ts';
import { verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { exerciseNames, exercises } from '../../../../shared/teaching/exercises/index.ts';
import { listSurprises, runWithTicks } from '../../../helpers/sim/coarse-timers.ts';

it.each(['threshold', 'no-widening', 'asymmetry-assumed', 'commit-wait'])(
  '%s ends as expected, and needs the exact waits for that',
  (name) => {
    const scenario = scenarios.find((each) => each.name === name);
    expect(listSurprises(runWithTicks(scenario, 1))).toEqual([]);
    expect(listSurprises(runWithTicks(scenario, 1, false))).not.toEqual([]);
  },
);

it.each(exerciseNames)('the exercise %s gets an answer, and violates no invariant', (name) => {
  const task = exercises[name].prepare({}, true);
  const run = runWithTicks(task.scenario, task.scenario.seed);
  expect(task.answer(run)).toBeDefined();
  expect(verdictsOf(run).filter(isFailure)).toEqual([]);
});
