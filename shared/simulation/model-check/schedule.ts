/**
 * Assigns times to the steps of a counterexample.
 *
 * A model has no time: it lets timers expire in any order. In a run each timer expires after exactly its length. Each
 * such condition limits the difference between the times of two steps. The Bellman-Ford algorithm solves a system of
 * such difference constraints.
 */
import { type Duration, milliseconds } from '../../core/time.ts';

/**
 * Step `later` happens at least `gap` after step `earlier`. A negative gap means that `earlier` happens at most `-gap`
 * after `later`.
 */
export interface Constraint {
  readonly earlier: number;
  readonly later: number;
  readonly gap: number;
}

/** The minimum time between two steps that depend on each other. */
export const tick: Duration = milliseconds(2);

/** The earliest time of each step, none before `start`; `undefined` if the constraints contradict each other. */
export function schedule(
  steps: number,
  constraints: readonly Constraint[],
  start: Duration,
): readonly Duration[] | undefined {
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
