/** The ring's token starts at the lowest process, so a student can count its passes. */
import { expect, it } from 'vitest';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { exercises } from '../../../../shared/teaching/exercises/index.ts';
import { toProgramTask } from '../../../../shared/teaching/exercises/program/task.ts';
import { readInput, remarksOf, solve } from '../../../helpers/unit/solve.ts';

const algorithm = 'token-ring';

it.each([
  ['0-5', '1,4', 0, [1, 4], 4],
  ['0-9', '8,2,5', 0, [2, 5, 8], 8],
  ...[4, 5, 6, 7, 8].map((size) => [`${size}`, '3', 1, [3], 2]),
  ['2', '1', 1, [1], 0],
  ['9, 4, 7', '9,4', 4, [4, 9], 2],
  ['1 -> 4 -> 2 -> 5 -> 3', '2,4', 1, [4, 2], 2],
  ['5, 3, 1, 4, 2', '2,3', 1, [2, 3], 4],
  ['C -> B -> A -> C', 'B,C', 'A', ['C', 'B'], 2],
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

const typedRing = { algorithm, nodes: '2 -> 5 -> 3 -> 1 -> 4', requests: '2,4' };

it('keeps a typed ring in the remark, the diagram and the stored input', () => {
  const { task, diagram, result } = solve('mutex', typedRing);
  expect(remarksOf(task)).toContain('1 -> 4 -> 2 -> 5 -> 3 -> 1');
  expect(diagram.lanes.map(({ name }) => name)).toEqual([1, 4, 2, 5, 3].map((id) => `Process ${id}`));
  expect(solve('mutex', task.input).result).toEqual(result);
});

it('stores a ring in the order of the ids as its size, wherever it was begun', () =>
  expect(solve('mutex', { ...typedRing, nodes: '3 -> 4 -> 1 -> 2' }).task.input.nodes).toBe('4'));

it('follows a typed ring in the scenario for real nodes', () => {
  const task = exercises.mutex.prepare(typedRing, true);
  expect(task.answer(runScenario(task.scenario)).result).toMatchObject({ order: [4, 2], total: 2 });
});

it('gives a program no ring in another order', () =>
  expect(() => readInput(() => toProgramTask('mutex', exercises.mutex.prepare(typedRing, false)))).toThrow(
    /nodes.*1,2,3,4,5/,
  ));
