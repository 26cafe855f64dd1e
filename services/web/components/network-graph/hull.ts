/**
 * The convex hull of a set of points, by the monotone chain algorithm (A. Andrew 1979, Information Processing Letters
 * 9(5):216-219).
 */
import type { Point } from './layout.ts';

const crossProduct = (a: Point, b: Point, c: Point): number => (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);

export function hullOf(points: readonly Point[]): readonly Point[] {
  if (points.length < 3) return points;
  const sorted = points.toSorted((a, b) => a.x - b.x || a.y - b.y);
  const halfHull = (side: readonly Point[]): readonly Point[] => {
    const chain: Point[] = [];
    for (const point of side) {
      while (chain.length > 1 && crossProduct(chain.at(-2) as Point, chain.at(-1) as Point, point) <= 0) chain.pop();
      chain.push(point);
    }
    return chain.slice(0, -1);
  };
  return [...halfHull(sorted), ...halfHull(sorted.toReversed())];
}

/**
 * Returns the hull as an SVG path. With a thick, round stroke it surrounds the points, even if there are only one or
 * two.
 */
export const hullPath = (points: readonly Point[]): string =>
  points.length === 0
    ? ''
    : `M${hullOf(points)
        .map(({ x, y }) => `${x.toFixed(1)} ${y.toFixed(1)}`)
        .join('L')}Z`;
