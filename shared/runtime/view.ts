/** Read-only queries on a node's state, for displays and metrics. */
import { type Drift, estimateDrift } from '../algorithms/clocks/estimation/drift.ts';
import type { MutexConfig } from '../algorithms/locks/config.ts';
import { quorumsOf } from '../algorithms/locks/maekawa/quorums.ts';
import { pathBetween } from '../algorithms/locks/raymond/trees.ts';
import type { NodeId } from '../core/protocol.ts';
import { type State, syncStateOf } from './node/node.ts';

/** The estimated drift of the node's raw clock against the leader's. */
export const driftOf = (state: State): Drift | undefined => estimateDrift(syncStateOf(state).samples);

/** The reason why a member cannot request the critical section, if there is one. */
export const entryRefusalOf = (state: State): string | undefined =>
  state.role === 'member' && state.mutex !== undefined ? undefined : 'no mutual exclusion algorithm is running';

/** The fixed structures of Maekawa's and Raymond's algorithms. All numbers are member ids. */
export interface LockStructure {
  /** Maekawa's quorum of each member, which includes the member itself. */
  readonly quorums: Readonly<Record<number, readonly number[]>>;
  /** The edges of Raymond's tree. */
  readonly tree: readonly (readonly [number, number])[];
}

export function structureOf(
  { quorums, tree }: Pick<MutexConfig, 'quorums' | 'tree'>,
  members: readonly NodeId[],
): LockStructure {
  const sorted = members.toSorted((a, b) => a - b);
  const memberQuorums = quorumsOf(quorums, sorted);
  const areNeighbours = (a: NodeId, b: NodeId): boolean => pathBetween(tree, sorted, a, b).length === 2;
  return {
    quorums: Object.fromEntries(sorted.map((id, i) => [id, memberQuorums[i] ?? []])),
    tree: sorted.flatMap((a, i) => sorted.slice(i + 1).flatMap((b) => (areNeighbours(a, b) ? [[a, b] as const] : []))),
  };
}
