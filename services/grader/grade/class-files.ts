/** The files of a run of `grade`. All are opened before the first program starts, so that a refusal comes at once. */
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { reasonOf, usageFailure } from '../../common/cli/failure.ts';
import { fileKinds } from '../../common/user-files/file-kinds.ts';
import {
  describeKeptFiles,
  locateOutputFolder,
  type Output,
  type OutputOptions,
  openOutput,
  tryToWrite,
} from '../../common/user-files/output.ts';
import { findRealFile } from '../../common/user-files/real-path.ts';
import { hasOtherMarks, type ListMarks, listReportedScore, listScores } from '../gradebook/earlier-run.ts';
import type { GradebookOptions } from '../gradebook/gradebook.ts';
import { listUploadPaths, type Messages, openUploads, type Save } from '../gradebook/uploads.ts';
import { formatNames } from '../submissions/file-names.ts';
import type { Submission } from '../submissions/platforms.ts';
import type { Summary } from './summary.ts';

export interface FileFlags extends GradebookOptions {
  readonly csv?: string;
  readonly reports?: string;
  readonly gradebook?: string;
}

interface ClassFiles {
  /** Whether the scores or a report of an earlier run would be replaced. */
  readonly hasEarlierRun: boolean;
  /** Writes a report at once, unless that would replace one. `write` reports any failure. */
  addReport(summary: Summary): void;
  /** `graded` is in the order of the submissions. The gradebook is filled in only if it is the whole class. */
  write(table: string, graded: readonly Summary[]): Promise<Messages & { readonly isComplete: boolean }>;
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
    const reports = new Map(submissions.map((each) => [each.name, openReport(each)]));
    const uploads = gradebook === undefined ? undefined : await openUploads(gradebook, flags, submissions, options);

    function addReport({ name, report }: Summary): void {
      const output = reports.get(name);
      if (output !== undefined && !existsSync(output.realPath)) tryToWrite(output, [report]);
    }

    async function write(table: string, graded: readonly Summary[]): ReturnType<ClassFiles['write']> {
      const failures: string[] = [];
      const edited: string[] = [];
      const withMarks: string[] = [];
      const save: Save = (output, content, keepsOld) => {
        try {
          const kept = output.writeQuietly([content], { keepsOld });
          if (kept !== undefined) (keepsOld ? withMarks : edited).push(kept);
          return true;
        } catch (error) {
          failures.push(reasonOf(error));
          return false;
        }
      };
      function writeText(output: Output | undefined, text: string, listMarks: ListMarks): void {
        if (output === undefined) return;
        const keepsOld = hasOtherMarks(output, listMarks, listMarks(Buffer.from(text)));
        save(output, text, keepsOld);
      }

      writeText(scores, table, listScores);
      const marks = graded.map(({ score, report }, i) => ({
        submission: submissions[i] as Submission,
        report,
        ...score,
      }));
      const filled = graded.length === submissions.length ? await uploads?.write(marks, save) : undefined;
      for (const { name, report } of graded) writeText(reports.get(name), report, listReportedScore);
      return {
        notices: [describeKeptFiles(edited) ?? [], describeKeptMarks(withMarks), filled?.notices ?? []].flat(),
        problems: [...(filled?.problems ?? []), ...shorten(failures)],
        isComplete: failures.length === 0,
      };
    }

    return { hasEarlierRun: [scores, ...reports.values()].some((output) => output?.hadContent), addReport, write };
  }

  return { realPaths: [scores?.realPath ?? [], realFolder ?? [], uploadPaths].flat(), open };
}

const describeKeptMarks = (paths: readonly string[]): readonly string[] =>
  paths.length === 0
    ? []
    : [`Earlier files may have marks that this run does not have, so they are kept: ${formatNames(paths)}.`];

/** On a full disk, the report of every student fails. */
const shorten = (failures: readonly string[]): readonly string[] =>
  failures.length <= 5 ? failures : [...failures.slice(0, 3), `${failures.length - 3} more files cannot be written.`];
