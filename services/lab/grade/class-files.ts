/**
 * The files of a run of `grade`. They have the seed and the scores, so none is written until the last program has ended.
 * All are opened before the first one starts, so that a refusal comes at once.
 */
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { usageFailure } from '../failure.ts';
import { fileKinds } from '../file-kinds.ts';
import { locateOutputFolder, type Output, type OutputOptions, openOutput, tryToWrite } from '../output.ts';
import { findRealFile } from '../real-path.ts';
import type { GradebookOptions } from './gradebook.ts';
import type { Submission } from './platforms.ts';
import type { Summary } from './summary.ts';
import { listUploadPaths, openUploads } from './uploads.ts';

export interface FileFlags extends GradebookOptions {
  readonly csv?: string;
  readonly reports?: string;
  readonly gradebook?: string;
}

/** Sentences for the lecturer. Each of the `problems` is about a file that was not written, or a score not entered. */
type Messages = Readonly<Record<'notices' | 'problems', readonly string[]>>;

interface ClassFiles {
  /** Whether the scores or a report of an earlier run would be replaced. */
  readonly hasEarlierRun: boolean;
  /** The gradebook is filled in only if `graded` is the whole class. */
  write(table: string, graded: readonly Summary[]): Promise<Messages>;
}

interface LocatedFiles {
  /** The lecturer's own files, which are no submissions even if they are in the class's folder. */
  readonly realPaths: readonly string[];
  open(submissions: readonly Submission[]): Promise<ClassFiles>;
}

/** `path` has the submissions, and `inputs` are the other files that the command reads. */
export function locateClassFiles(flags: FileFlags, path: string, inputs: readonly string[]): LocatedFiles {
  const { gradebook, reports: reportFolder } = flags;
  const submitted = existsSync(path) ? realpathSync(path) : path;
  const options: OutputOptions = { submitted, inputs: [path, ...inputs, gradebook ?? []].flat() };
  const scores = flags.csv === undefined ? undefined : openOutput(flags.csv, fileKinds.scores, options);
  const realFolder = reportFolder === undefined ? undefined : locateOutputFolder(reportFolder, submitted);
  const uploadPaths = (gradebook === undefined ? [] : listUploadPaths(gradebook)).map((each) =>
    findRealFile(each, submitted),
  );
  if (scores !== undefined && uploadPaths.includes(scores.realPath))
    throw usageFailure(`--gradebook writes ${scores.path} too. Choose another name for --csv.`);

  function openReport({ name }: Submission): Output | undefined {
    if (reportFolder === undefined || realFolder === undefined) return undefined;
    const file = `${name}.txt`;
    return openOutput(join(reportFolder, file), fileKinds.studentReport, {
      ...options,
      realPath: join(realFolder, file),
    });
  }

  async function open(submissions: readonly Submission[]): Promise<ClassFiles> {
    const reports = new Map(submissions.map((each) => [each, openReport(each)]));
    const uploads = gradebook === undefined ? undefined : await openUploads(gradebook, flags, submissions, options);
    return {
      hasEarlierRun: [scores, ...reports.values()].some((output) => output?.hadContent),
      async write(table, graded) {
        const failures = [scores && tryToWrite(scores, [table])];
        const filled =
          graded.length === submissions.length ? await uploads?.write(graded.map(({ mark }) => mark)) : undefined;
        for (const { mark, report } of graded) {
          const output = reports.get(mark.submission);
          // If the mark of an earlier run stays, so does its report.
          const stays = 'whyNoMark' in mark && output?.hadContent && filled?.unchanged.has(mark.submission);
          if (output !== undefined && !stays) failures.push(tryToWrite(output, [report]));
        }
        return {
          notices: filled?.notices ?? [],
          problems: [...(filled?.problems ?? []), ...failures.filter((each) => each !== undefined)],
        };
      },
    };
  }

  return { realPaths: [scores?.realPath ?? [], realFolder ?? [], uploadPaths].flat(), open };
}
