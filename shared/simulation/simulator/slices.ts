/**
 * Long computations that hand control back to their caller at short intervals, so that the caller can show progress or
 * stop them.
 */
import type { Verdict } from '../../checkers/verdict.ts';
import { type Duration, elapsed, later, type TrueTime } from '../../core/time.ts';
import type { Simulator } from './simulator.ts';
import { EndlessRunError } from './work-limit.ts';

/**
 * Yields its progress after each slice, by default as a fraction. If the caller answers `true`, it returns as soon as
 * it can, with what it has.
 */
export type Sliced<Result, Progress = number> = Generator<Progress, Result, boolean>;

export function runToEnd<Result>(work: Sliced<Result, unknown>): Result {
  for (;;) {
    const step = work.next(false);
    if (step.done === true) return step.value;
  }
}

/**
 * Passes each progress value of `work` through `onSlice`, which yields in its place and returns the answer for `work`.
 */
export function* mapSlices<Result>(
  work: Sliced<Result>,
  onSlice: (fraction: number) => Sliced<boolean>,
): Sliced<Result> {
  let step = work.next(false);
  while (step.done !== true) step = work.next(yield* onSlice(step.value));
  return step.value;
}

/** Runs `work`. If that throws an `EndlessRunError`, adds the verdicts so far to the error. */
export function* withVerdictsSoFar<Result>(
  work: Sliced<Result>,
  verdictsAt: (at: TrueTime) => readonly Verdict[],
): Sliced<Result> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof EndlessRunError) error.verdicts = verdictsAt(error.at);
    throw error;
  }
}

const tasksPerSlice = 2_048;

interface SliceOptions {
  /** As for `Simulator.run`. */
  readonly isOver?: () => boolean;
  /** Default: the fraction of the span that has passed. */
  readonly progress?: () => number;
}

/** Does the same as `sim.run`. Returns `false` if the caller stopped it. */
export function* runInSlices(sim: Simulator, span: Duration, { isOver, progress }: SliceOptions = {}): Sliced<boolean> {
  const start = sim.now();
  const end = later(start, span);
  for (;;) {
    let tasks = 0;
    sim.run(elapsed(sim.now(), end), () => isOver?.() === true || ++tasks === tasksPerSlice);
    if (tasks < tasksPerSlice) return true;
    if (yield progress?.() ?? elapsed(start, sim.now()) / Math.max(1, span)) return false;
  }
}
