/** Parts of the sentences about violations. */

import type { Problem } from '../../../shared/checkers/standing.ts';
import type { StateView } from '../../../shared/monitor/frames/live-frames.ts';
import { violationTitleOf } from './violation-titles.ts';

const subjectOf = (problems: readonly Problem[], singular: string, plural: string): string =>
  problems.length === 1 ? `${problems[0]?.of.rule} ${singular}` : `${problems.length} invariants ${plural}`;

function describeVerdict({ verdict }: Problem): string {
  if (verdict === 'bug') return 'A bug';
  if (verdict === 'inconclusive') return 'Possibly a bug';
  return 'Expected after a fault';
}

/** Names the most serious violation that lasted at the last check. The state is newer than that, so it never says "now". */
export function describeOngoing(
  problems: readonly Problem[],
  { checkDelayUs }: Pick<StateView, 'checkDelayUs'>,
): string {
  const worst = problems.find(({ severity }) => severity === 'bad') ?? problems[0];
  if (worst === undefined) return '';
  const kind = describeVerdict(worst);
  const age = checkDelayUs > 0 ? ', at the last check' : '';
  const title = violationTitleOf(worst.of.rule);
  return `${kind}${age}: ${title.charAt(0).toLowerCase()}${title.slice(1)}.`;
}

/** The problems are over, have the same verdict, and no fault explains them. */
export function describePast(problems: readonly Problem[]): string {
  const how = problems[0]?.verdict === 'bug' ? ' by a bug' : ', possibly by a bug';
  return `Earlier, ${subjectOf(problems, 'was', 'were')} violated${how}`;
}

/** A sentence on the worst violation that is over and that no fault explains, or else on the undecided invariants. It is empty if there is none. */
export function describeUnexplained(problems: readonly Problem[]): string {
  const past = problems.find(({ when, severity }) => when === 'earlier' && severity !== 'good');
  if (past !== undefined) return `${describePast([past])}: ${past.finding}.`;
  const undecided = problems.filter(({ when }) => when === 'undecided');
  return undecided.length === 0 ? '' : `But ${subjectOf(undecided, 'cannot', 'cannot')} be decided.`;
}
