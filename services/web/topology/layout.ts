/**
 * Positions the nodes in the topology (the picture of the nodes and their links). The layout depends only on the cluster, its logical ring and the
 * available size, so no fault moves a node. Members are on an ellipse, clockwise from the top in order of id. The ledger is in the centre, and
 * devices are in the bottom corners. If an algorithm uses a ring, the members are in ring order instead, and the ellipse is as round as their labels
 * allow.
 *
 * In a small cluster, no link passes through a third node, because that would look like two links to that node. To achieve this, devices are placed
 * on either side of the top member, and the ledger moves away from the centre if two members are opposite each other.
 */
import type { Role } from '../../console/protocol/live-frames.ts';
import { distanceToSegment } from '../spacetime/hit.ts';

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

export interface Layout {
  /** The radius of a node's clock face. */
  readonly radius: number;
  readonly positions: ReadonlyMap<number, Point>;
}

/** The space below a face for its name and status, in font heights. The space above it for the crown is in pixels. */
const labelLines = 2.6;
const crownHeight = 16;
/** The typical half width of a label, in font heights. */
const labelHalfWidth = 2.5;
const minRadius = 16;
/** The most members of a small cluster. With more, links cannot avoid other faces unless the faces are too small to read. */
const maxSmallMembers = 6;
const maxSmallDevices = 2;
/** The width of a small ring relative to its height. Labels are below the faces, so this looks round. */
const ringAspect = 1.35;
/** The size of the ledger's icon relative to a face. */
const ledgerScale = 0.9;

/** Returns the layout with the largest faces that fit. `fontSize` is in pixels. `ring` lists the members' ids in ring order. */
export function computeLayout(cluster: readonly LayoutNode[], width: number, height: number, fontSize = 14, ring?: readonly number[]): Layout {
  const labelHeight = Math.round(labelLines * fontSize) + 2;
  let radius = Math.max(minRadius, Math.round(Math.min(64, height * 0.108, width * 0.064)));
  let positions = placeNodes(cluster, width, height, radius, labelHeight, ring);
  const isSmall = ring === undefined && isSmallCluster(cluster);
  const halfWidth = isSmall ? 0 : labelHalfWidth * fontSize;
  while (
    radius > minRadius &&
    (isCrowded([...positions.values()], radius, labelHeight, halfWidth) || (isSmall && hasBlockedLink(cluster, positions, radius)))
  ) {
    radius -= 1;
    positions = placeNodes(cluster, width, height, radius, labelHeight, ring);
  }
  return { radius, positions };
}

/** Whether a face would cover the label of another node. A label extends `halfWidth` to each side. */
const isCrowded = (all: readonly Point[], radius: number, labelHeight: number, halfWidth: number): boolean =>
  all.some((upper) =>
    all.some(({ x, y }) => y > upper.y + radius && Math.abs(x - upper.x) < radius + halfWidth && y - upper.y < 2 * radius + labelHeight),
  );

const isSmallCluster = (cluster: readonly LayoutNode[]): boolean =>
  cluster.filter(({ role }) => role === 'member').length <= maxSmallMembers &&
  cluster.filter(({ role }) => role === 'device').length <= maxSmallDevices;

/** Whether a link from a member to any other node passes through the face of a third node. */
function hasBlockedLink(cluster: readonly LayoutNode[], positions: ReadonlyMap<number, Point>, radius: number): boolean {
  const faces = cluster.map(({ id, role }) => ({ id, role, ...(positions.get(id) as Point) }));
  return faces.some(
    (a) =>
      a.role === 'member' &&
      faces.some((b) =>
        faces.some(({ id, role, x, y }) => {
          const size = role === 'ledger' ? radius * ledgerScale : radius;
          return id !== a.id && id !== b.id && distanceToSegment([a.x, a.y], [b.x, b.y], x, y) < size;
        }),
      ),
  );
}

function placeNodes(
  cluster: readonly LayoutNode[],
  width: number,
  height: number,
  radius: number,
  labelHeight: number,
  ring: readonly number[] | undefined,
): ReadonlyMap<number, Point> {
  const rankOf = ({ id }: LayoutNode): number => ring?.indexOf(id) ?? id;
  const members = cluster.filter(({ role }) => role === 'member').toSorted((a, b) => rankOf(a) - rankOf(b));
  const devices = cluster.filter(({ role }) => role === 'device').toSorted((a, b) => a.id - b.id);
  const top = radius + crownHeight + 6;
  const bottom = height - radius - labelHeight - 4;

  const isSmall = ring === undefined && isSmallCluster(cluster);
  const isRound = ring !== undefined && members.length <= maxSmallMembers;
  // On a flat ellipse, equal angles would crowd the nodes at the sides, where labels are above one another.
  const flatness = isSmall || isRound ? 0 : Math.max(0, (width - height) / (width + height) / 2);
  const angles = members.map((_, i) => (2 * Math.PI * i) / members.length).map((angle) => angle - flatness * Math.sin(2 * angle));
  const lowest = Math.max(0, ...angles.map((angle) => -Math.cos(angle)));
  const radiusY = (bottom - top) / (1 + lowest);
  const centre: Point = { x: width / 2, y: top + radiusY };
  const sideMargin = Math.max(radius + 14, width * 0.08);
  /** Leave space for a device next to the lowest members. */
  const maxOffsetX = devices.length === 0 || isSmall ? width : width / 2 - sideMargin - 2 * radius - 12;
  const sides = angles.flatMap((angle) => (radiusY * (lowest + Math.cos(angle)) < 2 * radius + labelHeight ? [Math.abs(Math.sin(angle))] : []));
  const radiusX = Math.min(
    isRound ? radiusY * ringAspect : width,
    width * 0.36,
    width / 2 - radius - 12,
    ...sides.map((side) => maxOffsetX / Math.max(side, 1e-9)),
  );

  const positions = new Map<number, Point>();
  for (const [i, { id }] of members.entries()) {
    const angle = angles[i] ?? 0;
    positions.set(id, { x: centre.x + radiusX * Math.sin(angle), y: centre.y - radiusY * Math.cos(angle) });
  }
  for (const [i, { id }] of devices.entries()) {
    const x = isSmall ? centre.x - radiusX / 2 : sideMargin;
    const y = isSmall ? top + radiusY * 0.06 : bottom - Math.floor(i / 2) * (2 * radius + labelHeight + 8);
    positions.set(id, { x: i % 2 === 0 ? x : width - x, y });
  }
  // Links from devices to members pass slightly above the centre.
  const [right, down] = isSmall && members.length % 2 === 0 ? [0.6, 0.9] : [0, isSmall && devices.length > 0 ? 0.14 : 0];
  const ledger: Point = { x: centre.x + radiusX * right, y: Math.min(bottom, centre.y + radiusY * down) };
  for (const { id, role } of cluster) if (role === 'ledger') positions.set(id, ledger);
  return positions;
}

/** Returns the segment between two nodes, from the edge of one face to the edge of the other. */
export function segmentBetween(from: Point, to: Point, radius: number): readonly [Point, Point] {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const [x, y] = [(dx / length) * radius, (dy / length) * radius];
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
