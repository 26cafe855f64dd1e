/** The arguments of `lockstep check`. It loads little, so that the threads can start while the rest is loaded. */

import { type Command, Option } from 'commander';
import { parseTimeoutOption } from '../../../common/cli/options.ts';
import { jobsOf } from '../../../common/threads/threads.ts';
import { addSharedOptions } from '../../../grader/check/options.ts';
import { startThreadsEarly } from '../../../grader/check/pool.ts';
import type { Flags } from './check-action.ts';

const examples = `
Examples:
  npx lockstep check                      list the assignments
  npx lockstep check bully -- python3 bully.py
  npx lockstep check ./my-lab             score its skeleton, and a program that sends nothing
  npx lockstep check ./my-lab -- python3 my_lab.py
  npx lockstep check mutex --seeds 200 -- node lock.mjs
  npx lockstep check bully --build "javac Bully.java" -- java Bully
  npx lockstep check ring --seed random --junit junit.xml -- python3 ring.py

Lockstep is not a sandbox: the program runs with your permissions.
`;

export function registerCheck(program: Command): void {
  const command = program
    .command('check')
    .description('check your own program against an assignment')
    .usage('[assignment] [options] -- COMMAND...')
    .addHelpText('before', examples)
    .argument('[assignment]', 'the name of an assignment, or the path of its folder')
    .argument('[command...]', 'the command that starts one node of the program')
    .option('--stage <name>', 'check only this stage')
    .option('--failures <folder>', 'write the files of a failure to this folder', 'failures')
    .addOption(
      new Option('--input <file>', "check nothing, but give one node's input from a failure to the program").conflicts([
        'stage',
        'seed',
        'seeds',
        'build',
        'timeout',
        'timeLimit',
        'junit',
        'gradescope',
        'json',
      ]),
    )
    .option('--junit <file>', 'check all stages, and write JUnit XML after each')
    .option('--gradescope <file>', "check all stages, and write Gradescope's results.json after each")
    .option(
      '--time-limit <duration>',
      'real time for the whole check; unfinished stages get no point (default: none)',
      parseTimeoutOption,
    );
  addSharedOptions(command, '1').action(async (name: string | undefined, words: readonly string[], flags: Flags) => {
    if (words.length > 0 && flags.input === undefined) startThreadsEarly(jobsOf(flags));
    const { runCheckCommand } = await import('./check-action.ts');
    await runCheckCommand(name, words, flags);
  });
}
