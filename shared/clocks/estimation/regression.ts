/** A straight line through weighted points, and whether they lie along one: what chrony does with its samples (its regress.c). */
import { square } from '../../maths.ts';

export interface Point {
  readonly x: number;
  readonly y: number;
  readonly weight: number;
}

export interface Fitted {
  readonly slope: number;
  /** The line at `x`. */
  readonly at: (x: number) => number;
  /** How far each point lies above it. */
  readonly residuals: readonly number[];
  readonly meanX: number;
  /** The weighted sum of squares of x around its mean. */
  readonly spread: number;
}

/** Weighted least squares; `undefined` where all points have one x. */
export function regress(points: readonly Point[]): Fitted | undefined {
  const total = sumOf(points, ({ weight }) => weight);
  const meanX = sumOf(points, ({ x, weight }) => weight * x) / total;
  const meanY = sumOf(points, ({ y, weight }) => weight * y) / total;
  const spread = sumOf(points, ({ x, weight }) => weight * square(x - meanX));
  if (spread === 0) return undefined;
  const slope = sumOf(points, ({ x, y, weight }) => weight * (x - meanX) * (y - meanY)) / spread;
  const at = (x: number): number => meanY + slope * (x - meanX);
  return { slope, at, residuals: points.map(({ x, y }) => y - at(x)), meanX, spread };
}

/** The runs test (5 %, one-sided): residuals that keep their sign for too long belong to a line that has bent. */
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

export const sumOf = <T>(all: readonly T[], of: (one: T) => number): number => all.reduce((sum, one) => sum + of(one), 0);
