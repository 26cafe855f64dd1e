/** Chooses the part of a failing run that a diagram with a linear time axis shows. */
import type { ShownRun } from './types.ts';

/** A pause of this length separates two bursts of steps. */
const pauseUs = 1_000_000;
const maxSteps = 30;

/**
 * The last burst of steps before the violation. If the diagram showed the whole run, every message would be drawn as a
 * vertical line.
 */
export function diagramSpan({ steps, at, scenario }: ShownRun): { readonly fromUs: number; readonly untilUs: number } {
  const times = steps
    .filter((step) => step.at <= at)
    .map((step) => step.at)
    .slice(-maxSteps);
  const first = times.findLast((time, index) => time - (times[index - 1] ?? Number.NEGATIVE_INFINITY) >= pauseUs) ?? 0;
  const last = times.at(-1) ?? at;
  const margin = Math.max(5_000, Math.round((last - first) / 10));
  return { fromUs: Math.max(0, first - margin), untilUs: Math.min(last + margin, Math.max(at, scenario.span)) };
}
