/** `lockstep grade`: checks every submission in a folder with the same seeds, and writes the scores as CSV. */
import { join, resolve } from 'node:path';
import { Argument, type Command } from 'commander';
import { assignments } from '../../../../shared/assignments/index.ts';
import { type AssignmentName, assignmentNames, type Failure } from '../../../../shared/assignments/types.ts';
import { isStartFailure } from '../../../common/program/start-failure.ts';
import { formatReplayCommand } from '../../check/commands.ts';
import { stageToJson } from '../../check/json.ts';
import { addSharedOptions, chooseSeed, programSettingsOf, type SharedFlags } from '../../check/options.ts';
import { writeReportFile } from '../../check/report-file.ts';
import { formatTextReport } from '../../check/reports.ts';
import { runCheck } from '../../check/run-check.ts';
import { type CheckPlan, countPassed, initialResults } from '../../check/stages.ts';
import { formatCsvHeader, formatCsvRow, type Grade, listSubmissions, noteOf } from '../../check/submissions.ts';
import { printable } from '../../check/text.ts';
import { exitCodes, reasonOf } from '../../failure.ts';
import { createInterruptSignal } from '../../interrupts.ts';
import { parseTimeoutOption } from '../../options.ts';
import { jobsOf } from '../../parallel/threads.ts';
import { createProgressLine } from '../../terminal/progress.ts';

interface Flags extends SharedFlags {
  readonly csv?: string;
  readonly reports?: string;
  /** In milliseconds. */
  readonly timeLimit?: number;
}

const defaultTimeLimitMs = 300_000;

const examples = `
Examples:
  npx lockstep grade bully submissions -- python3 bully.py > scores.csv
  npx lockstep grade mutex submissions --csv scores.csv --reports feedback -- node mutex.mjs

Lockstep is not a sandbox: every submission runs with your rights.
docs/own-programs/grading.md shows how to grade in containers.
`;

export function registerGrade(program: Command): void {
  const command = program
    .command('grade')
    .description('check a folder of submissions, and write their scores as CSV')
    .usage('<assignment> <folder> [options] -- COMMAND...')
    .addHelpText('before', examples)
    .addArgument(new Argument('<assignment>', 'the task that the programs solve').choices(assignmentNames))
    .argument('<folder>', 'has one subfolder for each submission')
    .argument('<command...>', "the command that starts one node; it runs in the submission's folder")
    .option('--csv <file>', 'write the scores to this file after each submission (default: standard output)')
    .option('--reports <folder>', 'write a report for each student to this folder')
    .option('--time-limit <duration>', 'real time for one submission; unfinished stages get no point (default: 5min)', parseTimeoutOption);
  addSharedOptions(command, 'random').action(gradeAll);
}

async function gradeAll(name: AssignmentName, folder: string, words: readonly string[], flags: Flags): Promise<void> {
  const { csv, reports, json = false, reveal = false, timeLimit = defaultTimeLimitMs } = flags;
  const assignment = assignments[name];
  const { submissions, files } = listSubmissions(folder);
  if (files.length > 0) console.error(printable(`These files are in no subfolder, so they are not graded: ${files.join(', ')}`));
  const firstSeed = chooseSeed(flags.seed ?? 'random');
  const shrinks = reveal && reports !== undefined;
  const plan: CheckPlan = { assignment, stages: assignment.stages, firstSeed, seeds: flags.seeds, keepsGoing: true, shrinks };
  const programOf = (submission: string) => programSettingsOf(words, flags, resolve(folder, submission));
  const showProgress = createProgressLine(json);
  const interrupted = createInterruptSignal();

  /** An error in one submission ends only the check of that submission. */
  async function gradeOne(submission: string): Promise<Grade> {
    let results = initialResults(plan);
    const timedOut = AbortSignal.timeout(Math.ceil(timeLimit));
    const stopReason = await runCheck(plan, programOf(submission), {
      jobs: jobsOf(flags),
      signal: AbortSignal.any([interrupted, timedOut]),
      onProgress: (text) => showProgress(printable(`${submission}, ${text}`)),
      onStage: (_, all) => {
        results = all;
      },
    }).then(
      (finished) => (finished === undefined && timedOut.aborted ? `the check reached its time limit of ${timeLimit / 1_000} s` : undefined),
      (error: unknown) => {
        if (isStartFailure(reasonOf(error))) return reasonOf(error);
        console.error(printable(`The check of ${submission} broke off, so its score is not valid: ${reasonOf(error)}`));
        process.exitCode = exitCodes.failed;
        return `Lockstep failed: ${reasonOf(error)}`;
      },
    );
    showProgress('');
    return { submission, results, stopReason };
  }

  function writeReport(reportFolder: string, { submission, results, stopReason = '' }: Grade): void {
    const replayCommandOf = reveal ? (failure: Failure) => formatReplayCommand(['lockstep'], failure, programOf(submission)) : undefined;
    try {
      writeReportFile(join(reportFolder, `${submission}.txt`), formatTextReport({ assignment: name, results, stopReason, replayCommandOf }));
    } catch (error) {
      console.error(printable(reasonOf(error)));
      process.exitCode = exitCodes.failed;
    }
  }

  let table = '';
  function addToTable(text: string): void {
    table += text;
    if (csv !== undefined) writeReportFile(csv, table);
    else if (!json) process.stdout.write(text);
  }

  // Only summaries are retained, to save memory: each failure in a full result holds the whole history of a run.
  const summaries: object[] = [];
  let startFailures = 0;
  addToTable(formatCsvHeader(plan.stages));
  for (const submission of submissions) {
    const grade = await gradeOne(submission);
    if (interrupted.aborted) break;
    const [score, maxScore, note] = [countPassed(grade.results), grade.results.length, noteOf(grade)];
    addToTable(formatCsvRow(grade, firstSeed));
    if (reports !== undefined) writeReport(reports, grade);
    if (csv !== undefined && !json) console.log(printable(`${score}/${maxScore}  ${submission}  ${note}`.trimEnd()));
    summaries.push({ submission, score, maxScore, note, stages: grade.results.map((result) => stageToJson(result)) });
    if (isStartFailure(grade.stopReason ?? '')) startFailures += 1;
  }
  if (interrupted.aborted) process.exitCode = exitCodes.interrupted;
  else if (startFailures === submissions.length) {
    console.error("No submission could be started. Check the command, which runs in each submission's folder.");
    process.exitCode = exitCodes.usage;
  }
  if (json) console.log(JSON.stringify({ ok: !process.exitCode, assignment: name, firstSeed, submissions: summaries }));
}
