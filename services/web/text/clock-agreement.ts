/** The page's words for clocks that converge. The logs keep their released words, because programs may read them. */
import { describeDuration } from '../../../shared/core/text/duration.ts';
import type { Agreement } from '../../../shared/runtime/clock-agreement.ts';
import { describeAgreement, outlookOf } from '../../../shared/runtime/sentences/clock-agreement.ts';
import { formatTimeSpan } from './format.ts';

/** A title, without a full stop. */
export const describeClocks = (agreement: Agreement): string =>
  agreement.kind === 'converging'
    ? `The clocks are converging: ${formatTimeSpan(agreement.spreadUs)} apart`
    : describeAgreement(agreement, formatTimeSpan);

/** Which clock is off, and what it needs, without a final full stop. */
export function describeOutlook(agreement: Agreement): string | undefined {
  if (agreement.kind !== 'converging') return outlookOf(agreement)?.describe();
  const { node, from, distanceUs, neededUs } = agreement;
  const goal = from === null ? 'the group’s time' : `${from}’s clock`;
  const needed = describeDuration(Math.ceil(neededUs / 1e5) * 1e5);
  return `${node} is still ${describeDuration(distanceUs)} away from ${goal}. The correction will take another ${needed}`;
}

export function describeClocksInFull(agreement: Agreement): string {
  const outlook = describeOutlook(agreement);
  return `${describeClocks(agreement)}.${outlook === undefined ? '' : ` ${outlook}.`}`;
}
