/** What is kept of a grade until the class is finished, as plain data. The grade itself holds the whole history of each failure. */
import { printable } from '../../../shared/core/text/printable.ts';
import type { Failure } from '../../../shared/teaching/assignments/types.ts';
import { formatReplayCommand } from '../check/commands.ts';
import { stageToJson } from '../check/json.ts';
import type { Program } from '../check/options.ts';
import { formatTextReport, type Report } from '../check/reports.ts';
import { type CheckPlan, scoreOf } from '../check/stages.ts';
import { findWantedFile } from '../find-program/commands.ts';
import type { Score } from '../gradebook/gradebook.ts';
import type { Layout } from '../submissions/submissions.ts';
import { toGradescope } from './gradescope.ts';
import { formatCsvRow, type Grade, noteOf } from './scores.ts';

export interface SummaryFlags {
  readonly reveal?: boolean;
  readonly trust?: boolean;
  readonly layout?: Layout;
  /** The folder of a lecturer's assignment, as it was typed. */
  readonly assignmentPath: string | undefined;
}

export interface Summary {
  readonly name: string;
  readonly score: Score;
  readonly report: string;
  /** For the table of scores. */
  readonly row: string;
  /** For the terminal. */
  readonly line: string;
  readonly json: object;
  /** `fails` means that the program ended before its first answer, and the command may be to blame. */
  readonly start: 'none' | 'fails' | 'works';
  readonly hasPythonError: boolean;
  /** What went wrong in Lockstep or on the machine. */
  readonly problem: string | undefined;
}

function describeStart({ outcome, startError }: Grade): Summary['start'] {
  if (startError?.isCertain) return 'works';
  if (outcome === 'not-started' || outcome === 'broke-off') return 'none';
  return startError === undefined ? 'works' : 'fails';
}

/** There is no `program` if no commands were found for the submission. */
export function summarise(grade: Grade, plan: CheckPlan, program: Program | undefined, flags: SummaryFlags): Summary {
  const { submission: name, results, stopReason = '', fullStopReason = stopReason, whyNoMark } = grade;
  const { score, maxScore } = scoreOf(results);
  const note = noteOf(grade);
  const report: Report = {
    ...grade,
    assignment: plan.assignment.name,
    stopReason: flags.reveal ? fullStopReason : stopReason,
    // A build and a first start know no seed, and in a container they can read nothing secret.
    hidesOutput: flags.trust === true && !flags.reveal,
    replayCommandOf:
      flags.reveal && program !== undefined
        ? (failure: Failure) => formatReplayCommand(['lockstep'], failure, program, flags.assignmentPath)
        : undefined,
  };
  return {
    name,
    score: whyNoMark === undefined ? { share: score / (maxScore || 1) } : { whyNoMark },
    report: formatTextReport(report),
    row: formatCsvRow(grade, plan.firstSeed),
    line: printable(`${whyNoMark === undefined ? score : '?'}/${maxScore}  ${name}  ${note}`.trimEnd()),
    json: {
      submission: name,
      score,
      maxScore,
      note,
      whyNoMark: whyNoMark === undefined ? null : printable(whyNoMark),
      stages: results.map((result) => stageToJson(result)),
      buildOutput: grade.buildOutput,
      ...(flags.layout === 'single' && { gradescope: toGradescope(grade, report, program && findWantedFile(program)) }),
    },
    start: describeStart(grade),
    hasPythonError: results.some(({ failure }) => /^ *File ".*\.py", line .*^\w*Error\b/ms.test(failure?.output ?? '')),
    problem:
      grade.outcome === 'broke-off'
        ? `The check of ${name} broke off, so its score is not valid: ${fullStopReason}`
        : undefined,
  };
}
