/** `lockstep grade`: checks every submission of a class with the same seeds, and writes the scores as CSV. */

import { isAscii } from 'node:buffer';
import { type Command, Option } from 'commander';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { printable } from '../../../../shared/core/text/printable.ts';
import { programOf } from '../../../starter/kit.ts';
import { languages, pagePython } from '../../../starter/languages.ts';
import { openAssignment, readStarterFile } from '../../check/assignment.ts';
import { listAssignmentFiles, listProgramFiles } from '../../check/inputs.ts';
import {
  addSharedOptions,
  chooseSeed,
  type Program,
  programSettingsOf,
  type SharedFlags,
} from '../../check/options.ts';
import type { CheckPlan } from '../../check/stages.ts';
import { exitCodes, usageFailure } from '../../failure.ts';
import { type Checker, createChecker, selectSystemVariables } from '../../grade/check-copy.ts';
import { type FileFlags, locateClassFiles } from '../../grade/class-files.ts';
import { findWantedFile, isPythonOrNode, listNamedFolders } from '../../grade/commands.ts';
import { createContainerChecker } from '../../grade/container/checker.ts';
import { prepareImage } from '../../grade/container/image.ts';
import { gradeSubmission } from '../../grade/grade-submission.ts';
import { formatCsvHeader } from '../../grade/scores.ts';
import { type Layout, layouts, openSubmissions } from '../../grade/submissions.ts';
import { type Summary, summarise } from '../../grade/summary.ts';
import { createInterruptSignal } from '../../interrupts.ts';
import { integerIn, parseTimeoutOption } from '../../options.ts';
import { jobsOf } from '../../parallel/threads.ts';
import { createProgressLine } from '../../terminal/progress.ts';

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

/** `versions` has one item for each program. */
const formatPythonWarning = (versions: readonly string[], { trust }: Flags): string =>
  `Warning: ${pluralise(versions.length, 'program')} ended with an error under Python ${versions[0]}. The web UI has Python ${pagePython}. If your students used it, grade again with ${trust ? `Python ${pagePython} or newer` : `--image python:${pagePython}`}.`;

const noStart =
  "No submission could be started, so no file was written. Check the command, which runs in each submission's folder.";
const containerAdvice = `The container has python3, node, java, gcc and make. For another language or version, name an image, as in --image python:${pagePython}.`;

const examples = `
Examples:
  npx lockstep grade bully submissions --csv scores.csv -- python3 bully.py
  npx lockstep grade ./my-lab export.zip --csv scores.csv --reports feedback -- node my-lab.mjs
  npx lockstep grade ring export.zip --csv scores.csv --gradebook grades.csv -- python3 ring.py
  npx lockstep grade bully export.zip --build "javac Bully.java" -- java Bully

Each submission runs in its own Docker container, which has no network and none of your files.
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
        `a Docker image with another language or version, such as python:${pagePython} (default: Debian's Python, Java and C, and Node)`,
      ).conflicts('trust'),
    )
    .option('--trust', 'run the programs without Docker; they can then use your files and your network')
    .option('--uid <n>', 'with --trust, as root: run the programs as the user with this id', integerIn(1, 2 ** 31 - 1));
  addSharedOptions(command, 'random').action(gradeAll);
}

function refuseStrayOptions(flags: Flags): void {
  for (const option of ['column', 'replace'] as const)
    if (flags[option] !== undefined && flags.gradebook === undefined)
      throw usageFailure(`--${option} needs --gradebook.`);
  if (flags.uid !== undefined && !(flags.trust && process.getuid?.() === 0))
    throw usageFailure('--uid needs --trust, and only root can use it.');
}

function chooseChecker(program: Program, flags: Flags): Checker {
  if (flags.trust)
    return createChecker({ jobs: jobsOf(flags), env: selectSystemVariables(process.env), uid: flags.uid });
  const image = prepareImage({ needsCompilers: !isPythonOrNode(program), base: flags.image });
  return createContainerChecker(image, flags.jobs);
}

async function gradeAll(typed: string, path: string, words: readonly string[], flags: Flags): Promise<void> {
  const { json = false, reveal = false, trust = false, timeLimit = defaultTimeLimitMs } = flags;
  refuseStrayOptions(flags);
  const opened = openAssignment(typed);
  const { assignment } = opened;
  const program = programSettingsOf(words, flags, path);
  const located = locateClassFiles(flags, path, [...listAssignmentFiles(opened), ...listProgramFiles(program)]);
  const plan: CheckPlan = {
    assignment,
    stages: assignment.stages,
    firstSeed: chooseSeed(flags.seed ?? 'random'),
    seeds: flags.seeds,
    keepsGoing: true,
    shrinks: reveal && (flags.reports ?? flags.gradebook) !== undefined,
  };
  const skeletons = languages.map((language) => programOf(assignment, language, readStarterFile).text);
  const showProgress = createProgressLine(json);
  // Standard output may have the scores, and then has nothing else.
  const tell = (text: string): void => (flags.csv === undefined || json ? console.error : console.log)(printable(text));
  const header = formatCsvHeader(plan.stages);
  const summaries: Summary[] = [];
  let printed = 0;

  function printNewScores(): void {
    if (json) return;
    for (const { row, line } of summaries.slice(printed)) {
      process.stdout.write(flags.csv === undefined ? (printed === 0 ? header : '') + row : `${line}\n`);
      printed += 1;
    }
  }

  const { submissions, looseFiles, notices } = await openSubmissions(path, {
    ignored: located.realPaths,
    wanted: findWantedFile(program),
    namedFolders: listNamedFolders(program),
    layout: flags.layout,
  });
  for (const notice of notices) tell(notice);
  const files = await located.open(submissions);
  const checker = chooseChecker(program, flags);
  const interrupted = createInterruptSignal();
  const options = {
    plan,
    program,
    checker,
    isTrusted: trust,
    timeLimitMs: timeLimit,
    interrupted,
    looseFiles,
    skeletons,
  };
  for (const [index, each] of submissions.entries()) {
    const onProgress = (text: string): void =>
      showProgress(printable(`${index + 1} of ${submissions.length}: ${each.name}, ${text}`));
    onProgress('starting');
    const grade = await gradeSubmission(each, { ...options, onProgress }).finally(() => showProgress(''));
    if (interrupted.aborted) break;
    summaries.push(summarise(each, grade, plan, program, flags));
    // Redirected output may go to a file, in which the next program could read the seed.
    if (process.stdout.isTTY) printNewScores();
  }
  printNewScores();

  const olderPythons = summaries.flatMap(({ olderPython }) => olderPython ?? []);
  if (olderPythons.length > 0) tell(formatPythonWarning(olderPythons, flags));
  const table = header + summaries.map(({ row }) => row).join('');
  // A program that fails at once deserves a report, but a class of them must not replace the scores of a run that worked.
  const hasStartedAny = summaries.some(({ start }) => start === 'works' || (start === 'fails' && !files.hasEarlierRun));
  const keepsEarlierRun = interrupted.aborted && files.hasEarlierRun;
  const written = hasStartedAny && !keepsEarlierRun ? await files.write(table, summaries) : undefined;
  for (const notice of written?.notices ?? []) tell(notice);
  const problems = [...summaries.flatMap(({ problem }) => problem ?? []), ...(written?.problems ?? [])];
  for (const problem of problems) console.error(printable(problem));
  if (problems.length > 0) process.exitCode = exitCodes.failed;
  if (interrupted.aborted) {
    if (keepsEarlierRun) console.error('Grading was interrupted, so the files of the last run stay as they are.');
    process.exitCode = exitCodes.interrupted;
  } else if (!hasStartedAny) {
    console.error(trust || flags.image !== undefined ? noStart : `${noStart}\n${containerAdvice}`);
    process.exitCode = exitCodes.usage;
  } else if (!json && !isAscii(Buffer.from(table))) tell(excelAdvice);
  const result = {
    assignment: assignment.name,
    firstSeed: plan.firstSeed,
    submissions: summaries.map((each) => each.json),
  };
  if (json) console.log(JSON.stringify({ ok: !process.exitCode, ...result }));
}
