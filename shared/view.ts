/** What can be read off a node's state, beside what it says of its clock: for the code that shows or measures it. */
import { type Drift, estimateDrift } from './clocks/estimation/drift.ts';
import { type Interval, interval } from './clocks/estimation/interval.ts';
import type { MutexAlgorithm, MutexConfig } from './locks/config.ts';
import { type MutexProtocol, mutex } from './locks/contention.ts';
import { quorumsOf } from './locks/maekawa/quorums.ts';
import { pathBetween } from './locks/raymond/trees.ts';
import { type State, syncStateOf } from './node.ts';
import type { ClockReadings, NodeId } from './protocol.ts';

/** When it is on the leader's clock, as an interval that contains it; nothing where the node claims nothing. */
export const leaderTimeOf = (state: State, now: ClockReadings): Interval | undefined => interval(syncStateOf(state), now);

/** How fast its raw clock drifts against the leader's, as far as its samples tell. */
export const driftOf = (state: State): Drift | undefined => estimateDrift(syncStateOf(state).samples);

/** For whose answer a node waits, wanting the critical section: only the algorithm that guards it can say. */
export function awaitedBy(config: MutexConfig): (state: State) => readonly NodeId[] {
  // Another one may be switched on.
  const locks = new Map<MutexAlgorithm, MutexProtocol>();
  return (state) => {
    if (state.role !== 'member' || state.mutex === undefined || state.setup.mutex === null) return [];
    const algorithm = state.setup.mutex;
    const lock = locks.get(algorithm) ?? mutex({ ...config, algorithm });
    locks.set(algorithm, lock);
    return lock.awaits(state.mutex);
  };
}

/** Who asks whom by design, under the locks that have a fixed structure: all are ids of members. */
export interface LockStructure {
  /** Maekawa's quorums: whom each member asks, itself among them. */
  readonly quorums: Readonly<Record<number, readonly number[]>>;
  /** The edges of Raymond's tree. */
  readonly tree: readonly (readonly [number, number])[];
}

export function structureOf({ quorums, tree }: Pick<MutexConfig, 'quorums' | 'tree'>, members: readonly NodeId[]): LockStructure {
  const sorted = members.toSorted((a, b) => a - b);
  const asked = quorumsOf(quorums, sorted);
  const areNeighbours = (a: NodeId, b: NodeId): boolean => pathBetween(tree, sorted, a, b).length === 2;
  return {
    quorums: Object.fromEntries(sorted.map((id, i) => [id, asked[i] ?? []])),
    tree: sorted.flatMap((a, i) => sorted.slice(i + 1).flatMap((b) => (areNeighbours(a, b) ? [[a, b] as const] : []))),
  };
}
