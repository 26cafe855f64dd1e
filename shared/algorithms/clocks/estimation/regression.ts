/** Weighted linear regression and a runs test, as in chrony's regress.c. */
import { square } from '../../../core/maths.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
  readonly weight: number;
}

export interface RegressionResult {
  readonly slope: number;
  /** Evaluates the line at `x`. */
  readonly at: (x: number) => number;
  /** The height of each point above the line. */
  readonly residuals: readonly number[];
  readonly meanX: number;
  /** The weighted sum of squares of x around its mean. */
  readonly spread: number;
}

/** Weighted least squares. Returns `undefined` if all points have the same x. */
export function regress(points: readonly Point[]): RegressionResult | undefined {
  const total = sumOf(points, ({ weight }) => weight);
  const meanX = sumOf(points, ({ x, weight }) => weight * x) / total;
  const meanY = sumOf(points, ({ y, weight }) => weight * y) / total;
  const spread = sumOf(points, ({ x, weight }) => weight * square(x - meanX));
  if (spread === 0) return undefined;
  const slope = sumOf(points, ({ x, y, weight }) => weight * (x - meanX) * (y - meanY)) / spread;
  const at = (x: number): number => meanY + slope * (x - meanX);
  return { slope, at, residuals: points.map(({ x, y }) => y - at(x)), meanX, spread };
}

/**
 * The runs test (5 %, one-sided). Returns false if the residuals keep their sign for too long, which indicates a change
 * of slope.
 */
export function isStraight(residuals: readonly number[]): boolean {
  const signs = residuals.map((r) => r >= 0);
  const positive = signs.filter((s) => s).length;
  const negative = signs.length - positive;
  if (positive === 0 || negative === 0) return true;
  const runs = 1 + signs.filter((s, i) => i > 0 && s !== signs[i - 1]).length;
  const mean = (2 * positive * negative) / signs.length + 1;
  const variance = ((mean - 1) * (mean - 2)) / (signs.length - 1);
  return runs >= mean - 1.645 * Math.sqrt(variance);
}

export const sumOf = <T>(items: readonly T[], valueFor: (item: T) => number): number =>
  items.reduce((sum, item) => sum + valueFor(item), 0);
