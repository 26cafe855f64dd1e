/** `lockstep grade`: checks every submission of a class with the same seeds, and writes the scores as CSV. */

import { isAscii } from 'node:buffer';
import { resolve } from 'node:path';
import { type Command, Option } from 'commander';
import { printable } from '../../../../shared/core/text/printable.ts';
import { exitCodes, usageFailure } from '../../../common/cli/failure.ts';
import { createInterruptSignal } from '../../../common/cli/interrupts.ts';
import { integerIn, parseTimeoutOption } from '../../../common/cli/options.ts';
import { createProgressLine } from '../../../common/cli/progress.ts';
import { jobsOf } from '../../../common/threads/threads.ts';
import { openAssignment, readStarterFile } from '../../../grader/check/assignment.ts';
import { listAssignmentFiles, listProgramFiles } from '../../../grader/check/inputs.ts';
import { addSharedOptions, chooseSeed, programSettingsOf, type SharedFlags } from '../../../grader/check/options.ts';
import { findWantedFile, listNamedFolders } from '../../../grader/find-program/commands.ts';
import { type Checker, createChecker, selectSystemVariables } from '../../../grader/grade/check-copy.ts';
import { type FileFlags, locateClassFiles } from '../../../grader/grade/class-files.ts';
import { createContainerChecker } from '../../../grader/grade/container/checker.ts';
import { prepareImage } from '../../../grader/grade/container/image.ts';
import { FinishedSubmissions } from '../../../grader/grade/finished.ts';
import { gradeClass } from '../../../grader/grade/grade-class.ts';
import { describeOlderPython } from '../../../grader/grade/python-version.ts';
import { formatCsvHeader } from '../../../grader/grade/scores.ts';
import type { Summary } from '../../../grader/grade/summary.ts';
import { stemOf } from '../../../grader/submissions/entries.ts';
import { type Layout, layouts, openSubmissions } from '../../../grader/submissions/submissions.ts';
import { programOf } from '../../../starter/kit.ts';
import { languages, pagePython } from '../../../starter/languages.ts';

interface Flags extends SharedFlags, FileFlags {
  readonly layout?: Layout;
  readonly image?: string;
  readonly trust?: boolean;
  readonly uid?: number;
}

const defaultTimeLimitMs = 300_000;

/**
 * Excel needs a byte order mark to recognise UTF-8, but scripts would read the mark as part of the first column's name.
 */
const excelAdvice =
  'To see the accents in Excel, open the scores with Data > From Text/CSV, and choose "65001: Unicode (UTF-8)".';

const noStart = 'No submission could be started, so no file was written.';
const commandAdvice = "Check the command, which runs in each submission's folder.";
const containerAdvice =
  'The container has python3, node, java, gcc and make. For another language or a package, name an image with --image.';

const examples = `
Examples:
  npx lockstep grade bully submissions --csv scores.csv
  npx lockstep grade ./my-lab export.zip --csv scores.csv --reports feedback
  npx lockstep grade ring export.zip --csv scores.csv --gradebook grades.csv
  npx lockstep grade bully export.zip --build "g++ -o bully bully.cpp" -- ./bully

Without a command, each submission runs in its own language: Python, JavaScript, Java or C.
It gets its own Docker container, which has no network and none of your files.
`;

export function registerGrade(program: Command): void {
  const command = program
    .command('grade')
    .description('check a folder or a zip file of submissions, and write their scores as CSV')
    .usage('<assignment> <folder> [options] [-- COMMAND...]')
    .addHelpText('before', examples)
    .argument('<assignment>', 'the name of an assignment, or the path of its folder')
    .argument('<folder>', 'a folder or a zip file, such as an export of Moodle, Canvas, Blackboard or Gradescope')
    .argument(
      '[command...]',
      "the command that starts one node, in a copy of each submission (default: that of the submission's language)",
    )
    .option('--csv <file>', 'write the scores to this file (default: standard output)')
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
  command
    .addOption(
      new Option(
        '--image <name>',
        `a Docker image with another language or a package, such as golang (default: Python ${pagePython}, Node, Java and C)`,
      ).conflicts('trust'),
    )
    .option('--trust', 'run the programs without Docker; they can then use your files and your network')
    .option('--uid <n>', 'with --trust, as root: run the programs as the user with this id', integerIn(1, 2 ** 31 - 1));
  addSharedOptions(command, 'random').action(gradeAll);
}

function refuseStrayOptions(words: readonly string[], flags: Flags): void {
  if (flags.build !== undefined && words.length === 0) throw usageFailure('--build needs a command after --.');
  for (const option of ['column', 'replace'] as const)
    if (flags[option] !== undefined && flags.gradebook === undefined)
      throw usageFailure(`--${option} needs --gradebook.`);
  if (flags.uid !== undefined && !(flags.trust && process.getuid?.() === 0))
    throw usageFailure('--uid needs --trust, and only root can use it.');
}

function prepareChecker(needsCompilers: boolean, flags: Flags): { readonly checker: Checker; readonly image?: string } {
  if (flags.trust)
    return { checker: createChecker({ jobs: jobsOf(flags), env: selectSystemVariables(process.env), uid: flags.uid }) };
  const image = prepareImage({ needsCompilers, base: flags.image });
  return { checker: createContainerChecker(image, flags.jobs), image };
}

async function gradeAll(typed: string, path: string, words: readonly string[], flags: Flags): Promise<void> {
  const { json = false, reveal = false, trust = false, timeLimit = defaultTimeLimitMs } = flags;
  refuseStrayOptions(words, flags);
  const opened = openAssignment(typed);
  const { assignment } = opened;
  const { command, build, ...settings } = programSettingsOf(words, flags, path);
  const commands = words.length === 0 ? undefined : { command, ...(build !== undefined && { build }) };
  const inputs = [...listAssignmentFiles(opened), ...(commands ? listProgramFiles(commands) : [])];
  const located = locateClassFiles(flags, path, inputs);
  const starters = languages.map((language) => programOf(assignment, language, readStarterFile));
  const task = { assignment: assignment.name, programs: starters.map(({ name }) => name) };
  const showProgress = createProgressLine(json);
  // Standard output may have the scores, and then has nothing else.
  const tell = (text: string): void => (flags.csv === undefined || json ? console.error : console.log)(printable(text));

  const { submissions, looseFiles, notices } = await openSubmissions(path, {
    ignored: located.realPaths,
    wanted: commands ? findWantedFile(commands) : `${stemOf(task.programs[0] ?? '')}.*`,
    namedFolders: commands ? listNamedFolders(commands) : [],
    layout: flags.layout,
  });
  for (const notice of notices) tell(notice);
  const files = await located.open(submissions);
  const { csv, reports, gradebook, column, replace, jobs, json: _, ...scoring } = flags;
  const shrinks = reveal && (reports ?? gradebook) !== undefined;
  const finished = new FinishedSubmissions(
    [resolve(path), assignment, commands, Object.entries(scoring).toSorted(), shrinks],
    chooseSeed(flags.seed ?? 'random'),
  );
  const { firstSeed } = finished;
  const { stages } = assignment;
  const interrupted = createInterruptSignal();
  const graded = gradeClass(submissions, {
    plan: { assignment, stages, firstSeed, seeds: flags.seeds, keepsGoing: true, shrinks },
    commands,
    settings,
    task,
    flags: { ...flags, assignmentPath: opened.path },
    finished,
    isTrusted: trust,
    timeLimitMs: timeLimit,
    interrupted,
    looseFiles,
    skeletons: starters.map(({ text }) => text),
    prepareChecker: (needsCompilers) => prepareChecker(needsCompilers, flags),
    onProgress: (text) => showProgress(printable(text)),
    onNotice: tell,
  });

  const header = formatCsvHeader(stages);
  const summaries: Summary[] = [];
  let printed = 0;

  function printNewScores(): void {
    if (json) return;
    for (const { row, line } of summaries.slice(printed)) {
      process.stdout.write(flags.csv === undefined ? (printed === 0 ? header : '') + row : `${line}\n`);
      printed += 1;
    }
  }

  for await (const summary of graded) {
    summaries.push(summary);
    // With --reveal, a report has the seed, and with --trust, the next program could read it.
    if (summary.start === 'works' && !(trust && reveal)) files.addReport(summary);
    // Redirected output may go to a file, in which the next program could read the seed.
    if (process.stdout.isTTY) printNewScores();
  }
  printNewScores();

  const hasPythonError = trust && summaries.some((each) => each.hasPythonError);
  const warning = hasPythonError ? describeOlderPython(commands?.command) : undefined;
  if (warning !== undefined) tell(warning);
  const table = header + summaries.map(({ row }) => row).join('');
  // A program that fails at once deserves a report, but a class of them must not replace the scores of a run that worked.
  const hasStartedAny = summaries.some(({ start }) => start === 'works' || (start === 'fails' && !files.hasEarlierRun));
  const keepsEarlierRun = interrupted.aborted && files.hasEarlierRun;
  const written = hasStartedAny && !keepsEarlierRun ? await files.write(table, summaries) : undefined;
  for (const notice of written?.notices ?? []) tell(notice);
  const brokenOff = summaries.flatMap(({ problem }) => problem ?? []);
  const problems = [...brokenOff, ...(written?.problems ?? [])];
  for (const problem of problems) console.error(printable(problem));
  if (problems.length > 0) process.exitCode = exitCodes.failed;
  if (interrupted.aborted) {
    if (keepsEarlierRun) console.error('Grading was interrupted, so the files of the last run stay as they are.');
    process.exitCode = exitCodes.interrupted;
  } else if (!hasStartedAny) {
    const advice = commands === undefined ? [] : [commandAdvice, ...(trust || flags.image ? [] : [containerAdvice])];
    console.error([noStart, ...advice].join('\n'));
    process.exitCode = exitCodes.usage;
  } else if (!json && !isAscii(Buffer.from(table))) tell(excelAdvice);
  if (!interrupted.aborted && brokenOff.length === 0 && written?.isComplete !== false) finished.remove();
  else if (hasStartedAny)
    console.error('To continue, run the same command again. It checks only what is missing or changed.');
  const result = { assignment: assignment.name, firstSeed, submissions: summaries.map((each) => each.json) };
  if (json) console.log(JSON.stringify({ ok: !process.exitCode, ...result }));
}
