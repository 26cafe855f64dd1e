/** Words the cause and the outcome of an election. */

import type { NameOf } from '../../core/text/names.ts';
import { formatAll, pluralise } from '../../core/text/plural.ts';
import { describeReason } from '../../runtime/sentences/reasons.ts';
import { describeWinners } from '../frames/leaders.ts';
import type { Election } from '../journal/episodes.ts';
import { isCutOff } from '../journal/sides.ts';
import { isRunning, rivalsOf } from '../steps/election/diagram.ts';
import { titleOf } from './algorithms.ts';
import { describeChangeInFull, describeCuts } from './changes.ts';
import { formatCount, formatTimeSpan } from './format.ts';
import { describeLeaders } from './partition.ts';

/** The other nodes that led at its end, or else the partition. */
function describeRivals(election: Election, nameOf: NameOf): readonly string[] {
  const { partition, winners, starts } = election;
  const rivals = rivalsOf(election).map(({ node }) => node);
  if (rivals.length === 0) return partition ? ['the network was partitioned'] : [];
  const isApart = rivals.every((rival) =>
    isCutOff(partition?.cuts ?? [], rival, Number(winners[0] ?? starts[0]?.node)),
  );
  return [`${formatAll(rivals.map(nameOf))} still led${isApart ? ' across the partition' : ''}`];
}

/** `sols won in 120 ms; 20 messages sent, 15 delivered`. Formulas count the delivered ones. */
export function describeOutcome(election: Election, nameOf: NameOf): string {
  const { fromUs, durationUs, winners, starts, messageCount, delivered, isPartial } = election;
  const waitedUs = Math.max(0, ...starts.map(({ suspicion }) => fromUs - (suspicion?.atUs ?? fromUs)));
  // An election's duration leaves out the wait before its start, which the diagram shows.
  const duration = winners.length > 0 && durationUs > waitedUs ? ` in ${formatTimeSpan(durationUs)}` : '';
  const count = `${formatCount(messageCount)} ${messageCount === 1 ? 'message' : 'messages'}`;
  const cost = delivered === messageCount ? `${count} delivered` : `${count} sent, ${formatCount(delivered)} delivered`;
  const result = `${describeWinners(winners.map(nameOf))}${isPartial ? '; only partly recorded' : `${duration}; ${cost}`}`;
  return [result, ...describeRivals(election, nameOf)].join('; ');
}

/** The change and the partition that came before it. */
export function describeCause({ cause, partition, fromUs }: Election, nameOf: NameOf): readonly string[] {
  const isCut = partition !== null && partition.fromUs <= fromUs;
  return [
    ...(isCut ? [`${describeCuts(partition.cuts, nameOf)}.`] : []),
    ...(cause === null || (isCut && cause.kind === 'partitioned') ? [] : [`${describeChangeInFull(cause, nameOf)}.`]),
  ];
}

/** What became of its partition, as far as that is known at `atUs`. */
export function describeHeal({ partition, fromUs }: Election, atUs: number, nameOf: NameOf): readonly string[] {
  const { healedUs = null, aftermath = null } = partition ?? {};
  if (healedUs === null || healedUs > atUs) return [];
  return [
    `The partition ended ${formatTimeSpan(healedUs - fromUs)} after this election began.`,
    ...(aftermath === null || aftermath.atUs > atUs
      ? []
      : [`After that, ${describeLeaders(aftermath.leaders, nameOf)}.`]),
  ];
}

/** The caption of the whole election. Its numbers are those of the console's log. */
export function describeInFull(election: Election, nameOf: NameOf): string {
  const { starts, winners, terms, durationUs, messageCount, delivered, algorithm, isPartial } = election;
  const start = starts
    .slice(0, 1)
    .map(({ node, reason }) => `${nameOf(node)} started the election: ${describeReason(reason, nameOf)}.`);
  const name = algorithm === 'program' ? 'the election' : `the ${titleOf(algorithm)} election`;
  const term = terms.length === 0 ? '' : ` (${terms.length === 1 ? 'term' : 'terms'} ${formatAll(terms.map(String))})`;
  const cost = `it took ${formatTimeSpan(durationUs)} and ${pluralise(messageCount, 'message')}`;
  const arrived =
    delivered === messageCount ? [] : [`${delivered} of these ${delivered === 1 ? 'was' : 'were'} delivered`];
  const result = [`${describeWinners(winners.map(nameOf))} ${name}${term}`, cost, ...arrived].join('; ');
  const rivals = rivalsOf(election).length === 0 ? [] : describeRivals(election, nameOf);
  return [
    ...describeCause(election, nameOf),
    ...start,
    isRunning(election, Number.POSITIVE_INFINITY) ? 'It has not ended yet.' : `In the end, ${result}.`,
    ...rivals.map((text) => `${text}.`),
    ...(isPartial ? ['Only part of this election was recorded.'] : []),
    ...describeHeal(election, Number.POSITIVE_INFINITY, nameOf),
  ].join(' ');
}
