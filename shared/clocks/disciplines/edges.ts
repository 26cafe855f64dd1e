/** Geometry for line fitting: the lower edge of a set of points along a slope, and the maximum of a concave function. */

export interface Point {
  /** In seconds. */
  readonly age: number;
  readonly value: number;
}

/** The minimum of `value + slope * age`. */
export function lowerEdge(points: readonly Point[], slope: number): number {
  let min = Number.POSITIVE_INFINITY;
  for (let i = 0; i < points.length; i += 1) {
    const { age, value } = points[i] as Point;
    min = Math.min(min, value + slope * age);
  }
  return min;
}

/**
 * The lower convex hull (Andrew 1979): the only points that can be the minimum along some slope. The points are given as two lists, because most of
 * them never need an object. They must be ordered by age, ascending or descending. Those before the index `first` are left out.
 */
export function lowerHull(ages: readonly number[], values: readonly number[], first = 0): readonly Point[] {
  const age = (i: number): number => ages[i] as number;
  const value = (i: number): number => values[i] as number;
  /** Whether point `b` lies below the line from `a` to `c`. */
  const isBelowChord = (a: number, b: number, c: number): boolean =>
    ((age(b) - age(a)) * (value(c) - value(a)) - (value(b) - value(a)) * (age(c) - age(a))) * Math.sign(age(c) - age(a)) > 0;

  // The hull so far consists of the points whose indices are the first `size` of `vertices`.
  const vertices: number[] = [];
  let size = 0;
  for (let next = first; next < ages.length; next += 1) {
    if (size > 0 && age(vertices[size - 1] as number) === age(next)) {
      if (value(vertices[size - 1] as number) <= value(next)) continue;
      size -= 1;
    }
    while (size > 1 && !isBelowChord(vertices[size - 2] as number, vertices[size - 1] as number, next)) size -= 1;
    vertices[size] = next;
    size += 1;
  }
  return vertices.slice(0, size).map((i) => ({ age: age(i), value: value(i) }));
}

const goldenRatio = (Math.sqrt(5) - 1) / 2;
/** Enough steps for a precision of 0.01 ppm in a range of ±1000 ppm. */
const steps = 26;

/** Finds the `x` in [-limit, limit] that maximises `f`, by golden-section search. */
export function findMaximum(f: (x: number) => number, limit: number): number {
  let low = -limit;
  let high = limit;
  let left = high - goldenRatio * (high - low);
  let right = low + goldenRatio * (high - low);
  let atLeft = f(left);
  let atRight = f(right);
  for (let i = 0; i < steps; i++) {
    if (atLeft < atRight) {
      low = left;
      left = right;
      atLeft = atRight;
      right = low + goldenRatio * (high - low);
      atRight = f(right);
    } else {
      high = right;
      right = left;
      atRight = atLeft;
      left = high - goldenRatio * (high - low);
      atLeft = f(left);
    }
  }
  return (low + high) / 2;
}
