import { expect, it } from 'vitest';
import { formatCsvRow, noteOf } from '../../../../services/lab/grade/scores.ts';

const failure = { trial: { stage: 'two', seed: 1 }, invariant: 'program.protocol', message: 'It ended.' };
const olderPython = { line: 'KeyError' };

it.each([
  [{}, undefined, 'It ended. (renamed)'],
  [{ olderPython }, undefined, 'It ended. (KeyError; renamed)'],
  [{ olderPython }, 'KeyError', 'It ended. (renamed)'],
  [{ olderPython, stopReason: 'too slow' }, 'KeyError', 'too slow (KeyError; renamed)'],
])('names the error under an older Python once: %#', (grade, startOutput, note) =>
  expect(noteOf({ results: [{}, { failure, startOutput }], remarks: ['renamed'], ...grade })).toContain(note),
);

it('writes a name as text, and no replacement character', () =>
  expect(formatCsvRow({ submission: ' =1;2', results: [], remarks: ['Jos\uFFFD'] }, 7)).toBe(`"' =1;2",0,0,7,Jos_\n`));
