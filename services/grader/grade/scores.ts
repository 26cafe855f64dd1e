/** The scores of the submissions as CSV. */

import { printable } from '../../../shared/core/text/printable.ts';
import { type Cells, formatCsv } from '../../../shared/formats/csv.ts';
import { maskStrayBytes } from '../../../shared/formats/text.ts';
import type { Stage } from '../../../shared/teaching/assignments/types.ts';
import { pointsOf, type StageResult, scoreOf } from '../check/stages.ts';
import { findErrorLine } from './errors.ts';

interface StartError {
  /** Whether the cause is in the submission, so that its score is certain. */
  readonly isCertain: boolean;
  /** It quotes nothing that the program chose. */
  readonly description: string | undefined;
}

export interface Grade {
  readonly submission: string;
  readonly results: readonly StageResult[];
  /** `broke-off` is a failure of Lockstep or of the machine, and not of the submission. */
  readonly outcome: 'checked' | 'timed-out' | 'not-started' | 'broke-off';
  /** Why the check ended before its last stage. It quotes nothing that the program chose. */
  readonly stopReason: string | undefined;
  /** The same with the program's own words, if there are any. */
  readonly fullStopReason?: string;
  /** Why the score is not certain enough for a gradebook, as a clause. */
  readonly whyNoMark?: string | undefined;
  /** False if the score may be that of a program for another task. */
  readonly isOwnScore: boolean;
  /** Set if the build failed, or the program failed before its first answer. */
  readonly startError?: StartError | undefined;
  readonly remarks: readonly string[];
  readonly buildOutput?: string;
}

/** The reason why the check stopped, or else the first failure. The remarks on the submission follow in brackets. */
export function noteOf(grade: Grade): string {
  const { results, stopReason, fullStopReason = stopReason, whyNoMark, remarks = [] } = grade;
  const failed = results.find((result) => result.failure !== undefined);
  const failure = failed?.failure;
  const finding =
    fullStopReason ??
    (failure && `${failure.trial.stage}, seed ${failure.trial.seed}: ${failure.invariant}: ${failure.message}`);
  // The failure of a program that cannot start already names its error.
  const error = (failed?.startOutput === undefined && findErrorLine(failure?.output ?? '')) || [];
  const decision = whyNoMark === undefined ? [] : ['no mark'];
  const about = [error, remarks, decision].flat().join('; ');
  return printable(finding === undefined ? about : about === '' ? finding : `${finding} (${about})`);
}

/** A note may quote a program's output, which may have stray bytes. */
const formatRow = (cells: Cells): string => maskStrayBytes(formatCsv([cells]));

export const formatCsvHeader = (stages: readonly Stage[]): string =>
  formatRow(['submission', 'score', 'max_score', ...stages.map(({ name }) => name), 'first_seed', 'note']);

export function formatCsvRow(grade: Grade, firstSeed: number): string {
  const { submission, results } = grade;
  const { score, maxScore } = scoreOf(results);
  return formatRow([
    printable(submission),
    score,
    maxScore,
    ...results.map((result) => (result.status === 'not-run' ? '' : pointsOf(result))),
    firstSeed,
    noteOf(grade),
  ]);
}
