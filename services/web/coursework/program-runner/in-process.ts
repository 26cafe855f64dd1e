/**
 * The limits and errors for Python and JavaScript programs in the browser. They match those for a program that runs as
 * a child process.
 */
import { ProgramError, type Reply } from '../../../../shared/runtime/program/process.ts';
import { programLimits } from '../../../../shared/runtime/program/protocol.ts';

/** The maximum number of characters of the program's output that an error includes. */
const excerptLength = 3_000;

/** The end of `output` has the stack trace. */
export const crashed = (output: string): ProgramError =>
  new ProgramError('the program ended with an error', output.trimEnd().slice(-excerptLength));

export const neverRan = (output: string): ProgramError =>
  new ProgramError(
    'the program never called run(). Its last line must give run() your class',
    output.trimEnd().slice(-excerptLength),
  );

/** `printed` is the output that is not in the answer, such as what the top-level code of the user's file prints. */
export function toReply(answer: string, printed: string): Reply {
  const { outputBytesPerStep } = programLimits;
  if (answer.length + printed.length > outputBytesPerStep)
    throw new ProgramError(
      `the program printed more than ${outputBytesPerStep / 1_024} kB in one step. Look for a loop that prints`,
    );
  return { answer: JSON.parse(answer), printed: printed.split('\n').filter((line) => line.trim() !== '') };
}
