/** The cause, the steps on a ring, the cost and the result of an election. */

import type { Reason } from '../../core/reasons.ts';
import { formatAll } from '../../core/text/plural.ts';
import { describeReason } from '../../runtime/sentences/reasons.ts';
import type { Change } from '../facts/episodes.ts';
import { describeChangeInFull } from './changes.ts';
import { describeResult, type ElectionResult } from './election-result.ts';
import { formatTimeSpan } from './format.ts';
import type { Ids, Wordings } from './wordings.ts';

interface Hop {
  readonly from: number;
  readonly to: number;
  readonly name: string;
  readonly list: Ids;
  readonly hasGrown: boolean;
  /** `state` is that of a node that does not run. */
  readonly skipped: readonly { readonly node: number; readonly state: string | undefined }[];
}

/** `10 ELECTION + 4 OK = 14 messages`, or `4 COORDINATOR messages`. `names` has one name for each message. */
export function sumMessages(names: readonly string[]): string {
  const counts = [...new Set(names)].map((name) => `${names.filter((other) => other === name).length} ${name}`);
  const noun = names.length === 1 ? 'message' : 'messages';
  return counts.length > 1 ? `${counts.join(' + ')} = ${names.length} ${noun}` : `${counts[0] ?? 0} ${noun}`;
}

const sumLabels = { all: '', sent: 'sent: ', delivered: 'delivered: ', list: 'this list: ' } as const;

export const electionWordings = {
  change: ({ change }: { change: Change }, nameOf) => describeChangeInFull(change, nameOf),
  'election-start': ({ node, reason }: { node: number; reason: Reason }, nameOf) =>
    `${nameOf(node)} started the election: ${describeReason(reason, nameOf)}`,
  'election-running': () => 'An election is running',
  'election-unfinished': () => 'The election had not ended at this point',
  'election-partial': () => 'Only part of this election was recorded',
  'election-result': (result: ElectionResult, nameOf) => describeResult(result, nameOf, formatTimeSpan),
  'partition-end': ({ afterUs }: { afterUs: number }) =>
    `The partition ended ${formatTimeSpan(afterUs)} after this election began`,
  'list-sent'({ from, to, name, list, hasGrown, skipped }: Hop, nameOf) {
    const names = skipped.map(({ node, state }) => (state ? `${nameOf(node)} (${state})` : nameOf(node)));
    const actions = [
      ...(hasGrown ? [list.length === 1 ? 'starts a list with its id' : 'adds its id'] : []),
      ...(names.length === 0 ? [] : [`skips ${formatAll(names)}`]),
      `sends ${name} [${list.join(', ')}] to ${nameOf(to)}`,
    ];
    return `${nameOf(from)} ${formatAll(actions)}`;
  },
  'list-back': ({ node, winner }: { node: number; winner: number }, nameOf) =>
    `The list is back at ${nameOf(node)}, which started it. ${nameOf(winner)} has the highest id on it`,
  'list-maximum': ({ list, winner }: { list: Ids; winner: number }) => `max(${list.join(', ')}) = ${winner}`,
  announced: ({ node, name, winner }: { node: number; name: string; winner: number }, nameOf) =>
    `${nameOf(node)} sends ${name} with id ${winner} around the ring`,
  'announcement-passes': ({ nodes }: { nodes: Ids }, nameOf) => `It passes ${formatAll(nodes.map(nameOf))}`,
  'message-sum': ({ of, names }: { of: keyof typeof sumLabels; names: readonly string[] }) =>
    sumLabels[of] + sumMessages(names),
  /** `counts` are the delivered messages of each initiator. */
  'list-sum'({ counts }: { counts: readonly number[] }) {
    const total = counts.reduce((sum, count) => sum + count, 0);
    return counts.every((count) => count === counts[0])
      ? `${counts.length} initiators × ${counts[0]} = ${total} messages`
      : `${counts.length} initiators: ${counts.join(' + ')} = ${total} messages`;
  },
  'one-list-shown': ({ lists, initiator }: { lists: number; initiator: number }, nameOf) =>
    `${lists} nodes each sent a list. Only ${nameOf(initiator)}’s is shown`,
  'winners-shown': ({ winners }: { winners: Ids }, nameOf) =>
    `Showing only messages to and from ${formatAll(winners.map(nameOf))}`,
  'first-shown': ({ count }: { count: number }) => `Showing the first ${count} messages`,
} satisfies Wordings;
