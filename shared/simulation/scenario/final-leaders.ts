/** The leaders that the members follow at the end of a run. */

import type { NodeId } from '../../core/protocol.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { namesOf, type Run } from './scenario.ts';

/** `finalLeaders` depends only on each node's last event of these kinds. */
export const leaderKinds: readonly HistoryEvent['kind'][] = [
  'election.elected',
  'election.stepped-down',
  'node.started',
  'node.stopped',
];

/**
 * Has an entry for each member that is running at the end. Its value is `undefined` if the member follows no leader.
 */
export function finalLeaders({ history, scenario }: Run): ReadonlyMap<NodeId, NodeId | undefined> {
  const leaderByNode = new Map<NodeId, NodeId | undefined>();
  for (const event of history) {
    if (event.kind === 'election.elected') leaderByNode.set(event.node, event.leader);
    if (event.kind === 'election.stepped-down' || event.kind === 'node.started')
      leaderByNode.set(event.node, undefined);
    if (event.kind === 'node.stopped') leaderByNode.delete(event.node);
  }
  return new Map(
    scenario.nodes
      .filter(({ id, role }) => role === 'member' && leaderByNode.has(id))
      .map(({ id }) => [id, leaderByNode.get(id)]),
  );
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
