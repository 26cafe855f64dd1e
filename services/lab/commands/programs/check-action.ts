/** What `lockstep check` does: it checks a user's program stage by stage, and explains the first failure. */

import { basename } from 'node:path';
import { didYouMean, matchName } from '../../../../shared/core/text/names.ts';
import { printable } from '../../../../shared/core/text/printable.ts';
import { formatFinding, formatStageLine } from '../../../../shared/teaching/assignments/result-lines.ts';
import {
  type Assignment,
  assignmentNames,
  exampleNames,
  type Failure,
  type Stage,
} from '../../../../shared/teaching/assignments/types.ts';
import { exitCodes, reasonOf, usageFailure } from '../../../common/cli/failure.ts';
import { createInterruptSignal } from '../../../common/cli/interrupts.ts';
import { findInvocation } from '../../../common/cli/invocation.ts';
import { createProgressLine } from '../../../common/cli/progress.ts';
import { commandFromWords, formatCommand } from '../../../common/program/command.ts';
import { jobsOf } from '../../../common/threads/threads.ts';
import { fileKinds } from '../../../common/user-files/file-kinds.ts';
import { type FileKind, locateOutputFolder, type Output, openOutput } from '../../../common/user-files/output.ts';
import {
  type OpenedAssignment,
  openAssignment,
  openPackaged,
  readStarterFile,
} from '../../../grader/check/assignment.ts';
import { checkBaselines } from '../../../grader/check/baselines.ts';
import type { BuildResult } from '../../../grader/check/build.ts';
import { formatFileSteps, formatReplayCommand } from '../../../grader/check/commands.ts';
import { type FailureFiles, writeFailureFiles } from '../../../grader/check/failure-files.ts';
import { feedInput } from '../../../grader/check/feed-input.ts';
import { listAssignmentFiles, listProgramFiles } from '../../../grader/check/inputs.ts';
import { stageToJson } from '../../../grader/check/json.ts';
import { chooseSeed, describeTimeLimit, programSettingsOf, type SharedFlags } from '../../../grader/check/options.ts';
import { formatGradescope, formatJunit, formatOutput } from '../../../grader/check/reports.ts';
import { runCheck } from '../../../grader/check/run-check.ts';
import {
  type CheckPlan,
  countPassed,
  initialResults,
  type StageResult,
  scoreOf,
} from '../../../grader/check/stages.ts';
import {
  formatAssignments,
  formatDetails,
  formatLetteredSteps,
  formatStages,
  formatStep,
  formatSummary,
  formatUsualMistakes,
} from '../../../grader/check/text.ts';
import { startTimeLimit } from '../../../grader/check/time-limit.ts';
import { programOf } from '../../../starter/kit.ts';

export interface Flags extends SharedFlags {
  readonly stage?: string;
  readonly input?: string;
  readonly failures: string;
  readonly junit?: string;
  readonly gradescope?: string;
}

export async function runCheckCommand(name: string | undefined, words: readonly string[], flags: Flags): Promise<void> {
  if (name === undefined) return listAssignments(flags);
  const opened = openAssignment(name);
  const { assignment } = opened;
  if (words.length > 0 && flags.input !== undefined) {
    process.exitCode = await feedInput(flags.input, commandFromWords(words));
    return;
  }
  if (words.length > 0) return check(opened, words, flags);
  const example = formatCommand([
    ...findInvocation(),
    'check',
    opened.path ?? assignment.name,
    '--',
    'python3',
    programOf(assignment, 'python', readStarterFile).name,
  ]);
  const stages = [`The stages of ${assignment.name}:`, ...formatStages(assignment)];
  // A lecturer gives no command to test the folder itself. With a report option, the command was forgotten.
  if (opened.path !== undefined && !flags.json && flags.junit === undefined && flags.gradescope === undefined) {
    console.log([`The assignment ${opened.path} is valid.`, '', ...stages, ''].join('\n'));
    await checkFolder(assignment, flags);
    return console.log(`\nTo check a program: ${example}`);
  }
  throw usageFailure([`Give the command that starts your program, as in: ${example}`, '', ...stages].join('\n'));
}

function listAssignments({ json }: Flags): void {
  const all = [...assignmentNames, ...exampleNames].map((name) => openPackaged(name).assignment);
  const listed = all.map(({ name, description, workload, stages }) => ({
    name,
    description,
    workload,
    stages: stages.map((stage) => ({ name: stage.name, description: stage.description, seeds: stage.seeds })),
  }));
  const lockstep = formatCommand(findInvocation());
  const next = ['', `Start one: ${lockstep} new bully`, `Check it:  ${lockstep} check bully -- python3 bully.py`];
  console.log(
    json === true ? JSON.stringify({ assignments: listed }) : [...formatAssignments(all), ...next].join('\n'),
  );
}

function selectStages({ name, stages }: Assignment, typed: string | undefined): readonly Stage[] {
  if (typed === undefined) return stages;
  const names = stages.map((stage) => stage.name);
  const found = matchName(typed, names);
  if (found === undefined)
    throw usageFailure(`${name} has no stage ${typed}${didYouMean(typed, names)}: use ${names.join(', ')}`);
  return stages.filter((stage) => stage.name === found);
}

const withTimeLimit = (signal: AbortSignal, ms: number | undefined): AbortSignal =>
  ms === undefined ? signal : AbortSignal.any([signal, startTimeLimit(ms).signal]);

async function checkFolder(assignment: Assignment, flags: Flags): Promise<void> {
  const plan: CheckPlan = {
    assignment,
    stages: selectStages(assignment, flags.stage),
    firstSeed: chooseSeed(flags.seed ?? 1),
    seeds: flags.seeds,
    keepsGoing: true,
    shrinks: false,
  };
  const showProgress = createProgressLine(false);
  const interrupted = createInterruptSignal();
  const hasFinished = await checkBaselines(plan, {
    jobs: jobsOf(flags),
    signal: withTimeLimit(interrupted, flags.timeLimit),
    answerMs: flags.timeout,
    onProgress: showProgress,
    onReport(lines) {
      showProgress('');
      console.log(lines.map(printable).join('\n'));
    },
  });
  showProgress('');
  if (hasFinished) return;
  if (!interrupted.aborted) console.log(`Stopped: ${describeTimeLimit(flags.timeLimit ?? 0)}`);
  process.exitCode = interrupted.aborted ? exitCodes.interrupted : exitCodes.failed;
}

/** A failure is still printed if its files cannot be written, as in a read-only container. */
function createFailureWriter(
  folder: string,
  inputs: readonly string[],
): (failure: Failure) => FailureFiles | undefined {
  const refuse = (reason: string) => (): undefined =>
    void console.error(`${reason}. Choose another folder with --failures.`);
  let realParent: string;
  try {
    realParent = locateOutputFolder(folder, process.cwd());
  } catch (error) {
    return refuse(reasonOf(error));
  }
  return (failure) => {
    try {
      return writeFailureFiles(failure, folder, { realParent, inputs });
    } catch (error) {
      return refuse(`The files of the failure cannot be written to ${folder}: ${reasonOf(error)}`)();
    }
  };
}

function describeKeptScenario({ scenario }: FailureFiles): readonly string[] {
  const name = basename(scenario);
  return name === 'scenario.yaml' ? [] : [`The new scenario is ${name}, because scenario.yaml may have your edits.`];
}

async function check(opened: OpenedAssignment, words: readonly string[], flags: Flags): Promise<void> {
  const { assignment, path } = opened;
  const { json = false, timeLimit } = flags;
  const program = programSettingsOf(words, flags, process.cwd());
  const inputs = [...listAssignmentFiles(opened), ...listProgramFiles(program)];
  const openReport = (file: string | undefined, kind: FileKind): Output | undefined =>
    file === undefined ? undefined : openOutput(file, kind, { inputs, submitted: process.cwd() });
  const junit = openReport(flags.junit, fileKinds.junit);
  const gradescope = openReport(flags.gradescope, fileKinds.gradescope);
  if (junit !== undefined && junit.realPath === gradescope?.realPath)
    throw usageFailure(`--junit and --gradescope both name ${junit.path}. Give each a file of its own.`);
  const writeFiles = createFailureWriter(flags.failures, inputs);
  // A report shows the run of a failure only if the seed is public: the default seed, or any seed with --reveal.
  const isPublic = flags.seed === undefined || flags.reveal === true;
  const keepsGoing = junit !== undefined || gradescope !== undefined;
  const plan: CheckPlan = {
    assignment,
    stages: selectStages(assignment, flags.stage),
    firstSeed: chooseSeed(flags.seed ?? 1),
    seeds: flags.seeds,
    keepsGoing,
    // A smaller run that no report shows must not use up the time of the later stages.
    shrinks: isPublic || !keepsGoing || timeLimit === undefined,
  };
  const lockstep = findInvocation();
  const showProgress = createProgressLine(json);
  const filesByStage = new Map<Stage, FailureFiles | undefined>();
  let results = initialResults(plan);
  let build: BuildResult | undefined;
  // An earlier report stays until this check has something to put in its place.
  let hasBegun = false;

  function writeReports(stopReason = 'the check was stopped before the end of this stage'): void {
    // The command has no path to Lockstep, which the student has installed in a different place than the grader.
    const replayCommandOf = isPublic
      ? (failure: Failure) => formatReplayCommand(['lockstep'], failure, program, path)
      : undefined;
    const report = {
      assignment: assignment.name,
      results,
      stopReason,
      buildOutput: build?.output ?? '',
      replayCommandOf,
    };
    if (hasBegun || !junit?.hadContent) junit?.write([formatJunit(report)]);
    if (hasBegun || !gradescope?.hadContent) gradescope?.write([formatGradescope(report)]);
  }

  function formatFailure(failure: Failure, { stage }: StageResult): readonly string[] {
    const files = filesByStage.get(stage);
    return [
      ...[
        failure.trial.description,
        '',
        ...formatFinding(failure),
        ...formatLetteredSteps(failure),
        ...formatDetails(failure),
        '',
      ],
      ...formatUsualMistakes(assignment, failure),
      ...formatStep('Replay it', formatReplayCommand(lockstep, failure, program, path)),
      ...(files === undefined ? [] : formatFileSteps(lockstep, failure, program, files, path)),
      ...(files === undefined ? [] : describeKeptScenario(files)),
      '',
    ];
  }

  /** After the build, there is progress only if the command can be started. */
  function onProgress(text: string): void {
    showProgress(text);
    if (hasBegun || (program.build !== undefined && build === undefined)) return;
    hasBegun = true;
    writeReports();
  }

  function onBuild(result: BuildResult): void {
    build = result;
    writeReports();
    showProgress('');
    if (!json && result.output !== '')
      console.log([...formatOutput('The output of the build:', result.output), ''].join('\n'));
  }

  function onStage(result: StageResult, all: readonly StageResult[]): void {
    const { stage, failure } = result;
    results = all;
    writeReports();
    showProgress('');
    if (failure !== undefined) filesByStage.set(stage, writeFiles(failure));
    if (!json)
      console.log(
        [formatStageLine(result, all), ...(failure === undefined ? [] : formatFailure(failure, result))].join('\n'),
      );
  }

  function replayToJson({ stage, failure }: StageResult): object | undefined {
    const { suspectInput: _, ...files } = filesByStage.get(stage) ?? {};
    return failure && { replay: formatReplayCommand(lockstep, failure, program, path), files };
  }

  writeReports();
  const interrupted = createInterruptSignal();
  const signal = withTimeLimit(interrupted, timeLimit);
  let stopReason: string | undefined;
  try {
    const hasFinished = await runCheck(plan, program, {
      jobs: jobsOf(flags),
      signal,
      onProgress,
      onBuild,
      onStage,
    });
    if (!hasFinished && !interrupted.aborted) stopReason = build?.problem ?? describeTimeLimit(timeLimit ?? 0);
  } catch (error) {
    writeReports(reasonOf(error));
    throw error;
  } finally {
    showProgress('');
  }
  // A failed build and the time limit are results too.
  hasBegun ||= stopReason !== undefined;
  // A program may have changed a report since the last stage. Now all programs have ended.
  writeReports(stopReason);
  const ok = countPassed(results) === results.length && stopReason === undefined;
  const more = { stopReason, buildOutput: build?.output };
  if (json)
    console.log(
      JSON.stringify({
        ok,
        assignment: assignment.name,
        firstSeed: plan.firstSeed,
        ...scoreOf(results),
        stages: results.map((result) => stageToJson(result, replayToJson(result))),
        ...more,
      }),
    );
  else {
    if (stopReason !== undefined) console.log(printable(`Stopped: ${stopReason}`));
    const seed = flags.seed === 'random' ? ` The first seed was ${plan.firstSeed}.` : '';
    console.log(formatSummary(assignment.name, results) + seed);
  }
  process.exitCode = interrupted.aborted ? exitCodes.interrupted : ok ? exitCodes.success : exitCodes.failed;
}
