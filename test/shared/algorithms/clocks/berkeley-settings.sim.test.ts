/** Both Berkeley's algorithm and its checker use the configured settings. */
import { expect, it } from 'vitest';
import { readScenario } from '../../../../shared/scenarios/file/reader.ts';
import { checkRun, finalClocks } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';

function run(fields) {
  const read = readScenario({ lockstep: 1, name: 'test', ...fields });
  if (!read.ok) throw new Error(read.errors.join('\n'));
  const finished = runScenario(read.scenario);
  const { verdicts } = checkRun(finished);
  return {
    clocks: [...finalClocks(finished).values()],
    verdicts,
    average: verdicts.find(({ rule }) => rule === 'berkeley.average'),
  };
}

const textbook = {
  nodes: { slow: { offset: '-10min' }, fast: { offset: '25min' }, daemon: { offset: '0ms' } },
  delay: 'constant:5ms',
  span: '10s',
};

it('3:00, 3:25 and 2:50 meet at 3:05 if they are within gamma', () => {
  const { clocks, average } = run({ ...textbook, tuning: { berkeley: { average: 'gamma', gamma: '1h' } } });
  expect(clocks.map(({ errorUs }) => errorUs)).toEqual([300e6, 300e6, 300e6]);
  expect(average.detail).not.toContain('median');
});

it('they meet at the median if no majority is within gamma, and the verdict says so', () => {
  const { clocks, average } = run(textbook);
  expect(clocks.map(({ errorUs }) => errorUs)).toEqual([0, 0, 0]);
  expect(average.detail).toContain('1 round used the median, because no majority of the clocks agreed with each other');
});

it('the checker takes gamma from the settings', () => {
  const { average } = run({
    nodes: { a: { drift: '150ppm' }, b: { drift: '-150ppm' }, m: null },
    tuning: { berkeley: { period: '5min', gamma: '200ms', discipline: 'offset' } },
    span: '11min',
  });
  expect(average.verdict).toBe('holds');
});

it.each([
  ['berkeley', 'strip'],
  ['berkeley', 'offset'],
  ['cristian', 'strip'],
  ['cristian', 'offset'],
])(
  'under %s with the discipline %s, a clock whose correction is beyond the panic limit reports no error bound',
  (clock, discipline) => {
    const { clocks } = run({
      nodes: 3,
      clock,
      tuning: { [clock]: { discipline } },
      span: '1min',
      timeline: ['20s step kmc 20min'],
    });
    expect(clocks[0].errorUs).toBeGreaterThan(1_199e6);
    expect(clocks.map(({ boundUs }) => boundUs === null)).toEqual([true, false, false]);
  },
);
