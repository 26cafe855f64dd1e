/** The account of a student's program. `own-program.slow.test.ts` runs whole solutions. */
import { expect, it } from 'vitest';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { playTask } from '../../../../shared/teaching/exercises/program/play.ts';
import { toProgramTask } from '../../../../shared/teaching/exercises/program/task.ts';
import { berkeley, launcher } from '../../../helpers/unit/fake.ts';

const task = toProgramTask('berkeley', exercises.berkeley.prepare({ clocks: 'KMC=3:00,MIT=3:25,TAPMI=2:50' }, false));
const play = (create) => playTask(task, (scenario, options) => runProgram(scenario, launcher(create), options));

it('names the node and the step in which a program gives an invalid answer', () => {
  const mit = task.lanes.find(({ name }) => name === 'MIT');
  const { isCorrect, summary } = play((id) => () => (id === mit.id ? [{ type: 'dance' }] : []));
  expect(isCorrect).toBe(false);
  expect(summary.at(-1)).toMatch(/MIT.*step 1 \(init\).*dance/);
});

it('accepts a program that moves the clocks to their average, and not one that does nothing', () => {
  const { isCorrect, result } = play(berkeley);
  expect(result.clocks.map(({ adjustmentUs }) => Math.round(adjustmentUs / 60e6))).toEqual([5, -20, 15]);
  expect([isCorrect, play(() => () => []).isCorrect]).toEqual([true, false]);
});
