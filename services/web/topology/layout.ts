/**
 * Where each node stands on the stage. It depends on the cluster and on the size of the stage alone, so that nodes never move: members
 * on an ellipse by id, clockwise from the top, the ledger in the middle, devices in the corners beneath.
 *
 * Where they are few, what passes between two nodes passes through the face of no third, which may be cut off from both: devices stand
 * on either side of the uppermost member, and the ledger beside the middle if members face each other across it.
 */
import type { Role } from '../../console/protocol/live-frames.ts';
import { fromSegment } from '../spacetime/hit.ts';

export interface Placeable {
  readonly id: number;
  readonly name: string;
  readonly role: Role;
}

/** In pixels from the stage's upper left corner. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Layout {
  /** Of a node's face. */
  readonly radius: number;
  readonly places: ReadonlyMap<number, Point>;
}

/** Beneath a face there is room for a name and a word, two lines of text, and above it for a crown. */
const lines = 2.6;
const crown = 16;
/** Half of what stands there is mostly no wider than so many letters are high. */
const word = 2.5;
const smallest = 16;
/** More members leave each other no free way, unless their faces are too small to be read. */
const fewMembers = 6;
const fewDevices = 2;
/** How much of its face the ledger fills. */
const book = 0.9;

/** As large as there is room for. `text` is the height of a letter in pixels. */
export function arrange(cluster: readonly Placeable[], width: number, height: number, text = 14): Layout {
  const label = Math.round(lines * text) + 2;
  let radius = Math.max(smallest, Math.round(Math.min(64, height * 0.108, width * 0.064)));
  let places = placed(cluster, width, height, radius, label);
  const isFree = areFew(cluster);
  const half = isFree ? 0 : word * text;
  while (radius > smallest && (isCrowded([...places.values()], radius, label, half) || (isFree && isCrossed(cluster, places, radius)))) {
    radius -= 1;
    places = placed(cluster, width, height, radius, label);
  }
  return { radius, places };
}

/** Whether a face would cover what is written beneath another, which reaches so far, `half`, to both sides. */
const isCrowded = (all: readonly Point[], radius: number, label: number, half: number): boolean =>
  all.some((upper) => all.some(({ x, y }) => y > upper.y + radius && Math.abs(x - upper.x) < radius + half && y - upper.y < 2 * radius + label));

const areFew = (cluster: readonly Placeable[]): boolean =>
  cluster.filter(({ role }) => role === 'member').length <= fewMembers && cluster.filter(({ role }) => role === 'device').length <= fewDevices;

/** Whether the way between a member and any other leads through the face of a third. */
function isCrossed(cluster: readonly Placeable[], places: ReadonlyMap<number, Point>, radius: number): boolean {
  const faces = cluster.map(({ id, role }) => ({ id, role, ...(places.get(id) as Point) }));
  return faces.some(
    (a) =>
      a.role === 'member' &&
      faces.some((b) =>
        faces.some(({ id, role, x, y }) => {
          const size = role === 'ledger' ? radius * book : radius;
          return id !== a.id && id !== b.id && fromSegment([a.x, a.y], [b.x, b.y], x, y) < size;
        }),
      ),
  );
}

/** `label` is the height of what is written beneath a face. */
function placed(cluster: readonly Placeable[], width: number, height: number, radius: number, label: number): ReadonlyMap<number, Point> {
  const members = cluster.filter(({ role }) => role === 'member').toSorted((a, b) => a.id - b.id);
  const devices = cluster.filter(({ role }) => role === 'device').toSorted((a, b) => a.id - b.id);
  const top = radius + crown + 6;
  const bottom = height - radius - label - 4;

  const isFree = areFew(cluster);
  // On a flat ellipse equal angles crowd those at its sides, where names stand beneath each other.
  const flat = isFree ? 0 : Math.max(0, (width - height) / (width + height) / 2);
  const angles = members.map((_, i) => (2 * Math.PI * i) / members.length).map((angle) => angle - flat * Math.sin(2 * angle));
  const lowest = Math.max(0, ...angles.map((angle) => -Math.cos(angle)));
  const tall = (bottom - top) / (1 + lowest);
  const middle: Point = { x: width / 2, y: top + tall };
  const fromSide = Math.max(radius + 14, width * 0.08);
  /** Beside the lowest members there must be room for a device. */
  const beside = devices.length === 0 || isFree ? width : width / 2 - fromSide - 2 * radius - 12;
  const sides = angles.flatMap((angle) => (tall * (lowest + Math.cos(angle)) < 2 * radius + label ? [Math.abs(Math.sin(angle))] : []));
  const wide = Math.min(width * 0.36, width / 2 - radius - 12, ...sides.map((side) => beside / Math.max(side, 1e-9)));

  const places = new Map<number, Point>();
  for (const [i, { id }] of members.entries()) {
    const angle = angles[i] ?? 0;
    places.set(id, { x: middle.x + wide * Math.sin(angle), y: middle.y - tall * Math.cos(angle) });
  }
  for (const [i, { id }] of devices.entries()) {
    const x = isFree ? middle.x - wide / 2 : fromSide;
    const y = isFree ? top + tall * 0.06 : bottom - Math.floor(i / 2) * (2 * radius + label + 8);
    places.set(id, { x: i % 2 === 0 ? x : width - x, y });
  }
  // What devices send to members passes a little above the middle.
  const [right, down] = isFree && members.length % 2 === 0 ? [0.6, 0.9] : [0, isFree && devices.length > 0 ? 0.14 : 0];
  const ledger: Point = { x: middle.x + wide * right, y: Math.min(bottom, middle.y + tall * down) };
  for (const { id, role } of cluster) if (role === 'ledger') places.set(id, ledger);
  return places;
}

/** The straight way from one node to another, from rim to rim. */
export function between(from: Point, to: Point, radius: number): readonly [Point, Point] {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.hypot(dx, dy) || 1;
  const [x, y] = [(dx / length) * radius, (dy / length) * radius];
  return [
    { x: from.x + x, y: from.y + y },
    { x: to.x - x, y: to.y - y },
  ];
}

/** A part of the way from one point to another. */
export const along = (from: Point, to: Point, part: number): Point => ({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part });
