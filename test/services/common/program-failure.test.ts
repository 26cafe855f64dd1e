/** The failure of a program as a live node reports it. */
import { expect, it } from 'vitest';
import { formatProgramFailures, maxFailureLength, toProgramFailure } from '../../../services/common/program-failure.ts';
import { decodeNodeFrame } from '../../../services/console/protocol/node-frames.ts';
import { ProgramError } from '../../../shared/runtime/program/process.ts';

const failureOf = (output: string) =>
  toProgramFailure(new ProgramError('the program exited with code 1', output, { node: 1, step: 7, input: 'timer' }));

it('keeps the end of a long output, without control characters, in a frame that the console accepts', () => {
  const failure = failureOf(`${'\u001b[2J\r\n'.repeat(maxFailureLength)}\tKeyError\n`);
  expect(failure.output.slice(-22)).toBe('\\u001b[2J\n    KeyError');
  const frame = { type: 'failed', ...failure };
  expect(decodeNodeFrame(JSON.stringify(frame), { wallUs: 0 })).toEqual(frame);
});

it('prints an output that several nodes share once', () => {
  const failure = failureOf('KeyError');
  expect(formatProgramFailures([{ name: 'kmc', failure }, { name: 'mit' }, { name: 'sols', failure }])).toEqual([
    'kmc: step 7 (timer): the program exited with code 1',
    'sols: step 7 (timer): the program exited with code 1',
    '  | KeyError',
  ]);
});
