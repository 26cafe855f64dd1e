/**
 * What a stroke over the stage means: across a single link it cuts that link, and across more, or none, it divides the nodes.
 *
 * A dividing line goes on beyond its ends, so that nobody has to draw from edge to edge.
 */
import type { Point } from '../topology/layout.ts';

export interface Stroke {
  readonly from: Point;
  readonly to: Point;
}

/** Nodes are named by their ids. */
export type Meaning =
  | { readonly cuts: 'link'; readonly ends: readonly [number, number] }
  | { readonly cuts: 'nodes'; readonly beyond: readonly number[] };

type Places = ReadonlyMap<number, Point>;

/** On which side of the line through the stroke a point lies; nought is on it. */
const side = ({ from, to }: Stroke, { x, y }: Point): number => Math.sign((to.x - from.x) * (y - from.y) - (to.y - from.y) * (x - from.x));

const cross = (one: Stroke, other: Stroke): boolean =>
  side(one, other.from) * side(one, other.to) < 0 && side(other, one.from) * side(other, one.to) < 0;

/** `links` are pairs of ids. Nothing where everybody stands on one side, and for a click. */
export function meaningOf(stroke: Stroke, places: Places, links: readonly (readonly [number, number])[]): Meaning | undefined {
  if (Math.hypot(stroke.to.x - stroke.from.x, stroke.to.y - stroke.from.y) < shortest) return undefined;
  const crossed = links.filter(([a, b]) => {
    const [from, to] = [places.get(a), places.get(b)];
    return from !== undefined && to !== undefined && cross(stroke, { from, to });
  });
  const [only] = crossed;
  if (crossed.length === 1 && only !== undefined) return { cuts: 'link', ends: only };
  const beyond = [...places].filter(([, place]) => side(stroke, place) > 0).map(([id]) => id);
  return beyond.length === 0 || beyond.length === places.size ? undefined : { cuts: 'nodes', beyond };
}

/** In pixels. */
const shortest = 24;
