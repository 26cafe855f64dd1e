/** The ring's token starts at the lowest process, so a student can count its passes. */
import { expect, it } from 'vitest';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { remarksOf, solve } from '../../../helpers/unit/solve.ts';

const algorithm = 'token-ring';

it.each([
  ['0-5', '1,4', 0, [1, 4], 4],
  ['0-9', '8,2,5', 0, [2, 5, 8], 8],
  ...[4, 5, 6, 7, 8].map((size) => [`${size}`, '3', 1, [3], 2]),
  ['2', '1', 1, [1], 0],
  ['9, 4, 7', '9,4', 4, [4, 9], 2],
  ['A-D', 'D', 'A', ['D'], 3],
])('among %s, serves the requests %s from process %s on', (nodes, requests, lowest, order, total) => {
  const { result, summary, task } = solve('mutex', { algorithm, nodes, requests });
  expect(result).toMatchObject({ order, total });
  // The remarks belong to the question, so Practise shows them before the answer.
  expect(remarksOf(task)).toContain(`lowest process, ${lowest}, has the token`);
  expect(summary.at(-1)).toContain(`process ${lowest} has the token`);
});

it.each([
  ['1,4', [1, 4], 4],
  ['0,5', [0, 5], 5],
])('gives the same answer to the requests %s in the scenario for real nodes', (requests, order, total) => {
  const task = exercises.mutex.prepare({ algorithm, nodes: '0-5', requests }, true);
  const { result, summary } = task.answer(runScenario(task.scenario));
  expect(result).toMatchObject({ order, total });
  expect(summary.at(-1)).toContain('on its way to process 0');
});
