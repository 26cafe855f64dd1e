/** Read-only queries on a node's state, for displays and metrics. */
import { type Drift, estimateDrift } from '../algorithms/clocks/estimation/drift.ts';
import { type Interval, leaderInterval } from '../algorithms/clocks/estimation/interval.ts';
import type { MutexAlgorithm, MutexConfig } from '../algorithms/locks/config.ts';
import { locks as descriptors } from '../algorithms/locks/index.ts';
import { quorumsOf } from '../algorithms/locks/maekawa/quorums.ts';
import { type MutexProtocol, mutex } from '../algorithms/locks/mutex-protocol.ts';
import { pathBetween } from '../algorithms/locks/raymond/trees.ts';
import type { ClockReadings, NodeId } from '../core/protocol.ts';
import { type State, syncStateOf } from './node/node.ts';

/** An interval that contains the leader's time, or `undefined` if the node has no error bound. */
export const leaderTimeOf = (state: State, now: ClockReadings): Interval | undefined =>
  leaderInterval(syncStateOf(state), now);

/** The estimated drift of the node's raw clock against the leader's. */
export const driftOf = (state: State): Drift | undefined => estimateDrift(syncStateOf(state).samples);

/**
 * Returns a function that lists the nodes whose replies a node still needs to enter the critical section. The lock
 * algorithm computes the list.
 */
export function awaitedBy(config: MutexConfig): (state: State) => readonly NodeId[] {
  // One protocol per algorithm, because the algorithm can be switched at run time.
  const locks = new Map<MutexAlgorithm, MutexProtocol>();
  return (state) => {
    if (
      state.role !== 'member' ||
      state.mutex === undefined ||
      state.setup.mutex === null ||
      state.setup.mutex === 'program'
    )
      return [];
    const algorithm = state.setup.mutex;
    const lock = locks.get(algorithm) ?? mutex({ ...config, algorithm });
    locks.set(algorithm, lock);
    const { basis, topology } = descriptors[algorithm];
    // A node on a ring asks nobody, and a coordinator does not wait for itself.
    if (topology === 'ring') return [];
    const { self } = state.mutex.contender.member;
    return lock.waitingFor(state.mutex).filter((id) => id !== self || basis !== 'coordinator');
  };
}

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
