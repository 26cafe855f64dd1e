/** The time axis of the space-time diagram: ticks at round times, far enough apart for their labels. */

import { niceStep } from '../../../../shared/diagrams/scale.ts';
import { formatTimeOfDay } from '../../../../shared/monitor/sentences/format.ts';
import { type Viewport, xOf } from '../../data/playback/viewport.ts';

export interface AxisTick {
  readonly x: number;
  readonly text: string;
}

/** The minimum distance between two labels, in pixels. */
const minLabelGapPx = 90;

/** `wallUs` is the wall clock minus true time. `utcOffset` is the viewer's offset from UTC, in minutes. */
export function axisTicksOf(view: Viewport, wallUs: number, utcOffset: number): readonly AxisTick[] {
  const step = niceStep(minLabelGapPx * view.usPerPx);
  // There are no ticks before true time zero.
  const first = Math.ceil((Math.max(0, view.fromUs) + wallUs) / step) * step;
  const ticks: AxisTick[] = [];
  for (let at = first; at < view.fromUs + wallUs + view.width * view.usPerPx; at += step) {
    ticks.push({ x: xOf(view, at - wallUs), text: formatTick(at, step, utcOffset) });
  }
  return ticks;
}

/** Formats a whole second as the time of day, and any other tick as its fraction of a second. */
function formatTick(atUs: number, step: number, utcOffset: number): string {
  const whole = formatTimeOfDay(Math.round(atUs), utcOffset);
  if (step >= 1_000_000 || Math.round(atUs) % 1_000_000 === 0) return whole.slice(0, 8);
  const digits = Math.min(6, Math.ceil(-Math.log10(step / 1_000_000) - 1e-9));
  return `.${String(Math.round(atUs) % 1_000_000)
    .padStart(6, '0')
    .slice(0, digits)}`;
}
