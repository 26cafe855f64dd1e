/**
 * Places labels in a diagram, so that none covers another or leaves the visible area, and each covers as few arrows as
 * possible. A label's position is its centre, in pixels.
 */
import type { Point } from '../network-graph/layout.ts';
import { distanceToSegment } from './hit.ts';
import type { Arrow } from './scene.ts';

/** A label is treated as a row of discs with this radius. */
const radius = 7;

function discsOf({ x, y }: Point, width: number): readonly Point[] {
  const length = Math.max(0, width - 2 * radius);
  const gaps = Math.max(1, Math.ceil(length / radius));
  return Array.from({ length: gaps + 1 }, (_, i) => ({ x: x + length * (i / gaps - 0.5), y }));
}

export class Placement {
  readonly #width: number;
  readonly #height: number;
  readonly #arrows: readonly Arrow[];
  readonly #occupied: Point[] = [];

  constructor(width: number, height: number, arrows: readonly Arrow[]) {
    this.#width = width;
    this.#height = height;
    this.#arrows = arrows;
  }

  /**
   * Reserves the free candidate that covers the fewest arrows, and returns it. The earlier candidate wins a tie.
   * Returns `undefined` if none is free, or if all cover more than `maxCovered` arrows.
   */
  place(candidates: readonly Point[], width: number, maxCovered = Number.POSITIVE_INFINITY): Point | undefined {
    let best: { readonly position: Point; readonly discs: readonly Point[]; readonly covered: number } | undefined;
    for (const position of candidates) {
      const discs = discsOf(position, width);
      if (!discs.every((disc) => this.#isFree(disc))) continue;
      const covered = this.#arrows.filter((arrow) =>
        discs.some(({ x, y }) => distanceToSegment(arrow.from, arrow.to, x, y) < radius),
      ).length;
      if (covered <= maxCovered && (best === undefined || covered < best.covered)) best = { position, discs, covered };
      if (covered === 0) break;
    }
    this.#occupied.push(...(best?.discs ?? []));
    return best?.position;
  }

  /** Keeps later labels away from a horizontal line. */
  reserve(fromX: number, toX: number, y: number): void {
    this.#occupied.push(...discsOf({ x: (fromX + toX) / 2, y }, toX - fromX));
  }

  #isFree({ x, y }: Point): boolean {
    const isInside = x >= radius && x <= this.#width - radius && y >= radius && y <= this.#height - radius;
    return isInside && this.#occupied.every((other) => Math.hypot(other.x - x, other.y - y) >= 2 * radius);
  }
}
