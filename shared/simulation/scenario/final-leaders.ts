/** The leaders that the members follow at the end of a run. */

import type { NodeId } from '../../core/protocol.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import { namesOf, type Run } from './scenario.ts';

/** `finalLeaders` depends only on each node's last event of these kinds. */
export const leaderKinds: readonly HistoryEvent['kind'][] = [
  'election.elected',
  'election.stepped-down',
  'node.started',
  'node.stopped',
];

const lastChangeOf = (history: Run['history'], id: NodeId): HistoryEvent | undefined =>
  history.findLast(({ node, kind }) => node === id && leaderKinds.includes(kind));

/** The event in which `id` accepted its final leader, or `undefined` if the node is down or has no leader at the end. */
export function finalLeaderEvent(history: Run['history'], id: NodeId): EventOf<'election.elected'> | undefined {
  const last = lastChangeOf(history, id);
  return last?.kind === 'election.elected' ? last : undefined;
}

/**
 * Has an entry for each member that is running at the end. Its value is `undefined` if the member follows no leader.
 */
export function finalLeaders({ history, scenario }: Run): ReadonlyMap<NodeId, NodeId | undefined> {
  const isRunning = (id: NodeId): boolean => (lastChangeOf(history, id)?.kind ?? 'node.stopped') !== 'node.stopped';
  const members = scenario.nodes.filter(({ id, role }) => role === 'member' && isRunning(id));
  return new Map(members.map(({ id }) => [id, finalLeaderEvent(history, id)?.leader]));
}

/** For example: `kmc, mit follow mit; sols follows nobody`. */
export function describeFinalLeaders(run: Run): string {
  const names = namesOf(run.scenario);
  const groups = [...Map.groupBy(finalLeaders(run), ([, leader]) => leader)];
  const sentences = groups.map(([leader, followers]) => {
    const subject =
      groups.length === 1 && followers.length > 1
        ? 'all running members'
        : followers.map(([id]) => names.get(id)).join(', ');
    return `${subject} ${followers.length === 1 ? 'follows' : 'follow'} ${leader === undefined ? 'nobody' : names.get(leader)}`;
  });
  return sentences.join('; ') || 'every member is down';
}
