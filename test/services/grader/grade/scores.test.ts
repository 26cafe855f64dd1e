import { expect, it } from 'vitest';
import { formatCsvRow, noteOf } from '../../../../services/grader/grade/scores.ts';

const failure = {
  trial: { stage: 'two', seed: 1 },
  invariant: 'program.protocol',
  message: 'It ended.',
  output: 'Traceback\nKeyError: 3',
};

it.each([
  [undefined, 'It ended. (KeyError: 3; renamed)'],
  ['KeyError: 3', 'It ended. (renamed)'],
])('names the error of a crash, unless the failure of the start has it: %#', (startOutput, note) =>
  expect(noteOf({ results: [{}, { failure, startOutput }], remarks: ['renamed'] })).toContain(note),
);

it('writes a name as text, and no replacement character', () =>
  expect(formatCsvRow({ submission: ' =1;2', results: [], remarks: ['Jos\uFFFD'] }, 7)).toBe(`"' =1;2",0,0,7,Jos_\n`));
