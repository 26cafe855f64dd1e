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

/** The lower convex hull (Andrew 1979): the only points that can be the minimum along some slope. `points` must be ordered by age. */
export function lowerHull(points: readonly Point[]): readonly Point[] {
  const vertices: Point[] = [];
  // The hull so far is the first `size` vertices.
  let size = 0;
  for (let i = 0; i < points.length; i += 1) {
    const next = points[i] as Point;
    if (size > 0 && (vertices[size - 1] as Point).age === next.age) {
      if ((vertices[size - 1] as Point).value <= next.value) continue;
      size -= 1;
    }
    while (size > 1 && !isBelowChord(vertices[size - 2] as Point, vertices[size - 1] as Point, next)) size -= 1;
    vertices[size] = next;
    size += 1;
  }
  return vertices.slice(0, size);
}

/** Whether `b` lies below the line from `a` to `c`. Ages may ascend or descend. */
const isBelowChord = (a: Point, b: Point, c: Point): boolean =>
  ((b.age - a.age) * (c.value - a.value) - (b.value - a.value) * (c.age - a.age)) * Math.sign(c.age - a.age) > 0;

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
