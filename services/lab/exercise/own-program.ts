/** Runs an exercise with a student's own program. For a report, it also checks the program against its assignment. */

import { formatAll } from '../../../shared/core/text/plural.ts';
import { printable } from '../../../shared/core/text/printable.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import {
  type ProgramRun,
  type ProgramRunOptions,
  runProgram,
} from '../../../shared/simulation/simulator/run-program.ts';
import { readBuiltIn } from '../../../shared/teaching/assignments/catalogue.ts';
import { formatStage } from '../../../shared/teaching/assignments/result-lines.ts';
import type { Assignment } from '../../../shared/teaching/assignments/types.ts';
import {
  type ExerciseName,
  exercises,
  formatCommand as formatExercise,
} from '../../../shared/teaching/exercises/index.ts';
import type { Account } from '../../../shared/teaching/exercises/program/account.ts';
import type { ProgramSetting } from '../../../shared/teaching/exercises/program/old-clock.ts';
import { playTask } from '../../../shared/teaching/exercises/program/play.ts';
import { toProgramEntry } from '../../../shared/teaching/exercises/program/report.ts';
import { toProgramTask } from '../../../shared/teaching/exercises/program/task.ts';
import type { ProgramTask } from '../../../shared/teaching/exercises/program/types.ts';
import { type OutputRemark, writeRecord } from '../../../shared/teaching/exercises/record.ts';
import { writeWorkedAnswer } from '../../../shared/teaching/exercises/report.ts';
import { simulateTask } from '../../../shared/teaching/exercises/simulate.ts';
import type { Task } from '../../../shared/teaching/exercises/types.ts';
import { exitCodes, Failure, StartFailure, usageFailure } from '../../common/cli/failure.ts';
import { createInterruptSignal } from '../../common/cli/interrupts.ts';
import { adaptCommands } from '../../common/cli/invocation.ts';
import { createProgressLine } from '../../common/cli/progress.ts';
import { version } from '../../common/package.ts';
import { formatCommand, formatProgramArguments } from '../../common/program/command.ts';
import { createProgramLauncher } from '../../common/program/launcher.ts';
import { jobsOf } from '../../common/threads/threads.ts';
import { fileKinds } from '../../common/user-files/file-kinds.ts';
import { openOutput, tryToWrite } from '../../common/user-files/output.ts';
import { runBuild } from '../../grader/check/build.ts';
import { listProgramFiles } from '../../grader/check/inputs.ts';
import { stageToJson } from '../../grader/check/json.ts';
import type { Program } from '../../grader/check/options.ts';
import { formatOutput } from '../../grader/check/reports.ts';
import { runCheck } from '../../grader/check/run-check.ts';
import { type CheckPlan, countPassed, initialResults } from '../../grader/check/stages.ts';
import { formatSummary } from '../../grader/check/text.ts';
import { type Runtime, runtimePhrases } from '../runner/runtime-names.ts';
import { formatRemarks, readInput, remarksToJson } from './input.ts';
import { describeReport, type ProgramFlags } from './options.ts';
import { findSources } from './sources.ts';

interface Flags extends ProgramFlags {
  readonly on: Runtime;
  readonly report?: string;
  readonly json?: boolean;
}

export async function runWithProgram(name: ExerciseName, task: Task, program: Program, flags: Flags): Promise<void> {
  const { on, report, source = [], json = false } = flags;
  const programTask = readInput(() => toProgramTask(name, task));
  if (on !== 'simulator')
    throw usageFailure(
      `an exercise runs your program only in the simulator: leave out --on ${on}, or use lockstep run`,
    );
  if (report === undefined && source.length > 0)
    throw usageFailure('--source applies only to a report: add --report FILE');
  const sources = report === undefined ? [] : findSources(program, source);
  const inputs = [...sources.map(({ path }) => path), ...listProgramFiles(program)];
  const output = report === undefined ? undefined : openOutput(report, fileKinds.exerciseReport, { inputs });

  await build(program);
  const account = play(programTask, program);
  const assignment = readBuiltIn(programTask.assignment);
  const checkCommand = `${adaptCommands('npx lockstep check')} ${assignment.name} ${formatProgram(program, [])}`;
  if (!json) console.log([...formatRemarks(programTask.remarks), ...formatAccount(account)].join('\n'));

  const results = output === undefined ? undefined : await check(assignment, program, json);
  const checked = results && {
    command: checkCommand,
    lines: results.flatMap((result) => formatStage(result, results)),
    summary: formatSummary(assignment.name, results),
  };
  const command = `${adaptCommands(formatExercise(name, task.input))} ${formatProgram(program, source)}`;
  const writeError =
    checked &&
    output &&
    tryToWrite(output, [
      writeRecord([
        toProgramEntry(
          exercises[name].title,
          writeWorkedAnswer(exercises[name], simulateTask(task)),
          { sources, run: { ...programTask, account }, check: checked },
          { command, runtime: runtimePhrases[on], release: version },
        ),
      ]),
    ]);
  const ok = account.isCorrect && (results === undefined || countPassed(results) === results.length);
  if (json) {
    const { printed, steps, summary, result, outputRemark } = account;
    const stages = results?.map((each) => stageToJson(each, undefined));
    const own = { ok, printed, steps, summary, result, assignment: assignment.name, stages, outputRemark };
    console.log(
      JSON.stringify({
        exercise: name,
        runtime: on,
        input: task.input,
        remarks: remarksToJson(programTask.remarks),
        ...own,
      }),
    );
  } else if (checked === undefined)
    console.log('\nAdd --report FILE.html to check the program, and to get a page to hand in.');
  else
    console.log(
      [
        '',
        ...checked.lines,
        checked.summary,
        ...(writeError || report === undefined
          ? []
          : [describeReport(report), `Hand in ${formatAll(sources.map((file) => printable(file.name)))} too.`]),
      ].join('\n'),
    );
  if (writeError !== undefined) console.error(writeError);
  process.exitCode = ok && writeError === undefined ? exitCodes.success : exitCodes.failed;
}

function formatProgram({ command, build: line, answerMs }: Program, sources: readonly string[]): string {
  const options = [
    ...(line === undefined ? [] : ['--build', line]),
    ...(answerMs === undefined ? [] : ['--timeout', `${answerMs}ms`]),
    ...sources.flatMap((file) => ['--source', file]),
  ];
  return printable(`${formatCommand(options)} ${formatProgramArguments(command)}`.trimStart());
}

async function build({ build: line, cwd }: Program): Promise<void> {
  if (line === undefined) return;
  const { problem, output } = await runBuild(line, { cwd }, new AbortController().signal);
  if (problem !== undefined)
    throw new Failure(
      [...formatOutput('The output of the build:', output), printable(`Stopped: ${problem}`)].join('\n'),
    );
}

function findLanguage(command: Program['command']): ProgramSetting['language'] {
  const words = [command].flat();
  if (words.some((word) => /\.py\b/i.test(word))) return 'python';
  return words.some((word) => /\.m?[jt]s\b/i.test(word)) ? 'javascript' : undefined;
}

function play(task: ProgramTask, { command, cwd, answerMs }: Program): Account {
  const launcher = createProgramLauncher(command, { cwd });
  function run(scenario: Scenario, options: ProgramRunOptions): ProgramRun {
    const played = runProgram(scenario, launcher.launch, { ...options, answerMs });
    if (played.error?.wrongCommand !== undefined) throw new StartFailure(played.error);
    return played;
  }
  try {
    return playTask(task, run, { language: findLanguage(command), zoneUs: -new Date(0).getTimezoneOffset() * 60e6 });
  } finally {
    launcher.close();
  }
}

const formatOutputRemark = ({ fact, advice, code }: OutputRemark): readonly string[] => [
  fact,
  `Advice: ${advice}`,
  ...(code === undefined ? [] : [`  ${code}`]),
];

const formatAccount = ({ output, steps, extent, summary, outputRemark }: Account): readonly string[] => [
  ...(output.length === 0 ? [] : ['The program printed:', ...output, '']),
  ...(steps.length === 0 ? [] : [...steps, ...(extent === '' ? [] : [extent]), '']),
  ...summary,
  ...(outputRemark === undefined ? [] : ['', ...formatOutputRemark(outputRemark)]),
];

/** Checks every stage with the default seeds. The program has already been built. */
async function check(assignment: Assignment, { build: _, ...program }: Program, json: boolean) {
  const { stages } = assignment;
  const plan: CheckPlan = { assignment, stages, firstSeed: 1, seeds: undefined, keepsGoing: true, shrinks: true };
  const showProgress = createProgressLine(json);
  let results = initialResults(plan);
  const hasFinished = await runCheck(plan, program, {
    jobs: jobsOf({}),
    signal: createInterruptSignal(),
    onProgress: (text) => showProgress(`checking ${text}`),
    onStage: (_result, all) => (results = all),
  }).finally(() => showProgress(''));
  if (!hasFinished) throw new Failure('The check was interrupted, so no report was written.', exitCodes.interrupted);
  return results;
}
