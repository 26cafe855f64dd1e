/**
 * `npm run bench -- check`: measures the time and memory that `lockstep check` needs for a correct program. It can also
 * measure how long that command takes to report a program that fails the first stage of its assignment.
 */

import { Argument, type Command } from 'commander';
import { exitCodes, Failure } from '../../../services/common/cli/failure.ts';
import { packageFolder } from '../../../services/common/package.ts';
import { formatTable } from '../../../shared/core/text/table.ts';
import { assignmentNames } from '../../../shared/teaching/assignments/types.ts';
import { type CheckMeasurement, describeInterpreter, measureCheck } from '../check.ts';
import { openCheckout } from '../checkout/checkout.ts';
import type { BenchObserver } from '../subject.ts';
import { formatMachine } from './machine.ts';
import { runBenchmark } from './run-benchmark.ts';

/** The targets for a machine with two cores and no other load. */
const limits = { passingSeconds: 30, passingMegabytes: 500, failingSeconds: 5 } as const;

interface Flags {
  readonly checkout?: string;
  readonly failing?: string;
  readonly json?: boolean;
}

export function registerCheckBench(bench: Command): void {
  bench
    .command('check')
    .description('measure the time and the peak memory of `lockstep check` with a correct program')
    .usage('<assignment> [options] -- COMMAND...')
    .addHelpText(
      'before',
      '\nExamples:\n  npm run bench -- check bully --failing "python3 skeleton/bully.py" -- python3 bully.py\n',
    )
    .addArgument(new Argument('<assignment>', 'the assignment that the program solves').choices(assignmentNames))
    .argument('<command...>', 'the command of a program that passes')
    .option('--failing <command>', 'also measure a program that fails the first stage, such as the skeleton')
    .option('--checkout <folder>', 'a checkout of Lockstep, with its dependencies installed (default: this one)')
    .option('--json', 'print one JSON object, and nothing else')
    .action(benchCheck);
}

/** A program is `null` if it was not measured. */
type Programs = Readonly<Record<'passing' | 'failing', CheckMeasurement | null>>;

async function benchCheck(assignment: string, command: readonly string[], flags: Flags): Promise<void> {
  const { checkout: path = packageFolder, failing, json } = flags;
  const checkout = openCheckout(path);
  const interpreter = describeInterpreter(command);
  await runBenchmark<Programs>({
    json,
    empty: { passing: null, failing: null },
    measure: (observer) =>
      measurePrograms((words) => measureCheck(checkout, assignment, words), command, failing, observer),
    toJson: (programs) => ({ assignment, interpreter, limits, ...programs }),
    toLines: (programs) => formatReport(assignment, interpreter, programs),
  });
}

async function measurePrograms(
  measure: (command: readonly string[]) => Promise<CheckMeasurement>,
  command: readonly string[],
  failingCommand: string | undefined,
  observer: BenchObserver<Programs>,
): Promise<Programs> {
  observer.show('checking the program that fails');
  const failing = failingCommand === undefined ? null : await measure([failingCommand]);
  if (failing?.stages[0]?.status === 'passed')
    throw new Failure('the program of --failing passes the first stage', exitCodes.usage);
  observer.update({ passing: null, failing });
  observer.show('checking the program that passes');
  const passing = await measure(command);
  const failed = passing.stages.find(({ status }) => status !== 'passed');
  if (failed !== undefined)
    throw new Failure(`the program fails the stage ${failed.name}, and the benchmark needs one that passes`);
  return { passing, failing };
}

function formatReport(
  assignment: string,
  interpreter: string | null,
  { passing, failing }: Programs,
): readonly string[] {
  const row = (name: string, { seconds, peakMegabytes }: CheckMeasurement, limit: string): readonly string[] => [
    name,
    `${seconds.toFixed(1)} s`,
    peakMegabytes === null ? 'unknown' : `${peakMegabytes} MB`,
    limit,
  ];
  const size =
    passing &&
    `: ${passing.stages.length} stages, ${passing.stages.reduce((total, { seeds }) => total + seeds, 0)} seeds`;
  return [
    `lockstep check ${assignment}${size ?? ''}`,
    `${formatMachine()}; memory is the sum over Lockstep and all programs`,
    ...(interpreter === null ? [] : [`interpreter: ${interpreter}`]),
    '',
    ...formatTable([
      ['program', 'time', 'peak memory', 'limit on two cores'],
      ...(passing === null
        ? []
        : [row('passes', passing, `${limits.passingSeconds} s, ${limits.passingMegabytes} MB`)]),
      ...(failing === null ? [] : [row('fails the first stage', failing, `${limits.failingSeconds} s`)]),
    ]),
  ];
}
