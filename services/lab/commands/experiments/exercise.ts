/**
 * `lockstep exercise`: runs an algorithm with the numbers of a textbook question or a lab sheet, and prints the output
 * and the calculation.
 */

import { extname } from 'node:path';
import { Argument, type Command, Option } from 'commander';
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { listChoices } from '../../../../shared/core/text/names.ts';
import { formatTable } from '../../../../shared/core/text/table.ts';
import { isTimeUnit } from '../../../../shared/core/time.ts';
import { type Run, verdictsOf } from '../../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import {
  addValue,
  allFlags,
  type Flag,
  fields,
  flagsOf,
  type Input,
} from '../../../../shared/teaching/exercises/fields.ts';
import {
  type CalculationName,
  calculations,
  type ExerciseName,
  exercises,
  formatCommand,
  isCalculation,
} from '../../../../shared/teaching/exercises/index.ts';
import { writeReport } from '../../../../shared/teaching/exercises/report.ts';
import type { Solution, Task } from '../../../../shared/teaching/exercises/types.ts';
import { exitCodes, Failure, usageFailure } from '../../../common/cli/failure.ts';
import { exitWhenInterrupted } from '../../../common/cli/interrupts.ts';
import { adaptCommands } from '../../../common/cli/invocation.ts';
import { oneOf } from '../../../common/cli/options.ts';
import { wrapForTerminal } from '../../../common/cli/text.ts';
import { version } from '../../../common/package.ts';
import { fileKinds } from '../../../common/user-files/file-kinds.ts';
import { type Output, openOutput, tryToWrite } from '../../../common/user-files/output.ts';
import { formatRemarks, readInput, remarksToJson } from '../../exercise/input.ts';
import { addProgramOptions, describeReport, type ProgramFlags, programOf } from '../../exercise/options.ts';
import { type Runtime, runtimeNames, runtimePhrases } from '../../runner/runtime-names.ts';

const all = { ...exercises, ...calculations };
type Name = keyof typeof all;
const names = Object.keys(all) as readonly Name[];

/** Commander also stores the inputs here, under names in camel case. */
interface Flags extends ProgramFlags {
  readonly on: Runtime;
  readonly report?: string;
  readonly json?: boolean;
}

const examples = `
Examples:
  npx lockstep exercise drift --rates 40ppm --limit 2ms
  npx lockstep exercise drift --rates "500,498" --nominal 500 --interval 2min
  npx lockstep exercise cristian --t0 5:08:15.100 --t1 5:08:15.900 --server-time 5:09:25.300
  npx lockstep exercise cristian --round-trip "22ms,20ms" --server-time "10:54:23.674,10:54:28.342" --min-delay 8ms
  npx lockstep exercise cristian --clients "MOBILE,LAPTOP"
  npx lockstep exercise berkeley --clocks "KMC=3:00,MIT=3:25,TAPMI=2:50"
  npx lockstep exercise berkeley --clocks "3:00,3:25,2:50,9:10" --limit 1h
  npx lockstep exercise ntp --times "9:00:00.100,9:00:02.130,9:00:02.150,9:00:00.200"
  npx lockstep exercise ntp --times "10,42,44,20; 30,61,62,35"
  npx lockstep exercise logical --events "P1: a b c; P2: d e f" --messages "b>e,f>c" --compare "a,d"
  npx lockstep exercise logical --events "P1: a . . b; P2: . c d" --messages "a>c,d>b" --rates "6,8"
  npx lockstep exercise bully --nodes 0-7 --down 7 --initiator 4
  npx lockstep exercise bully --nodes 4 --down 4 --initiator 2 --recover 4
  npx lockstep exercise ring --order 0-7 --down 7 --initiator "2,5"
  npx lockstep exercise ring --algorithm chang-roberts --order "3,17,24,1,28" --initiator 17
  npx lockstep exercise mutex --algorithm ricart-agrawala --nodes 0-2 --requests "0=8,2=12"
  npx lockstep exercise bully --on processes --report bully.html
  npx lockstep exercise bully --report bully.html -- python3 bully.py
`;

const notes = `
Times:
  A time of day is 3:25, 14:05:30.5 or 3:25PM. Without AM or PM, it is on the 24-hour clock.
  The smaller difference counts, so 0:10 is 20 minutes ahead of 23:50.
  A time may have a date, as in "2021-06-01 13:48:42.102021", or be a Unix or NTP timestamp.
  A duration needs a unit: us, ms, s, min or h. In cristian and ntp, all times may be durations.
  If no time of a question has a unit, the answer has none. In ntp, times may have labels: T1=10.
  Write decimals with a point, because a comma separates values. A table has up to 20 rows.
  In berkeley, an offset such as +25min (up to 12 hours) counts from the master's clock.
  Some courses measure --limit from the master's clock. If that differs, both results are shown.`;

const timeFlagsAdvice = 'ntp takes --times "T1=10,T2=46,T3=48,T4=24". cristian takes --t0, --t1 and --server-time.';

const exercisesWith = (flag: Flag): readonly Name[] => names.filter((name) => flagsOf[name].includes(flag));

export function registerExercise(program: Command): void {
  const command = program
    .command('exercise')
    .description('answer a textbook question with your own numbers, and see the arithmetic')
    .addHelpText('before', examples)
    .addHelpText('after', notes)
    .addArgument(
      new Argument('[name]', `${listChoices(names)}; without a name, the exercises are listed`).argParser(
        oneOf(names, `Use ${listChoices(names)}.`),
      ),
    );
  for (const flag of allFlags) {
    const { value, description } = fields[flag];
    const option = new Option(`--${flag} <${value}>`, `${exercisesWith(flag).join(', ')}: ${description}`);
    command.addOption(option.argParser((text, before: string | undefined) => addValue(flag, text, before)));
  }
  // For --t2, Commander would suggest --t0 and --t1, which belong to another exercise.
  command.configureOutput({
    outputError(text, write) {
      const [unknown] = /^.*unknown option '--t\d\b.*/i.exec(text) ?? [];
      if (unknown !== undefined) command.showHelpAfterError(timeFlagsAdvice);
      write(unknown === undefined ? text : `${unknown}\n`);
    },
  });
  addProgramOptions(command)
    .addOption(new Option('--on <runtime>', 'where the nodes run').choices(runtimeNames).default('simulator'))
    .option('--report <file>', 'also write an HTML page to print: input, output, diagram and arithmetic')
    .option('--json', 'print one JSON object')
    .action((name: Name | undefined, words: readonly string[], flags: Flags) => {
      const input = inputOf(command);
      return name === undefined ? listExercises(input, flags) : answerExercise(name, input, words, flags);
    });
}

/** The shell splits `3:25 PM` or `8 ms` at the space. The second word would be taken for the student's program. */
function refuseSplitValue([word = '']: readonly string[], input: Input): void {
  const [first = ''] = word.split(',');
  if (/^\d+:\d/.test(first) && Object.values(input).some((text) => /\d{4}[-/]\d\d?[-/]\d\d?$/.test(text)))
    throw usageFailure(
      `${first} belongs to no flag, because the space after the date ends a value: put the whole value in quotes`,
    );
  if (/^[ap]\.?m\.?$/i.test(first) || isTimeUnit(first))
    throw usageFailure(
      `${first} belongs to no flag, because a space ends a value: leave out the space, as in 3:25PM or 8ms, or put the whole value in quotes`,
    );
}

/** A name without an extension promises no format. It may be a device, such as /dev/stdout. */
function refuseOtherFormat(report: string): void {
  const extension = extname(report);
  if (!/^\.(?!html?$)[a-z][a-z\d]{0,7}$/i.test(extension)) return;
  const page = `${report.slice(0, -extension.length)}.html`;
  const advice = extension.toLowerCase() === '.pdf' ? '. For a PDF, open that page in a browser and print it' : '';
  throw usageFailure(`--report writes HTML, not ${extension}: name the file ${page}${advice}`);
}

const inputOf = (command: Command): Input =>
  Object.fromEntries(
    allFlags
      .map((flag) => [flag, command.getOptionValue(new Option(`--${flag}`).attributeName())])
      .filter(([, value]) => value !== undefined),
  );

function listExercises(input: Input, flags: Flags): void {
  const given = Object.entries(flags).find(
    ([flag, value]) => flag !== 'json' && !(flag === 'on' && value === 'simulator'),
  );
  if (given !== undefined)
    throw usageFailure(`--${Object.keys(input)[0] ?? given[0]} needs an exercise: use ${listChoices(names)}`);
  const listed = names.map((name) => {
    const { title, example, assignment } = all[name];
    return { name, title, example: adaptCommands(formatCommand(name, example)), assignment };
  });
  const rows = listed.map(({ title, example }) => [title, example]);
  const hints = [
    'Without flags, an exercise uses example numbers. --help lists the flags. --report FILE.html writes a page to hand in.',
    `To write an algorithm yourself, choose ${listChoices(listed.flatMap(({ assignment }) => assignment ?? []))}, as in: ${adaptCommands('npx lockstep new bully')}`,
  ];
  console.log(
    flags.json === true
      ? JSON.stringify({ exercises: listed })
      : [...formatTable(rows, { leftColumns: 2 }), '', ...hints].join('\n'),
  );
}

function refuseForeignFlags(name: Name, input: Input): void {
  const flags = flagsOf[name];
  const foreign = allFlags.find((flag) => input[flag] !== undefined && !flags.includes(flag));
  if (foreign !== undefined)
    throw usageFailure(
      `--${foreign} is for ${exercisesWith(foreign).join(' and ')}: ${name} takes --${flags.join(', --')}`,
    );
}

async function runTask({ scenario, adaptProtocol }: Task, on: Runtime): Promise<Run> {
  if (on === 'simulator') return runScenario(scenario, scenario.seed, adaptProtocol);
  exitWhenInterrupted();
  // Imported only here, because the code that starts real clusters takes longer to load than a simulated exercise takes
  // to run.
  const { runInRealTime } = await import('../../runner/real-time.ts');
  return runInRealTime(scenario, on, scenario.seed);
}

async function answerExercise(name: Name, input: Input, words: readonly string[], flags: Flags): Promise<void> {
  refuseSplitValue(words, input);
  if (flags.report !== undefined) refuseOtherFormat(flags.report);
  refuseForeignFlags(name, input);
  return isCalculation(name) ? calculate(name, input, words, flags) : runExercise(name, input, words, flags);
}

const openReport = ({ report }: Flags): Output | undefined =>
  report === undefined ? undefined : openOutput(report, fileKinds.exerciseReport);

function calculate(name: CalculationName, input: Input, [word]: readonly string[], flags: Flags): void {
  if (word !== undefined)
    throw usageFailure(`${word} belongs to no flag, and ${name} runs no program: put a value with spaces in quotes`);
  const needless =
    flags.on === 'simulator'
      ? (['program', 'build', 'timeout', 'source'] as const).find((flag) => flag in flags)
      : 'on';
  if (needless !== undefined) throw usageFailure(`${name} only calculates, and runs no nodes: leave out --${needless}`);
  const solution = readInput(() => calculations[name].solve(input));
  printSolution(name, solution, undefined, openReport(flags), flags);
}

async function runExercise(name: ExerciseName, input: Input, words: readonly string[], flags: Flags): Promise<void> {
  const { on } = flags;
  const program = programOf(words, flags);
  const task = readInput(() => exercises[name].prepare(input, on !== 'simulator'));
  if (program !== undefined)
    return (await import('../../exercise/own-program.ts')).runWithProgram(name, task, program, flags);
  const output = openReport(flags);
  const run = await runTask(task, on);
  const answer = task.answer(run);
  if (answer === undefined)
    throw new Failure(
      `${name} did not finish ${runtimePhrases[on]}. If this machine is busy, try again or use --on simulator.`,
    );
  printSolution(name, { ...task, ...answer }, run, output, flags);
}

/** Also writes the report, and sets the exit code. A calculation has no `run`. */
function printSolution(
  name: Name,
  solution: Solution,
  run: Run | undefined,
  output: Output | undefined,
  { on, report, json = false }: Flags,
): void {
  const { input, remarks, lines, working, result } = solution;
  const command = `${adaptCommands(formatCommand(name, input))}${on === 'simulator' ? '' : ` --on ${on}`}`;
  const writeError =
    output &&
    tryToWrite(output, [
      writeReport(all[name], solution, { command, runtime: run && runtimePhrases[on], release: version }),
    ]);
  const { difference } = all[name];
  const notice = report === undefined || writeError !== undefined ? [] : ['', describeReport(report)];
  console.log(
    json
      ? JSON.stringify({
          exercise: name,
          runtime: run === undefined ? null : on,
          input,
          remarks: remarksToJson(remarks),
          lines,
          working,
          difference,
          result,
        })
      : wrapForTerminal([...formatRemarks(remarks), ...lines, '', ...working, '', difference, ...notice]).join('\n'),
  );
  const violations = run === undefined ? [] : verdictsOf(run).filter(isFailure);
  const errors = [
    ...violations.map(({ rule, verdict, detail }) => `${verdict} ${rule}: ${detail}`),
    ...(writeError === undefined ? [] : [writeError]),
  ];
  for (const error of errors) console.error(error);
  process.exitCode = errors.length === 0 ? exitCodes.success : exitCodes.failed;
}
