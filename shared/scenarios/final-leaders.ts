/** The leaders that the members follow at the end of a run. */

import type { NodeId } from '../core/protocol.ts';
import { type ClusterState, clusterStateOf } from '../runtime/cluster-state.ts';
import { namesOf, type Run, type Scenario } from './scenario.ts';

/** Has an entry for each member that is up. Its value is `undefined` if the member follows no leader. */
export function leadersIn({ up, follows }: ClusterState, { nodes }: Scenario): ReadonlyMap<NodeId, NodeId | undefined> {
  const members = nodes.filter(({ id, role }) => role === 'member' && up.has(id));
  return new Map(members.map(({ id }) => [id, follows.get(id)?.leader]));
}

export const finalLeaders = ({ history, scenario }: Run): ReadonlyMap<NodeId, NodeId | undefined> =>
  leadersIn(clusterStateOf(history), scenario);

export const describeFinalLeaders = ({ history, scenario }: Run): string =>
  describeLeaders(clusterStateOf(history), scenario);

/** For example: `kmc, mit follow mit; sols follows nobody`. */
export function describeLeaders(state: ClusterState, scenario: Scenario): string {
  const names = namesOf(scenario);
  const groups = [...Map.groupBy(leadersIn(state, scenario), ([, leader]) => leader)];
  const sentences = groups.map(([leader, followers]) => {
    const subject =
      groups.length === 1 && followers.length > 1
        ? 'all running members'
        : followers.map(([id]) => names.get(id)).join(', ');
    const verb = followers.length === 1 ? 'follows' : 'follow';
    const leaderName = leader === undefined ? 'nobody' : names.get(leader);
    return `${subject} ${verb} ${leaderName}`;
  });
  return sentences.join('; ') || 'every member is down';
}
