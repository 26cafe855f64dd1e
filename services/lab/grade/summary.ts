/** What is kept of a grade until the class is finished. The grade itself holds the whole history of each failure. */
import { printable } from '../../../shared/core/text/printable.ts';
import type { Failure } from '../../../shared/teaching/assignments/types.ts';
import { formatReplayCommand } from '../check/commands.ts';
import { stageToJson } from '../check/json.ts';
import type { Program } from '../check/options.ts';
import { formatTextReport, type Report } from '../check/reports.ts';
import { type CheckPlan, scoreOf } from '../check/stages.ts';
import { findWantedFile } from './commands.ts';
import { failsAtStart } from './decision.ts';
import type { Mark } from './gradebook.ts';
import { toGradescope } from './gradescope.ts';
import type { Submission } from './platforms.ts';
import { formatCsvRow, type Grade, noteOf } from './scores.ts';
import type { Layout } from './submissions.ts';

interface SummaryFlags {
  readonly reveal?: boolean;
  readonly gradebook?: string;
  readonly layout?: Layout;
}

export interface Summary {
  readonly mark: Mark;
  readonly report: string;
  /** For the table of scores. */
  readonly row: string;
  /** For the terminal. */
  readonly line: string;
  readonly json: object;
  /** `fails` means that the program ended before its first answer, for which the command may be to blame. */
  readonly start: 'none' | 'fails' | 'works';
  readonly olderPython: string | undefined;
  /** What went wrong in Lockstep or on the machine. */
  readonly problem: string | undefined;
}

function describeStart(grade: Grade): Summary['start'] {
  if (grade.outcome === 'not-started' || grade.outcome === 'broke-off') return 'none';
  return failsAtStart(grade) ? 'fails' : 'works';
}

export function summarise(
  submission: Submission,
  grade: Grade,
  plan: CheckPlan,
  program: Program,
  flags: SummaryFlags,
): Summary {
  const { submission: name, results, stopReason = '', fullStopReason = stopReason, whyNoMark, hasRun } = grade;
  const { score, maxScore } = scoreOf(results);
  const note = noteOf(grade);
  const report: Report = {
    ...grade,
    assignment: plan.assignment.name,
    stopReason: flags.reveal ? fullStopReason : stopReason,
    hidesOutput: !flags.reveal,
    whyNoMark: flags.gradebook === undefined ? undefined : whyNoMark,
    replayCommandOf: flags.reveal
      ? (failure: Failure) => formatReplayCommand(['lockstep'], failure, program)
      : undefined,
  };
  const text = formatTextReport(report);
  return {
    mark:
      whyNoMark === undefined
        ? { submission, share: score / (maxScore || 1), report: text }
        : { submission, whyNoMark, hasRun },
    report: text,
    row: formatCsvRow(grade, plan.firstSeed),
    line: printable(`${score}/${maxScore}  ${name}  ${note}`.trimEnd()),
    json: {
      submission: name,
      score,
      maxScore,
      note,
      whyNoMark: whyNoMark === undefined ? null : printable(whyNoMark),
      stages: results.map((result) => stageToJson(result)),
      buildOutput: grade.buildOutput,
      ...(flags.layout === 'single' && { gradescope: toGradescope(grade, report, findWantedFile(program)) }),
    },
    start: describeStart(grade),
    olderPython: grade.olderPython?.version,
    problem:
      grade.outcome === 'broke-off'
        ? `The check of ${name} broke off, so its score is not valid: ${fullStopReason}`
        : undefined,
  };
}
