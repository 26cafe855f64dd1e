/** The arguments and options with which `lockstep exercise` takes a student's own program, and its notice of a report. */

import type { Command } from 'commander';
import { usageFailure } from '../../common/cli/failure.ts';
import { parseTimeoutOption } from '../../common/cli/options.ts';
import { commandFromWords } from '../../common/program/command.ts';
import type { Program } from '../../grader/check/options.ts';

export interface ProgramFlags {
  readonly program?: string;
  readonly build?: string;
  /** In milliseconds. */
  readonly timeout?: number;
  readonly source?: readonly string[];
}

export const addProgramOptions = (command: Command): Command =>
  command
    .usage('[name] [options] [-- COMMAND...]')
    .argument(
      '[command...]',
      "the command that starts your own program, which then runs instead of Lockstep's algorithm",
    )
    .option('--program <command>', 'the same command, in quotes')
    .option('--build <command>', 'run this shell command once before the program, as in --build "javac Bully.java"')
    .option('--timeout <duration>', 'real time for each answer of the program (default: 2s)', parseTimeoutOption)
    .option(
      '--source <file>',
      'a source file for the report; repeat it for more (default: the files that the commands name, and their imports)',
      (file: string, earlier: readonly string[] = []) => [...earlier, file],
    );

/** Returns `undefined` if the command line gives no program. */
export function programOf(words: readonly string[], flags: ProgramFlags): Program | undefined {
  const { program, build, timeout } = flags;
  if (program !== undefined && words.length > 0)
    throw usageFailure(`give the program once, and in quotes: --program "${[program, ...words].join(' ')}"`);
  // Without `--`, a word is more likely a value that has lost its flag, as in `--down 8 10`, than a command.
  if (/^(?:\w+=)?[-+]?\d[\w:.,=+-]*$/.test(words[0] ?? ''))
    throw usageFailure(`${words[0]} belongs to no flag: separate the values of a flag with commas, and without spaces`);
  if (program === undefined && words.length === 0) {
    const stray = (['build', 'timeout', 'source'] as const).find((flag) => flags[flag] !== undefined);
    if (stray === undefined) return undefined;
    throw usageFailure(`--${stray} applies only to your own program: add its command, as in -- python3 bully.py`);
  }
  return {
    command: program ?? commandFromWords(words),
    cwd: process.cwd(),
    ...(timeout !== undefined && { answerMs: timeout }),
    ...(build !== undefined && { build }),
  };
}

export const describeReport = (path: string): string =>
  `Wrote ${path}. Open it in a browser, where you can print it or save it as a PDF.`;
