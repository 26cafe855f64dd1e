/** The account of a student's program that fails. `own-program.slow.test.ts` runs whole solutions. */
import { expect, it } from 'vitest';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { playTask } from '../../../../shared/teaching/exercises/program/play.ts';
import { toProgramTask } from '../../../../shared/teaching/exercises/program/task.ts';
import { launcher } from '../../../helpers/unit/fake.ts';

it('names the node and the step in which a program gives an invalid answer', () => {
  const task = toProgramTask('berkeley', exercises.berkeley.prepare({ clocks: 'KMC=3:00,MIT=3:25,TAPMI=2:50' }, false));
  const mit = task.lanes.find(({ name }) => name === 'MIT');
  const launch = launcher((id) => () => (id === mit.id ? [{ type: 'dance' }] : []));
  const { isCorrect, summary } = playTask(task, (scenario, options) => runProgram(scenario, launch, options));
  expect(isCorrect).toBe(false);
  expect(summary.at(-1)).toMatch(/MIT.*step 1 \(init\).*dance/);
});
