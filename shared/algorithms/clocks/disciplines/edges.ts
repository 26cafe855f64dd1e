/**
 * Geometry for line fitting: the lower edge of a set of points along a slope, and the maximum of a concave function.
 */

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
 * The lower convex hull (Andrew 1979): the only points that can be the minimum along some slope. The points are given
 * as two lists, because most of them never need an object. They must be ordered by age, ascending or descending. Those
 * before the index `first` are left out.
 */
export function lowerHull(ages: readonly number[], values: readonly number[], first = 0): readonly Point[] {
  const vertices: number[] = [];
  for (const next of findCandidates(values, first)) {
    const last = vertices.at(-1);
    if (last !== undefined && ages[last] === ages[next]) {
      if ((values[last] as number) <= (values[next] as number)) continue;
      vertices.pop();
    }
    while (
      vertices.length > 1 &&
      !isBelowChord(ages, values, vertices.at(-2) as number, vertices.at(-1) as number, next)
    )
      vertices.pop();
    vertices.push(next);
  }
  return vertices.map((i) => ({ age: ages[i] as number, value: values[i] as number }));
}

/**
 * The indices of the few points that may be on the hull. A point cannot be on it if there is a lower point on each
 * side.
 */
function findCandidates(values: readonly number[], first: number): readonly number[] {
  const indices: number[] = [];
  let min = Number.POSITIVE_INFINITY;
  for (let i = first; i < values.length; i += 1) {
    if ((values[i] as number) > min) continue;
    min = values[i] as number;
    indices.push(i);
  }
  // The last index so far is that of the lowest point. Search the rest from the other end.
  const lowest = indices.at(-1) ?? values.length;
  const rest: number[] = [];
  min = Number.POSITIVE_INFINITY;
  for (let i = values.length - 1; i > lowest; i -= 1) {
    if ((values[i] as number) > min) continue;
    min = values[i] as number;
    rest.push(i);
  }
  while (rest.length > 0) indices.push(rest.pop() as number);
  return indices;
}

/** Whether the point with index `b` lies below the line from point `a` to point `c`. Ages may ascend or descend. */
function isBelowChord(ages: readonly number[], values: readonly number[], a: number, b: number, c: number): boolean {
  const age = ages[a] as number;
  const value = values[a] as number;
  const run = (ages[c] as number) - age;
  return (
    (((ages[b] as number) - age) * ((values[c] as number) - value) - ((values[b] as number) - value) * run) *
      Math.sign(run) >
    0
  );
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
