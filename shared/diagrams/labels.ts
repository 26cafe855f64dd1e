/** Finds free places for the labels of a picture. Lengths are in pixels. */

import { sine } from '../core/maths.ts';

function widthOf(character: string): number {
  if (/[mwMW+−…]/.test(character)) return 1;
  if (/[A-Z]/.test(character)) return 0.76;
  if (/[ ,.:[\]()iltrf\u00a0]/.test(character)) return 0.42;
  return 0.69;
}

/** Estimates the width of a text. The estimate is large enough for the usual sans-serif fonts, also in bold. */
export const textWidth = (text: string, fontSize: number): number =>
  [...text].reduce((width, character) => width + widthOf(character), 0) * fontSize;

export interface Line {
  readonly x1: number;
  readonly y1: number;
  readonly x2: number;
  readonly y2: number;
}

export interface Point {
  readonly x: number;
  readonly y: number;
}

export const lengthOf = (x: number, y: number): number => Math.sqrt(x * x + y * y);

/** `x` and `y` are the centre. */
export interface Box extends Point {
  readonly width: number;
  readonly height: number;
}

/** The horizontal position of a line at the height `y`, or of its nearer end. */
export const xAt = ({ x1, y1, x2, y2 }: Line, y: number): number =>
  x1 + (x2 - x1) * Math.min(1, Math.max(0, (y - y1) / (y2 - y1 || 1)));

export function crosses(line: Line, { x, y, width, height }: Box): boolean {
  const top = y - height / 2;
  const bottom = y + height / 2;
  if (Math.max(line.y1, line.y2) <= top || Math.min(line.y1, line.y2) >= bottom) return false;
  const ends = [xAt(line, top), xAt(line, bottom)];
  return Math.max(...ends) > x - width / 2 && Math.min(...ends) < x + width / 2;
}

/** Clockwise and anticlockwise alternately, in sixteenths of a turn. */
const rotations = Array.from({ length: 16 }, (_, i) => (Math.ceil(i / 2) / 16) * (i % 2 === 0 ? 1 : -1)).map(
  (turns) => ({ sin: sine(turns), cos: sine(turns + 0.25) }),
);

export const upwards: Point = { x: 0, y: -1 };

/** The places of a label round a point, at each of some distances from it. The first lies in `direction`. */
export function placesAround(
  anchor: Point,
  { width, height }: Pick<Box, 'width' | 'height'>,
  direction: Point,
  distances: readonly [number, ...number[]],
): readonly [Box, ...Box[]] {
  const length = lengthOf(direction.x, direction.y) || 1;
  const directions = rotations.map(({ sin, cos }) => ({
    x: (cos * direction.x - sin * direction.y) / length,
    y: (sin * direction.x + cos * direction.y) / length,
  }));
  /** The label touches the circle with a corner, or with the middle of an edge. */
  const sideOf = (share: number): number => Math.max(-1, Math.min(1, 4 * share)) / 2;
  const at = (distance: number, { x, y }: Point): Box => ({
    x: anchor.x + distance * x + width * sideOf(x),
    y: anchor.y + distance * y + height * sideOf(y),
    width,
    height,
  });
  return distances.flatMap((distance) => directions.map((one) => at(distance, one))) as [Box, ...Box[]];
}

/** Breaks a text at spaces into lines that fit into `width`. */
export function wrapText(text: string, width: number, fontSize: number): readonly string[] {
  const lines: string[] = [];
  for (const word of text.split(' ').filter(Boolean)) {
    const fits = lines.length > 0 && textWidth(`${lines.at(-1)} ${word}`, fontSize) <= width;
    lines.push(fits ? `${lines.pop()} ${word}` : word);
  }
  return lines;
}

const overlaps = (a: Box, b: Box): boolean =>
  Math.abs(a.x - b.x) < (a.width + b.width) / 2 + 3 && Math.abs(a.y - b.y) < (a.height + b.height) / 2;

/**
 * A label on top of another cannot be read, so that costs more than this many lines behind a label.
 */
const overlapCost = 100;
/** If a label has so many places and lines that more tests would be needed, only a sample of its places is tried. */
const maxTests = 20_000;

/**
 * Returns a function that takes the first of some places that covers least, moved inside the picture. Later labels
 * avoid that place, so a call with one place also reserves a node's. With `omitsLabels` or `isOptional`, a label that
 * would cover another or be cut off is omitted.
 */
export function createLabelPlacer(
  lines: readonly Line[],
  width: number,
  height: number,
  omitsLabels = false,
): (places: readonly [Box, ...Box[]], isOptional?: boolean) => Box & { readonly isOmitted: boolean } {
  const taken: Box[] = [];
  const faultsOf = (box: Box): number => taken.filter((other) => overlaps(other, box)).length;
  /** Stops counting at `limit`, because a large diagram has thousands of lines and of places. */
  function costOf(box: Box, limit: number): number {
    let cost = overlapCost * faultsOf(box);
    for (const line of lines) {
      if (cost >= limit) break;
      if (crosses(line, box)) cost++;
    }
    return cost;
  }
  const moveInside = (box: Box): Box => ({
    ...box,
    x: Math.max(box.width / 2, Math.min(width - box.width / 2, box.x)),
    y: Math.max(box.height / 2, Math.min(height - box.height / 2, box.y)),
  });
  return (places, isOptional = false) => {
    const stride = Math.ceil((places.length * lines.length) / maxTests) || 1;
    let box = moveInside(places[0]);
    let least = Number.POSITIVE_INFINITY;
    for (const place of places.filter((_, i) => i % stride === 0).map(moveInside)) {
      const cost = costOf(place, least);
      if (cost < least) {
        box = place;
        least = cost;
      }
    }
    const isOmitted = (omitsLabels || isOptional) && (faultsOf(box) > 0 || box.width > width);
    if (!isOmitted) taken.push(box);
    return { ...box, isOmitted };
  };
}
