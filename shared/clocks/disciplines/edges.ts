/** Geometry for line fitting: the lower edge of a set of points along a slope, and the maximum of a concave function. */

export interface Point {
  /** In seconds. */
  readonly age: number;
  readonly value: number;
}

/** The minimum of `value + slope * age`. */
export function lowerEdge(points: readonly Point[], slope: number): number {
  let min = Number.POSITIVE_INFINITY;
  for (const { age, value } of points) min = Math.min(min, value + slope * age);
  return min;
}

/** The lower convex hull (Andrew 1979): the only points that can be the minimum along some slope. `points` must be ordered by age. */
export function lowerHull(points: readonly Point[]): readonly Point[] {
  const vertices: Point[] = [];
  for (const next of points) {
    const last = vertices.at(-1);
    if (last?.age === next.age && last.value <= next.value) continue;
    if (last?.age === next.age) vertices.pop();
    while (vertices.length > 1 && !isBelowChord(vertices.at(-2) as Point, vertices.at(-1) as Point, next)) vertices.pop();
    vertices.push(next);
  }
  return vertices;
}

/** Whether `b` lies below the line from `a` to `c`. Ages may ascend or descend. */
const isBelowChord = (a: Point, b: Point, c: Point): boolean =>
  ((b.age - a.age) * (c.value - a.value) - (b.value - a.value) * (c.age - a.age)) * Math.sign(c.age - a.age) > 0;

const goldenRatio = (Math.sqrt(5) - 1) / 2;
/** Enough steps for a precision of 0.01 ppm in a range of ±1000 ppm. */
const steps = 26;

/** Finds the `x` in [-limit, limit] that maximises `f`, by golden-section search. */
export function findMaximum(f: (x: number) => number, limit: number): number {
  let [low, high] = [-limit, limit];
  let [left, right] = [high - goldenRatio * (high - low), low + goldenRatio * (high - low)];
  let [atLeft, atRight] = [f(left), f(right)];
  for (let i = 0; i < steps; i++) {
    if (atLeft < atRight) {
      [low, left, atLeft] = [left, right, atRight];
      right = low + goldenRatio * (high - low);
      atRight = f(right);
    } else {
      [high, right, atRight] = [right, left, atLeft];
      left = high - goldenRatio * (high - low);
      atLeft = f(left);
    }
  }
  return (low + high) / 2;
}
