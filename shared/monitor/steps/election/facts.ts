/** Chooses what is told of an election as a whole: its cause, its result and its cost. */

import { messageNameOf } from '../../../core/message-names.ts';
import type { NameOf } from '../../../core/text/names.ts';
import type { Election, RecordedMessage } from '../../facts/episodes.ts';
import { isCutOff } from '../../journal/sides.ts';
import { describeFact, type Fact } from '../../sentences/facts.ts';
import { isRunning, rivalsOf } from './diagram.ts';

const whole = Number.POSITIVE_INFINITY;

function resultOf(election: Election): Fact & { readonly kind: 'election-result' } {
  const { winners, terms, durationUs, messageCount: sent, delivered, isPartial, partition, starts } = election;
  const rivals = rivalsOf(election).map(({ node }) => node);
  const isPartitioned =
    partition !== null &&
    rivals.every((rival) => isCutOff(partition.cuts, rival, Number(winners[0] ?? starts[0]?.node)));
  const earlier = [...new Set(election.wins.map(({ node }) => node))].filter(
    (node) => !winners.includes(node) && !rivals.includes(node),
  );
  return {
    kind: 'election-result',
    winners,
    terms,
    earlier,
    durationUs,
    sent,
    delivered,
    isPartial,
    rivals,
    isPartitioned,
  };
}

/** The result for a heading. A duration leaves out the wait before the start, so it is not told beside a longer wait. */
export function briefResultOf(election: Election): Fact {
  const { fromUs, durationUs, starts } = election;
  const waitedUs = Math.max(0, ...starts.map(({ suspicion }) => fromUs - (suspicion?.atUs ?? fromUs)));
  return { ...resultOf(election), terms: [], durationUs: durationUs > waitedUs ? durationUs : null };
}

export const describeOutcome = (election: Election, nameOf: NameOf): string =>
  describeFact(briefResultOf(election), nameOf);

export const headlineOf = (election: Election): Fact =>
  isRunning(election, whole) ? { kind: 'election-running' } : briefResultOf(election);

/** The change and the partition that came before it. */
export function causesOf({ cause, partition, fromUs }: Election): readonly Fact[] {
  const change: readonly Fact[] = cause === null ? [] : [{ kind: 'change', change: cause }];
  if (partition === null || partition.fromUs > fromUs) return change;
  return [{ kind: 'cuts', cuts: partition.cuts }, ...(cause?.kind === 'partitioned' ? [] : change)];
}

/** What became of its partition, as far as that is known at `atUs`. */
export function healOf({ partition, fromUs }: Election, atUs: number): readonly Fact[] {
  const { healedUs = null, aftermath = null } = partition ?? {};
  if (healedUs === null || healedUs > atUs) return [];
  const end: Fact = { kind: 'partition-end', afterUs: healedUs - fromUs };
  return aftermath === null || aftermath.atUs > atUs
    ? [end]
    : [end, { kind: 'leaders', moment: 'afterwards', leaders: aftermath.leaders }];
}

/** The caption of the whole election. Its numbers are those of the console's log. */
export const captionOf = (election: Election): readonly Fact[] => [
  ...causesOf(election),
  ...election.starts.slice(0, 1).map(({ node, reason }): Fact => ({ kind: 'election-start', node, reason })),
  isRunning(election, whole) ? { kind: 'election-unfinished' } : resultOf(election),
  ...healOf(election, whole),
];

const deliveredOf = (messages: readonly RecordedMessage[]): readonly RecordedMessage[] =>
  messages.filter(({ outcome }) => outcome === 'received');

const sumOf = (of: 'all' | 'sent' | 'delivered' | 'list', messages: readonly RecordedMessage[]): Fact => ({
  kind: 'message-sum',
  of,
  names: messages.map(({ kind }) => messageNameOf(kind)),
});

/** Returns nothing for an election so long that the episode has only its first messages. */
export function countByKind({ messages, messageCount }: Election): readonly Fact[] {
  if (messages.length < messageCount || messageCount === 0) return [];
  const delivered = deliveredOf(messages);
  return delivered.length === messages.length
    ? [sumOf('all', messages)]
    : [sumOf('sent', messages), sumOf('delivered', delivered)];
}

export function countByInitiator(election: Election, drawn: readonly RecordedMessage[]): readonly Fact[] {
  const lists = Map.groupBy(deliveredOf(election.messages), ({ list }) => list?.[0]);
  const counts = [...lists.values()].map(({ length }) => length);
  if (counts.length < 2 || election.messages.length < election.messageCount) return countByKind(election);
  return [sumOf('list', deliveredOf(drawn)), { kind: 'list-sum', counts }];
}
