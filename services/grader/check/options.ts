/** The arguments and options that `check` and `grade` share. */
import { randomInt } from 'node:crypto';
import { type Command, InvalidArgumentError } from 'commander';
import { matchName } from '../../../shared/core/text/names.ts';
import { integerIn, parseTimeoutOption } from '../../common/cli/options.ts';
import { commandFromWords } from '../../common/program/command.ts';
import { createJobsOption, type JobsFlag } from '../../common/threads/threads.ts';
import type { ProgramSettings } from './trial-thread.ts';

export interface SharedFlags extends JobsFlag {
  readonly seed?: number | 'random';
  readonly seeds?: number;
  /** In milliseconds. */
  readonly timeout?: number;
  /** In milliseconds. */
  readonly timeLimit?: number;
  readonly build?: string;
  readonly reveal?: boolean;
  readonly json?: boolean;
}

export interface Program extends ProgramSettings {
  /** A line for the shell, which runs once before the program. */
  readonly build?: string;
}

const maxSeeds = 100_000;
const seedCount = 2 ** 32;

function parseFirstSeed(text: string): number | 'random' {
  if (matchName(text, ['random']) !== undefined) return 'random';
  if (!/^\d+$/.test(text) || Number(text) >= seedCount)
    throw new InvalidArgumentError(`Give random, or a whole number from 0 to ${seedCount - 1}.`);
  return Number(text);
}

function parseBuild(text: string): string {
  if (text.trim() === '' || text.startsWith('-'))
    throw new InvalidArgumentError('Give a command in quotes, such as "javac Bully.java".');
  return text;
}

export function addSharedOptions(command: Command, defaultSeed: string): Command {
  return command
    .option(
      '--build <command>',
      'run this shell command once before the program, as in --build "javac Bully.java"',
      parseBuild,
    )
    .option(
      '--seeds <n>',
      "the number of seeds in each stage (default: the stage's own number)",
      integerIn(1, maxSeeds),
    )
    .option('--seed <n>', `the first seed, or random (default: ${defaultSeed})`, parseFirstSeed)
    .option(
      '--timeout <duration>',
      'real time for each answer of the program; its start gets five times as much (default: 2s)',
      parseTimeoutOption,
    )
    .addOption(createJobsOption('the number of seeds to run at the same time'))
    .option(
      '--reveal',
      'show the seed, the trace and the output of the program in reports, even if the seeds are secret',
    )
    .option('--json', 'print one JSON object');
}

export const chooseSeed = (seed: number | 'random'): number =>
  seed === 'random' ? randomInt(seedCount - maxSeeds) : seed;

export const programSettingsOf = (words: readonly string[], { timeout, build }: SharedFlags, cwd: string): Program => ({
  command: commandFromWords(words),
  cwd,
  ...(timeout !== undefined && { answerMs: timeout }),
  ...(build !== undefined && { build }),
});

export const describeTimeLimit = (ms: number): string => `the check reached its time limit of ${ms / 1_000} s`;
