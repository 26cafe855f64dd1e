/** What keys and buttons do to the playhead. */

import { replayOf } from '../playback/replay.ts';
import { xOf, zoomed } from '../playback/viewport.ts';
import { store, strip } from '../state/model.ts';
import { wake } from '../state/motion.ts';

const { playback } = store;
const now = (): number => performance.now();

/** To the event before or after the instant that is shown. */
export function step(to: 'before' | 'after'): void {
  const [before, after] = store.events.around(playback.at(now()), store.messages);
  const instant = to === 'before' ? before : after;
  if (instant !== undefined && instant <= playback.live(now())) playback.seek(instant);
}

/** By a part of what the strip shows. */
export function move(part: number): void {
  const { width, usPerPx } = strip.view;
  playback.seek(Math.min(playback.live(now()), playback.at(now()) + part * width * usPerPx));
}

/** The strip shows `factor` times as much. */
export function zoom(factor: number): void {
  strip.view = zoomed(strip.view, factor, xOf(strip.view, playback.at(now())));
  wake();
}

/** Shows again, slowly, how something came about, and is live after it. */
export function replay(atUs: number): void {
  const { fromUs, untilUs, speed } = replayOf(atUs, store.events.between(atUs - 3e6, atUs));
  playback.play(fromUs, speed, now(), untilUs);
}
