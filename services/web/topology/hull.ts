/** The smallest polygon around some points that has no dent (A. Andrew 1979, Information Processing Letters 9(5):216-219). */
import type { Point } from './layout.ts';

const turn = (a: Point, b: Point, c: Point): number => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

export function hullOf(points: readonly Point[]): readonly Point[] {
  if (points.length < 3) return points;
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  const half = (side: readonly Point[]): readonly Point[] => {
    const found: Point[] = [];
    for (const point of side) {
      while (found.length > 1 && turn(found.at(-2) as Point, found.at(-1) as Point, point) <= 0) found.pop();
      found.push(point);
    }
    return found.slice(0, -1);
  };
  return [...half(sorted), ...half(sorted.toReversed())];
}

/** As an outline; drawn with a thick and round stroke it surrounds its points, also where these are two or one. */
export const outline = (points: readonly Point[]): string =>
  points.length === 0
    ? ''
    : `M${hullOf(points)
        .map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`)
        .join('L')}Z`;
