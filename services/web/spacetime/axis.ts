/** The strip's axis: round instants of true time, as far apart as their names need. */

import { niceStep } from '../charts/scale.ts';
import { type View, xOf } from '../playback/viewport.ts';
import { timeOfDay } from '../text/format.ts';

export interface Mark {
  readonly x: number;
  readonly text: string;
}

/** Names need this much room. */
const apart = 90;

/** `wallUs` is the wall clock minus true time, and `east` how many minutes the viewer's time is ahead of UTC. */
export function marksOf(view: View, wallUs: number, east: number): readonly Mark[] {
  const step = niceStep(apart * view.usPerPx);
  // Before true time began there was no time of day either.
  const first = Math.ceil((Math.max(0, view.fromUs) + wallUs) / step) * step;
  const marks: Mark[] = [];
  for (let at = first; at < view.fromUs + wallUs + view.width * view.usPerPx; at += step) {
    marks.push({ x: xOf(view, at - wallUs), text: name(at, step, east) });
  }
  return marks;
}

/** Whole seconds by the time of day, and parts of them by what they add. */
function name(atUs: number, step: number, east: number): string {
  const whole = timeOfDay(Math.round(atUs), east);
  if (step >= 1_000_000 || Math.round(atUs) % 1_000_000 === 0) return whole.slice(0, 8);
  const digits = Math.min(6, Math.ceil(-Math.log10(step / 1_000_000) - 1e-9));
  return `.${String(Math.round(atUs) % 1_000_000)
    .padStart(6, '0')
    .slice(0, digits)}`;
}
