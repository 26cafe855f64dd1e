/** The playhead actions that keys and buttons share. */

import { replayOf } from '../playback/replay.ts';
import { xOf, zoomViewport } from '../playback/viewport.ts';
import { requestRepaint } from '../state/animation.ts';
import { diagram, store } from '../state/model.ts';

const { playback } = store;
const now = (): number => performance.now();

/** Moves the playhead to the previous or next event. */
export function stepToEvent(to: 'before' | 'after'): void {
  const [before, after] = store.events.around(playback.at(now()), store.messages);
  const instant = to === 'before' ? before : after;
  if (instant !== undefined && instant <= playback.live(now())) playback.seek(instant);
}

/** Moves the playhead by a fraction of the space-time diagram's width. */
export function movePlayhead(fraction: number): void {
  const { width, usPerPx } = diagram.view;
  playback.seek(Math.min(playback.live(now()), playback.at(now()) + fraction * width * usPerPx));
}

/** Multiplies the time span of the space-time diagram by `factor`. */
export function zoomDiagram(factor: number): void {
  diagram.view = zoomViewport(diagram.view, factor, xOf(diagram.view, playback.at(now())));
  requestRepaint();
}

/** Replays the events leading up to `atUs` in slow motion, then returns to live. */
export function replaySlowly(atUs: number): void {
  const { fromUs, untilUs, speed } = replayOf(atUs, store.events.between(atUs - 3e6, atUs));
  playback.play(fromUs, speed, now(), untilUs);
}
