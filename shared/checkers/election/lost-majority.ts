/** In safe mode, only a node that reaches a majority of the members may lead. */

import { majority } from '../../algorithms/elections/safe-bully/votes.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import type { BrokenAssumption } from '../broken-assumptions.ts';
import type { Observer } from '../observer/observer.ts';

interface LostMajority {
  /** The fault that keeps the node from the most peers. */
  readonly fault: BrokenAssumption;
  /** The running members that do reach a majority. */
  readonly withMajority: readonly NodeId[];
}

/**
 * Undefined if `node` reaches a majority at `at`. Two running nodes do not reach each other if one suspects the other,
 * and a fault still holds up the heartbeats.
 */
export function findLostMajority({ cluster, faults }: Observer, node: NodeId, at: TrueTime): LostMajority | undefined {
  const { live, members } = cluster;
  const findSilence = (sender: NodeId, receiver: NodeId): BrokenAssumption | undefined =>
    cluster.detectorStateOf(receiver).get(sender) === 'suspected'
      ? faults.findSilenceCause({ since: at, at }, sender, receiver)
      : undefined;
  const listObstacles = (id: NodeId): readonly BrokenAssumption[] =>
    live.flatMap((peer) => findSilence(id, peer) ?? findSilence(peer, id) ?? []);
  const hasMajority = (id: NodeId): boolean => live.length - listObstacles(id).length >= majority(members.size);
  if (hasMajority(node)) return undefined;
  const byFault = [...Map.groupBy(listObstacles(node), ({ fault }) => fault).values()];
  const fault = byFault.toSorted((a, b) => b.length - a.length)[0]?.[0];
  return fault && { fault, withMajority: live.filter(hasMajority) };
}
