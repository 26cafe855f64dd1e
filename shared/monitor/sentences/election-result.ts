/** The result of an election, for every place that tells one. It loads no algorithm, so that `status` starts quickly. */

import { termNumberOf } from '../../core/protocol.ts';
import { describeDuration } from '../../core/text/duration.ts';
import { formatAll, formatCount } from '../../core/text/plural.ts';
import type { ElectionView } from '../frames/live-frames.ts';

/** The journal has the id of each node, and a state has its name. */
export interface ElectionResult<Node = number> {
  readonly winners: readonly Node[];
  /** The winners' terms. A heading leaves them out. */
  readonly terms: readonly (number | string)[];
  /** The other members that won during this election, and no longer lead. */
  readonly earlier?: readonly Node[];
  /** The time until the last node accepted a winner, if it is told. */
  readonly durationUs: number | null;
  readonly sent: number;
  /** The formulas count these. */
  readonly delivered: number;
  readonly isPartial: boolean;
  /** The other members that still led when it was decided. */
  readonly rivals: readonly Node[];
  /** Whether it was held in a partition, and if it has rivals, whether they were all on another side. */
  readonly isPartitioned: boolean;
}

const maxNamedInitiators = 3;

/** `sols won term 2 in 120 ms; 20 messages sent, 15 delivered` */
export function describeResult<Node>(
  { winners, terms, earlier = [], durationUs, sent, delivered, isPartial, rivals, isPartitioned }: ElectionResult<Node>,
  nameOf: (node: Node) => string,
  formatSpan: (us: number) => string,
): string {
  const term = terms.length === 0 ? '' : ` ${terms.length === 1 ? 'term' : 'terms'} ${formatAll(terms)}`;
  const time = isPartial || !durationUs ? '' : ` in ${formatSpan(durationUs)}`;
  const clauses = [winners.length === 0 ? 'no node won' : `${formatAll(winners.map(nameOf))} won${term}${time}`];
  if (earlier.length > 0) clauses.push(`${formatAll(earlier.map(nameOf))} had won before that`);
  const messages = `${formatCount(sent)} ${sent === 1 ? 'message' : 'messages'}`;
  if (isPartial) clauses.push('only partly recorded');
  else if (delivered === sent) clauses.push(`${messages} delivered`);
  else clauses.push(`${messages} sent, ${formatCount(delivered)} delivered`);
  const others = formatAll(rivals.map(nameOf));
  if (rivals.length > 0)
    clauses.push(isPartitioned ? `${others} still led on another side of the partition` : `${others} still led`);
  else if (isPartitioned) clauses.push('the network was partitioned');
  return clauses.join('; ');
}

/** The result of a state's last election, for a log or a terminal. A state has the term of only one winner. */
export function describeLastResult(election: ElectionView): string {
  const { winners, term, durationUs, sent, delivered } = election;
  const isPartial = election.isPartial === true;
  const terms = winners.length === 1 ? [termNumberOf(term) ?? '-'] : [];
  const result = { winners, terms, durationUs, sent, delivered, isPartial, rivals: [], isPartitioned: false };
  return describeResult(result, (name) => name, describeDuration);
}

/** `kmc started an election: sols won term 2 in 120 ms; 20 messages delivered` */
export function describeLastElection(election: ElectionView): string {
  const { initiators } = election;
  const who = initiators.length > maxNamedInitiators ? `${initiators.length} nodes` : formatAll(initiators);
  return `${who || 'a node'} started an election: ${describeLastResult(election)}`;
}
