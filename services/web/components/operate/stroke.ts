/**
 * Interprets a stroke: a line that the user drags across the picture of the nodes. If the stroke crosses exactly one
 * link, it cuts that link. Otherwise it partitions the nodes.
 *
 * A partition line extends beyond its two ends, so the user does not have to drag from edge to edge.
 */
import type { Point } from '../network-graph/layout.ts';

export interface Stroke {
  readonly from: Point;
  readonly to: Point;
}

/**
 * The effect of a stroke. `ends` are the node ids of the cut link, and `beyond` are the ids on one side of the line.
 */
export type StrokeCut =
  | { readonly cuts: 'link'; readonly ends: readonly [number, number] }
  | { readonly cuts: 'nodes'; readonly beyond: readonly number[] };

type Positions = ReadonlyMap<number, Point>;

/** Returns -1 or 1 for the side of the stroke's line on which a point lies, or 0 if it is on the line. */
const sideOf = ({ from, to }: Stroke, { x, y }: Point): number =>
  Math.sign((to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x));

const intersects = (one: Stroke, other: Stroke): boolean =>
  sideOf(one, other.from) * sideOf(one, other.to) < 0 && sideOf(other, one.from) * sideOf(other, one.to) < 0;

/** `links` are pairs of node ids. Returns `undefined` for a click, or if all nodes are on one side. */
export function interpretStroke(
  stroke: Stroke,
  positions: Positions,
  links: readonly (readonly [number, number])[],
): StrokeCut | undefined {
  if (Math.hypot(stroke.to.x - stroke.from.x, stroke.to.y - stroke.from.y) < minStrokeLength) return undefined;
  const crossed = links.filter(([a, b]) => {
    const from = positions.get(a);
    const to = positions.get(b);
    return from !== undefined && to !== undefined && intersects(stroke, { from, to });
  });
  const [only] = crossed;
  if (crossed.length === 1 && only !== undefined) return { cuts: 'link', ends: only };
  const beyond = [...positions].filter(([, position]) => sideOf(stroke, position) > 0).map(([id]) => id);
  return beyond.length === 0 || beyond.length === positions.size ? undefined : { cuts: 'nodes', beyond };
}

/** A stroke shorter than this, in pixels, counts as a click. */
const minStrokeLength = 24;
