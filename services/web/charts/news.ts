/**
 * Keeps charts from being drawn when nothing changed: samples come ten times a second, frames sixty times.
 */

import { newestUpTo } from '../history/ring.ts';
import { store } from '../state/model.ts';
import type { Chart } from './chart.ts';

/** Draws where the playhead has passed another sample, or there is another view of them (`settings`), or a range on its way. */
export function onNews(chart: Chart, settings: () => string, draw: (nowUs: number) => void): (nowMs: number) => void {
  let drawn = '';
  return (nowMs) => {
    const nowUs = newestUpTo(store.history().ring, store.playback.at(nowMs));
    const news = `${nowUs} ${settings()}`;
    if (!Number.isFinite(nowUs) || (news === drawn && chart.settled())) return;
    drawn = news;
    draw(nowUs);
  };
}
