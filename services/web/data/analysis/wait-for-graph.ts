/** The wait-for graph of the lock, and deadlock detection as a cycle in it (Coffman, Elphick and Shoshani 1971). */
import type { NodeView } from '../../../../shared/monitor/frames/live-frames.ts';

export type WaitEdge = readonly [from: string, to: string];

/**
 * Returns the graph's edges. In Maekawa's algorithm, a node also votes on requests, and may wait for its own vote. That
 * edge is omitted, because it is unknown here which node holds the vote.
 */
export const waitEdgesOf = (nodes: readonly NodeView[]): readonly WaitEdge[] =>
  nodes
    .filter(({ mutex }) => mutex?.state === 'wanted')
    .flatMap(({ name, mutex }) =>
      (mutex?.waitingFor ?? []).flatMap((other): readonly WaitEdge[] => (other === name ? [] : [[name, other]])),
    );

/**
 * A cycle may exist this long without being a deadlock, in microseconds. Two nodes wait for each other briefly while
 * their requests are in transit.
 */
const transientCycleUs = 1_000_000;

/**
 * Returns the deadlocked nodes. Only nodes that have waited longer than `transientCycleUs` count. There is no deadlock
 * while a node is in the critical section, because its exit may unblock the others. `sinceUs` returns the time at which
 * a node began to wait.
 */
export function deadlockedNodes(
  nodes: readonly NodeView[],
  sinceUs: (id: number) => number | undefined,
  atUs: number,
): ReadonlySet<string> {
  if (nodes.some(({ mutex }) => mutex?.state === 'held')) return new Set();
  return nodesOnCycles(waitEdgesOf(nodes.filter(({ id }) => (sinceUs(id) ?? atUs) < atUs - transientCycleUs)));
}

/** Returns the names of the nodes that lie on a cycle. */
function nodesOnCycles(waits: readonly WaitEdge[]): ReadonlySet<string> {
  const reaches = (from: string, to: string, seen: Set<string>): boolean =>
    waits.some(([a, b]) => {
      if (a !== from || seen.has(b)) return a === from && b === to;
      seen.add(b);
      return b === to || reaches(b, to, seen);
    });
  return new Set(waits.flatMap(([from]) => (reaches(from, from, new Set()) ? [from] : [])));
}
