/** The submissions in a folder, and their scores as CSV. */

import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Stage } from '../../../shared/assignments/types.ts';
import { textField } from '../../../shared/exports/csv.ts';
import { isFolder } from '../../common/files.ts';
import { reasonOf, usageFailure } from '../failure.ts';
import { countPassed, type StageResult } from './stages.ts';
import { printable } from './text.ts';

export interface Grade {
  readonly submission: string;
  readonly results: readonly StageResult[];
  /** Why the check ended before its last stage. */
  readonly stopReason: string | undefined;
}

/** Each subfolder is a submission. Hidden entries and the folder that macOS adds to archives are ignored. */
export function listSubmissions(folder: string): { readonly submissions: readonly string[]; readonly files: readonly string[] } {
  let names: readonly string[];
  try {
    names = readdirSync(folder).filter((name) => !name.startsWith('.') && name !== '__MACOSX');
  } catch (error) {
    throw usageFailure(`${folder} cannot be read: ${reasonOf(error)}`);
  }
  const { submissions = [], files = [] } = Object.groupBy(names.toSorted(), (name) => (isFolder(join(folder, name)) ? 'submissions' : 'files'));
  if (submissions.length === 0) throw usageFailure(`${folder} has no subfolders. Put each submission in a folder of its own.`);
  return { submissions, files };
}

/** The reason why the check stopped, or else the first failure. */
export function noteOf({ results, stopReason }: Grade): string {
  const failure = results.find((result) => result.failure !== undefined)?.failure;
  return printable(
    stopReason ?? (failure === undefined ? '' : `${failure.trial.stage}, seed ${failure.trial.seed}: ${failure.invariant}: ${failure.message}`),
  );
}

const stageCells = { passed: '1', failed: '0', 'not-run': '' } as const;
const formatRow = (cells: readonly (string | number)[]): string => `${cells.map((cell) => textField(`${cell}`)).join()}\n`;

export const formatCsvHeader = (stages: readonly Stage[]): string =>
  formatRow(['submission', 'score', 'max_score', ...stages.map(({ name }) => name), 'first_seed', 'note']);

export function formatCsvRow(grade: Grade, firstSeed: number): string {
  const { submission, results } = grade;
  return formatRow([
    printable(submission),
    countPassed(results),
    results.length,
    ...results.map(({ status }) => stageCells[status]),
    firstSeed,
    noteOf(grade),
  ]);
}
