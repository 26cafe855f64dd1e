import type { NodeId } from '../../../core/protocol.ts';
import { type ClusterRecord, type Explanation, type FoundWaits, findAbsent, sendersOf } from '../explanation.ts';
import { findTokenWaits } from '../token/token-waits.ts';
import { pathBetween } from './trees.ts';

export const explanation: Explanation = { findWaits };

function findWaits(cluster: ClusterRecord): FoundWaits {
  const { token } = cluster;
  const found = findTokenWaits(cluster);
  if (token === undefined) return found;
  // Each node has asked its neighbour in the direction of the token.
  const waits = found.waits.map((wait) => ({
    ...wait,
    via: wait.node === token.at ? token.from : findPath(cluster, wait.node, token.at)[1],
  }));
  if (found.obstacle !== undefined) {
    const needsReturn = 'fixedLeader' in found.obstacle;
    return { ...found, waits, isEnough: found.isEnough === true && (needsReturn || reachesAllWaiting(cluster)) };
  }
  const withGaps = waits.map((wait) => ({ ...wait, from: findGap(cluster, wait.node, token.at) }));
  const obstacle = findAbsent(cluster, sendersOf(withGaps));
  return { ...found, waits: withGaps, obstacle, isEnough: cluster.leader !== undefined || cluster.willHaveLeader };
}

const findPath = ({ options, members }: ClusterRecord, from: NodeId, to: NodeId): readonly NodeId[] =>
  pathBetween(
    options.tree,
    members.map(({ id }) => id),
    from,
    to,
  );

/** Whether a new token can get from the leader to every waiting member. Any running member may become the leader. */
function reachesAllWaiting(cluster: ClusterRecord): boolean {
  const { leader, running, waiting, stateOf } = cluster;
  const roots = leader === undefined ? running.map(({ id }) => id) : [leader];
  const isOpen = (from: NodeId, to: NodeId): boolean =>
    findPath(cluster, from, to).every((id) => stateOf(id) === 'running');
  const [first] = waiting;
  return first === undefined || [...roots, ...waiting.map(({ id }) => id)].every((id) => isOpen(first.id, id));
}

/**
 * The token must pass every node on its way. Until its neighbour suspects a crashed node, the token may still be sent
 * there, and be replaced on the other side.
 */
function findGap(cluster: ClusterRecord, node: NodeId, tokenAt: NodeId): readonly NodeId[] {
  const path = findPath(cluster, tokenAt, node);
  const index = path.findIndex((id) => cluster.stateOf(id) !== 'running');
  const gap = path[index];
  const neighbour = cluster.members.find(({ id }) => id === path[index - 1]);
  return gap !== undefined && neighbour?.suspects.has(gap) ? [gap] : [];
}
