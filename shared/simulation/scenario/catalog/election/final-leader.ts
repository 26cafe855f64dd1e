/** Finds the leader that a node follows at the end of a history. */

import type { NodeId } from '../../../../core/protocol.ts';
import type { HistoryEvent } from '../../../../runtime/history.ts';

type Elected = Extract<HistoryEvent, { kind: 'election.elected' }>;

const leaderChangeKinds: readonly string[] = [
  'election.elected',
  'election.stepped-down',
  'node.started',
  'node.stopped',
] satisfies readonly HistoryEvent['kind'][];

/**
 * The event in which `id` accepted its final leader, or `undefined` if the node is down or has no leader at the end.
 */
export function finalLeaderEvent(history: readonly HistoryEvent[], id: NodeId): Elected | undefined {
  const last = history.findLast(({ node, kind }) => node === id && leaderChangeKinds.includes(kind));
  return last?.kind === 'election.elected' ? last : undefined;
}
