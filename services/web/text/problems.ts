/** Parts of the sentences about violations. */
import type { Problem } from '../../../shared/checkers/standing.ts';

export const subjectOf = (problems: readonly Problem[], singular: string, plural: string): string =>
  problems.length === 1 ? `${problems[0]?.of.rule} ${singular}` : `${problems.length} invariants ${plural}`;

/** The problems are over, and have the same verdict. */
export function describePast(problems: readonly Problem[]): string {
  const verdict = problems[0]?.verdict;
  const how =
    verdict === 'bug'
      ? ' by a bug'
      : verdict === 'inconclusive'
        ? ', possibly by a bug'
        : ', as expected after a fault';
  return `Earlier, ${subjectOf(problems, 'was', 'were')} violated${how}`;
}

/** A sentence on the worst violation that is over and that no fault explains, or else on the undecided invariants. It is empty if there is none. */
export function describeUnexplained(problems: readonly Problem[]): string {
  const past = problems.find(({ when, severity }) => when === 'earlier' && severity !== 'good');
  if (past !== undefined) return `${describePast([past])}: ${past.finding}.`;
  const undecided = problems.filter(({ when }) => when === 'undecided');
  return undecided.length === 0 ? '' : `But ${subjectOf(undecided, 'cannot', 'cannot')} be decided.`;
}
