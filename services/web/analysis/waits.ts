/** Who waits for whom, and whether they wait in a circle, in which nobody will ever go on (Coffman, Elphick and Shoshani 1971). */
import type { NodeView } from '../../console/protocol/live-frames.ts';

export type Wait = readonly [from: string, to: string];

/** Each member that wants to enter and may not yet, whether it is known for whom it waits or not. */
export const waitingOf = (nodes: readonly NodeView[]): readonly NodeView[] => nodes.filter(({ mutex }) => mutex?.state === 'wanted');

/** Where a process is an arbiter as well, it may wait for its own word: which process has that is not known here. */
export const waitsOf = (nodes: readonly NodeView[]): readonly Wait[] =>
  waitingOf(nodes).flatMap(({ name, mutex }) =>
    (mutex?.waitingFor ?? []).flatMap((other): readonly Wait[] => (other === name ? [] : [[name, other]])),
  );

/** So long a circle may take to be undone, in microseconds: requests cross each other on their way. */
const passingUs = 1_000_000;

/**
 * Who waits in a circle for good: only processes that have waited for a while, and only while nobody is inside, who would let them go on by
 * leaving. `sinceUs` says since when a node waits.
 */
export function stuckOf(nodes: readonly NodeView[], sinceUs: (id: number) => number | undefined, atUs: number): ReadonlySet<string> {
  if (nodes.some(({ mutex }) => mutex?.state === 'held')) return new Set();
  return circleOf(waitsOf(nodes.filter(({ id }) => (sinceUs(id) ?? atUs) < atUs - passingUs)));
}

/** Names of all who wait for themselves in the end. */
function circleOf(waits: readonly Wait[]): ReadonlySet<string> {
  const reaches = (from: string, to: string, seen: Set<string>): boolean =>
    waits.some(([a, b]) => {
      if (a !== from || seen.has(b)) return a === from && b === to;
      seen.add(b);
      return b === to || reaches(b, to, seen);
    });
  return new Set(waits.flatMap(([from]) => (reaches(from, from, new Set()) ? [from] : [])));
}
