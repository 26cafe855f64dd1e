/**
 * Assigns times to the steps of a counterexample.
 *
 * A model has no time: it lets timers expire in any order. In a run each timer expires after exactly its length. These conditions are
 * difference constraints, which the Bellman-Ford algorithm solves.
 */
import { type Duration, milliseconds } from '../time.ts';

/** Step `later` happens at least `gap` after step `earlier`. A negative gap is an upper bound in the other direction. */
export interface Constraint {
  readonly earlier: number;
  readonly later: number;
  readonly gap: number;
}

/** The minimum time between two steps that depend on each other. */
export const tick: Duration = milliseconds(2);

/** The earliest time of each step, none before `start`; `undefined` if the constraints contradict each other. */
export function schedule(steps: number, constraints: readonly Constraint[], start: Duration): readonly Duration[] | undefined {
  const times = Array.from({ length: steps }, () => start);
  for (let pass = 0; pass <= steps; pass++) {
    let isSettled = true;
    for (const { earlier, later, gap } of constraints) {
      const earliest = ((times[earlier] ?? start) + gap) as Duration;
      if ((times[later] ?? start) >= earliest) continue;
      times[later] = earliest;
      isSettled = false;
    }
    if (isSettled) return times;
  }
  return undefined;
}
