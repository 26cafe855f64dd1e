/**
 * A ring buffer with the recent samples of all curves, which share the same sample times.
 *
 * It uses typed arrays of a fixed length, so a tab that stays open for a whole lecture neither grows nor creates garbage. An unknown value is stored
 * as NaN and returned as `null`, which a chart draws as a gap.
 */
export interface Ring {
  readonly size: number;
  readonly columns: readonly Float64Array[];
  readonly times: Float64Array;
  /** The number of samples added so far, including those that were overwritten. */
  taken: number;
}

export const ring = (size: number, columns: number): Ring => ({
  size,
  columns: Array.from({ length: columns }, () => new Float64Array(size)),
  times: new Float64Array(size),
  taken: 0,
});

/** Adds one sample. Returns `false` and adds nothing if the sample is not later than the newest one. */
export function push(r: Ring, at: number, values: readonly (number | null)[]): boolean {
  if (at <= newest(r)) return false;
  const slot = r.taken % r.size;
  r.times[slot] = at;
  r.columns.forEach((column, i) => {
    column[slot] = values[i] ?? Number.NaN;
  });
  r.taken += 1;
  return true;
}

/** Returns a new ring with a backlog merged in: the ring's samples before the backlog, the backlog, and the ring's samples after it. */
export function joined(r: Ring, times: readonly number[], columns: readonly (readonly (number | null)[])[]): Ring {
  const own = window(r, Number.NEGATIVE_INFINITY, [...r.columns.keys()]);
  const next = ring(r.size, r.columns.length);
  const add = (instants: readonly number[], curves: readonly (readonly (number | null)[])[]): void => {
    for (const [i, at] of instants.entries()) {
      const values = curves.map((curve) => curve[i] ?? null);
      push(next, at, values);
    }
  };
  const earlier = own.times.filter((at) => at < (times[0] ?? Number.POSITIVE_INFINITY));
  add(earlier, own.curves);
  add(times, columns);
  // `pushSample` rejects the samples that are already covered.
  add(own.times, own.curves);
  return next;
}

/** Returns the time of the newest sample, or negative infinity if there is none. */
export const newest = (r: Ring): number => (r.taken === 0 ? Number.NEGATIVE_INFINITY : (r.times[(r.taken - 1) % r.size] as number));

/** Returns the time of the newest sample at or before `atUs`, or of the oldest sample if all are later. */
export function newestUpTo(r: Ring, atUs: number): number {
  const oldest = Math.max(0, r.taken - r.size);
  let i = r.taken - 1;
  while (i > oldest && (r.times[i % r.size] as number) > atUs) i -= 1;
  return i < 0 ? Number.NEGATIVE_INFINITY : (r.times[i % r.size] as number);
}

/** Returns the times and the requested columns of the samples from `since` on, oldest first. */
export function window(r: Ring, since: number, columns: readonly number[]): { times: number[]; curves: (number | null)[][] } {
  const times: number[] = [];
  const curves = columns.map((): (number | null)[] => []);
  for (let i = Math.max(0, r.taken - r.size); i < r.taken; i += 1) {
    const slot = i % r.size;
    const at = r.times[slot] as number;
    if (at < since) continue;
    times.push(at);
    columns.forEach((column, k) => {
      const value = r.columns[column]?.[slot] as number;
      curves[k]?.push(Number.isNaN(value) ? null : value);
    });
  }
  return { times, curves };
}
