/**
 * Positions the nodes in the topology (the picture of the nodes and their links). The layout depends only on the
 * cluster, its logical ring and the available size, so no fault moves a node.
 *
 * All nodes are on one ellipse, and their labels are outside it. Every link is a chord, so no link crosses a label. The
 * members run clockwise over the top, in order of id or of their ring. The devices and the ledger are at the bottom.
 */
import type { Role } from '../../../../shared/monitor/frames/live-frames.ts';

export interface LayoutNode {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
}

/** In pixels from the top left corner of the topology. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Place extends Point {
  /** The direction from the node to its label. Both coordinates are between -1 and 1, and one of them is -1 or 1. */
  readonly outward: Point;
}

export interface Layout {
  /** The radius of a node's circle. */
  readonly radius: number;
  /** In clockwise order. */
  readonly positions: ReadonlyMap<number, Place>;
}

/** The space for a node's name and state, in font heights. */
const label = { width: 6.8, height: 2.7 } as const;
const radii = { min: 14, max: 44 } as const;
/** The least distance between a node and a link that passes it. */
const linkGapPx = 9;
/** The largest width of the ellipse relative to its height. */
const maxAspect = 2.4;

/**
 * Returns the layout with the largest nodes that fit. `fontSize` is in pixels. `ring` lists the members' ids in ring
 * order.
 */
export function computeLayout(
  cluster: readonly LayoutNode[],
  width: number,
  height: number,
  fontSize = 14,
  ring?: readonly number[],
): Layout {
  const rankOf = ({ id }: LayoutNode): number => ring?.indexOf(id) ?? id;
  const members = cluster.filter(({ role }) => role === 'member').toSorted((a, b) => rankOf(a) - rankOf(b));
  const nodes = [...members, ...cluster.filter(({ role }) => role !== 'member').toReversed()];
  const step = (2 * Math.PI) / nodes.length;
  const spaceX = width / 2 - label.width * fontSize;
  const spaceY = height / 2 - label.height * fontSize;
  // The link between a node's two neighbours passes the node at this fraction of the ellipse's radius, or further away.
  const clearance = Math.min(0.3, 1 - Math.cos(step) || 1);
  const radius = Math.floor(
    Math.max(radii.min, Math.min(radii.max, (Math.min(spaceX, spaceY) * clearance - linkGapPx) / (1 + clearance))),
  );
  const radiusY = Math.max(radius, spaceY - radius);
  const radiusX = Math.max(radius, Math.min(spaceX - radius, maxAspect * radiusY));
  const placeAt = (angle: number): Place => {
    const normal = { x: Math.sin(angle) / radiusX, y: -Math.cos(angle) / radiusY };
    const longer = Math.max(Math.abs(normal.x), Math.abs(normal.y));
    return {
      x: width / 2 + radiusX * Math.sin(angle),
      y: height / 2 - radiusY * Math.cos(angle),
      outward: { x: normal.x / longer, y: normal.y / longer },
    };
  };
  return { radius, positions: new Map(nodes.map(({ id }, i) => [id, placeAt(step * (i - (members.length - 1) / 2))])) };
}

/** Returns the segment between two nodes, from the edge of one circle to the edge of the other. */
export function segmentBetween(from: Point, to: Point, radius: number): readonly [Point, Point] {
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const length = Math.hypot(dx, dy) || 1;
  const x = (dx / length) * radius;
  const y = (dy / length) * radius;
  return [
    { x: from.x + x, y: from.y + y },
    { x: to.x - x, y: to.y - y },
  ];
}

/** Returns the point at `fraction` of the distance between two points. */
export const pointAlong = (from: Point, to: Point, fraction: number): Point => ({
  x: from.x + (to.x - from.x) * fraction,
  y: from.y + (to.y - from.y) * fraction,
});
