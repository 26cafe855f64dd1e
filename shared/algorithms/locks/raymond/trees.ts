/**
 * The static trees of Raymond's lock, defined on the nodes' positions in id order. The centre of the star is the
 * highest id, which is the first leader. The binary tree is laid out like a heap, and the line connects the nodes in id
 * order.
 */
import { type NodeId, nodeId } from '../../../core/protocol.ts';

export type TreeShape = 'star' | 'binary' | 'line';

/**
 * The parent of position `index` in a tree of `size` nodes; undefined for the root. The root only defines the shape and
 * has no role in the lock.
 */
function parentOf(shape: TreeShape, index: number, size: number): number | undefined {
  switch (shape) {
    case 'star':
      return index === size - 1 ? undefined : size - 1;
    case 'binary':
      return index === 0 ? undefined : (index - 1) >> 1;
    default:
      return index === 0 ? undefined : index - 1;
  }
}

/** The path from `index` up to the root. */
function pathToRoot(shape: TreeShape, index: number, size: number): readonly number[] {
  const above = parentOf(shape, index, size);
  return above === undefined ? [index] : [index, ...pathToRoot(shape, above, size)];
}

/** The path between two nodes, including both. Empty if either is not a member. */
export function pathBetween(shape: TreeShape, members: readonly NodeId[], from: NodeId, to: NodeId): readonly NodeId[] {
  const start = members.indexOf(from);
  const end = members.indexOf(to);
  if (start < 0 || end < 0) return [];
  const up = pathToRoot(shape, start, members.length);
  const down = pathToRoot(shape, end, members.length);
  const junction = up.findIndex((index) => down.includes(index));
  const path = [...up.slice(0, junction + 1), ...down.filter((index) => !up.includes(index)).reverse()];
  return path.flatMap((index) => members[index] ?? []);
}

/** The neighbour of `self` on the path to `target`. Undefined if they are the same node. */
export const nextHop = (
  shape: TreeShape,
  members: readonly NodeId[],
  self: NodeId,
  target: NodeId,
): NodeId | undefined => pathBetween(shape, members, self, target)[1];

/** The maximum and mean distance over all pairs of nodes in a tree of `n`, including each node paired with itself. */
export function treeDistances(shape: TreeShape, n: number): { readonly diameter: number; readonly mean: number } {
  const members = Array.from({ length: n }, (_, i) => nodeId(i + 1));
  const all = members.flatMap((a) => members.map((b) => pathBetween(shape, members, a, b).length - 1));
  return { diameter: Math.max(...all), mean: all.reduce((a, b) => a + b, 0) / all.length };
}
