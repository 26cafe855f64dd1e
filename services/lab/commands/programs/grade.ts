/** `lockstep grade`: checks every submission of a class with the same seeds, and writes the scores as CSV. */

import { isAscii } from 'node:buffer';
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { type Command, Option } from 'commander';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { printable } from '../../../../shared/core/text/printable.ts';
import type { Failure } from '../../../../shared/teaching/assignments/types.ts';
import { programOf } from '../../../starter/kit.ts';
import { languages, pagePython } from '../../../starter/languages.ts';
import { openAssignment, readStarterFile } from '../../check/assignment.ts';
import { formatReplayCommand } from '../../check/commands.ts';
import { stageToJson } from '../../check/json.ts';
import { addSharedOptions, chooseSeed, programSettingsOf, type SharedFlags } from '../../check/options.ts';
import { locateReportFile, locateReportFolder, writeReportFile } from '../../check/report-file.ts';
import { formatTextReport, type Report } from '../../check/reports.ts';
import { type CheckPlan, scoreOf } from '../../check/stages.ts';
import { exitCodes, reasonOf, usageFailure } from '../../failure.ts';
import { findWantedFile, listNamedFolders } from '../../grade/commands.ts';
import { gradeSubmission } from '../../grade/grade-submission.ts';
import type { Mark } from '../../grade/gradebook.ts';
import { toGradescope } from '../../grade/gradescope.ts';
import type { Submission } from '../../grade/platforms.ts';
import { formatCsvHeader, formatCsvRow, type Grade, noteOf } from '../../grade/scores.ts';
import { type Layout, layouts, openSubmissions } from '../../grade/submissions.ts';
import { locateUploads, openUploads } from '../../grade/uploads.ts';
import { createInterruptSignal } from '../../interrupts.ts';
import { parseTimeoutOption } from '../../options.ts';
import { refuseToOverwrite } from '../../output.ts';
import { jobsOf } from '../../parallel/threads.ts';
import { createProgressLine } from '../../terminal/progress.ts';

interface Flags extends SharedFlags {
  readonly csv?: string;
  readonly reports?: string;
  readonly gradebook?: string;
  readonly column?: string;
  readonly replace?: boolean;
  readonly layout?: Layout;
}

const defaultTimeLimitMs = 300_000;

/**
 * Excel needs a byte order mark to recognise UTF-8, but scripts would read the mark as part of the first column's name.
 */
const excelAdvice =
  'To see the accents in Excel, open the scores with Data > From Text/CSV, and choose "65001: Unicode (UTF-8)".';

/** `versions` has one item for each program. */
const formatPythonWarning = (versions: readonly string[]): string =>
  `Warning: ${pluralise(versions.length, 'program')} ended with an error under Python ${versions[0]}. The web UI has Python ${pagePython}. If your students used it, grade again with Python ${pagePython} or newer.`;

const examples = `
Examples:
  npx lockstep grade bully submissions --csv scores.csv -- python3 bully.py
  npx lockstep grade ./my-lab export.zip --csv scores.csv --reports feedback -- node my-lab.mjs
  npx lockstep grade ring export.zip --csv scores.csv --gradebook grades.csv -- python3 ring.py
  npx lockstep grade bully export.zip --build "javac Bully.java" -- java Bully

Lockstep is not a sandbox: every submission runs with your permissions.
docs/reference/grading.md shows how to grade in containers.
`;

export function registerGrade(program: Command): void {
  const command = program
    .command('grade')
    .description('check a folder or a zip file of submissions, and write their scores as CSV')
    .usage('<assignment> <folder> [options] -- COMMAND...')
    .addHelpText('before', examples)
    .argument('<assignment>', 'the name of an assignment, or the path of its folder')
    .argument('<folder>', 'a folder or a zip file, such as an export of Moodle, Canvas, Blackboard or Gradescope')
    .argument('<command...>', 'the command that starts one node; it runs in a copy of the submission')
    .option('--csv <file>', 'write the scores to this file after each submission (default: standard output)')
    .option('--reports <folder>', 'write a report for each student to this folder')
    .option(
      '--gradebook <file>',
      'fill in a copy of this CSV file from Moodle or Canvas, and zip the reports for upload',
    )
    .option('--column <title>', 'the assignment in the gradebook, if it has several')
    .option('--replace', 'overwrite the marks in the gradebook, even those that you gave by hand (default: keep them)')
    .addOption(
      new Option(
        '--layout <layout>',
        'if grade asks: the folder is an export of Canvas, has one entry for each student, or is a single submission',
      ).choices(layouts),
    )
    .option(
      '--time-limit <duration>',
      'real time for one program; an unfinished check gives no mark (default: 5min)',
      parseTimeoutOption,
    );
  addSharedOptions(command, 'random').action(gradeAll);
}

async function gradeAll(typed: string, path: string, words: readonly string[], flags: Flags): Promise<void> {
  const { json = false, reveal = false, timeLimit = defaultTimeLimitMs } = flags;
  const { assignment } = openAssignment(typed);
  const { name } = assignment;
  const submitted = existsSync(path) ? realpathSync(path) : path;
  const csv = flags.csv === undefined ? undefined : locateReportFile(flags.csv, submitted);
  const reports = flags.reports === undefined ? undefined : locateReportFolder(flags.reports, submitted);
  if (flags.csv !== undefined) refuseToOverwrite(path, flags.csv);
  for (const option of ['column', 'replace'] as const)
    if (flags[option] !== undefined && flags.gradebook === undefined)
      throw usageFailure(`--${option} needs --gradebook.`);
  const uploadPaths = flags.gradebook === undefined ? undefined : locateUploads(flags.gradebook, submitted);
  if (flags.gradebook !== undefined && flags.csv !== undefined) refuseToOverwrite(flags.gradebook, flags.csv);
  const firstSeed = chooseSeed(flags.seed ?? 'random');
  const shrinks = reveal && (reports ?? uploadPaths) !== undefined;
  const plan: CheckPlan = {
    assignment,
    stages: assignment.stages,
    firstSeed,
    seeds: flags.seeds,
    keepsGoing: true,
    shrinks,
  };
  const program = programSettingsOf(words, flags, path);
  const wanted = findWantedFile(program);
  const showProgress = createProgressLine(json);
  const interrupted = createInterruptSignal();

  const skeletons = languages.map((language) => programOf(assignment, language, readStarterFile).text);

  function reportOf({ submission: _, stopReason = '', ...rest }: Grade): Report {
    const replayCommandOf = reveal
      ? (failure: Failure) => formatReplayCommand(['lockstep'], failure, program)
      : undefined;
    return { assignment: name, stopReason, replayCommandOf, ...rest, whyNoMark: uploadPaths && rest.whyNoMark };
  }
  const formatReport = (grade: Grade): string => formatTextReport(reportOf(grade));

  function writeReport(file: string, report: string): void {
    try {
      writeReportFile(file, report);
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
  const olderPythons: string[] = [];
  let hasStartedAny = false;
  const marks: Mark[] = [];
  // If the mark of an earlier run stays, so does its report. Only the filled gradebook tells whether it does.
  const postponed: { readonly each: Submission; readonly file: string; readonly report: string }[] = [];
  const { submissions, looseFiles, notices, close } = await openSubmissions(path, {
    ignored: [csv ?? [], reports ?? [], Object.values(uploadPaths?.real ?? {})].flat(),
    wanted,
    namedFolders: listNamedFolders(program),
    layout: flags.layout,
  });
  // Standard output may have the scores, and then has nothing else.
  const tell = (text: string): void => (csv === undefined || json ? console.error : console.log)(printable(text));
  try {
    for (const notice of notices) tell(notice);
    const uploads = uploadPaths && (await openUploads(uploadPaths, flags, submissions));
    addToTable(formatCsvHeader(plan.stages));
    for (const each of submissions) {
      const onProgress = (text: string): void => showProgress(printable(`${each.name}, ${text}`));
      const grade = await gradeSubmission(each, {
        plan,
        program,
        jobs: jobsOf(flags),
        timeLimitMs: timeLimit,
        interrupted,
        looseFiles,
        skeletons,
        onProgress,
      });
      showProgress('');
      if (interrupted.aborted) break;
      const { submission, results, outcome, buildOutput, whyNoMark, hasRun } = grade;
      const { score, maxScore } = scoreOf(results);
      const note = noteOf(grade);
      if (outcome === 'broke-off') {
        console.error(
          printable(`The check of ${submission} broke off, so its score is not valid: ${grade.stopReason}`),
        );
        process.exitCode = exitCodes.failed;
      }
      if (uploads !== undefined) {
        const result =
          whyNoMark === undefined
            ? { share: score / (maxScore || 1), report: formatReport(grade) }
            : { whyNoMark, hasRun };
        marks.push({ submission: each, ...result });
      }
      addToTable(formatCsvRow(grade, firstSeed));
      if (reports !== undefined) {
        const file = join(reports, `${submission}.txt`);
        if (uploads !== undefined && whyNoMark !== undefined && existsSync(file))
          postponed.push({ each, file, report: formatReport(grade) });
        else writeReport(file, formatReport(grade));
      }
      if (csv !== undefined && !json) console.log(printable(`${score}/${maxScore}  ${submission}  ${note}`.trimEnd()));
      summaries.push({
        submission,
        score,
        maxScore,
        note,
        whyNoMark: whyNoMark === undefined ? null : printable(whyNoMark),
        stages: results.map((result) => stageToJson(result)),
        buildOutput,
        ...(json && flags.layout === 'single' && { gradescope: toGradescope(grade, reportOf(grade), wanted) }),
      });
      hasStartedAny ||= outcome !== 'not-started';
      if (grade.olderPython !== undefined) olderPythons.push(grade.olderPython.version);
    }
    if (olderPythons.length > 0) tell(formatPythonWarning(olderPythons));
    if (uploads !== undefined && hasStartedAny && !interrupted.aborted) {
      const written = uploads.write(marks);
      for (const { each, file, report } of postponed) if (!written.unchanged.has(each)) writeReport(file, report);
      for (const notice of written.notices) tell(notice);
      for (const problem of written.problems) console.error(printable(problem));
      if (written.problems.length > 0) process.exitCode = exitCodes.failed;
    }
  } finally {
    close();
  }
  if (interrupted.aborted) process.exitCode = exitCodes.interrupted;
  else if (!hasStartedAny) {
    console.error("No submission could be started. Check the command, which runs in each submission's folder.");
    process.exitCode = exitCodes.usage;
  }
  if (json) console.log(JSON.stringify({ ok: !process.exitCode, assignment: name, firstSeed, submissions: summaries }));
  else if (!isAscii(Buffer.from(table))) (csv === undefined ? console.error : console.log)(excelAdvice);
}
