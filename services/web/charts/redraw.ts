/** Skips the drawing of a chart if nothing has changed. Samples arrive ten times a second, but there can be sixty animation frames. */

import { newestTimeUpTo } from '../history/ring.ts';
import { store } from '../state/model.ts';
import type { Chart } from './chart.ts';

/** Returns a frame callback. It draws if the playhead has passed another sample, `settings` has changed, or the vertical range is still moving. */
export function redrawOnChange(chart: Chart, settings: () => string, draw: (nowUs: number) => void): (nowMs: number) => void {
  let drawnKey = '';
  return (nowMs) => {
    const nowUs = newestTimeUpTo(store.history().ring, store.playback.at(nowMs));
    const key = `${nowUs} ${settings()}`;
    if (!Number.isFinite(nowUs) || (key === drawnKey && chart.isSettled())) return;
    drawnKey = key;
    draw(nowUs);
  };
}
