/**
 * One loop of animation frames for everything that moves. It stops while the tab is hidden, and slows down soon after the playhead stands still.
 */
import { effect } from '@preact/signals';
import { store } from './model.ts';

type Painter = (nowMs: number) => void;

const painters = new Set<Painter>();
/** Live, nothing moves by more than five pixels in so many milliseconds. */
const liveMs = 40;
/**
 * Where a frame is dear, since the processor draws it without a graphics device, there are fewer: it may be the processor on which the cluster
 * runs whose clocks are shown. Frames take at most this part of the page's time, but there are so many a second at least.
 */
const share = 1 / 20;
const fewest = 8;
/** Text costs more than all that moves, and is renewed in one of so many frames at most. */
const framesPerText = 4;
/** To measure a frame costs a task, so one of so many is measured; it has no factor in common with the number before. */
const framesPerMeasure = 3;
let frames = 0;
/** What a frame has taken of late, with all that the browser does for it. */
let costMs = 0;
let beganMs = 0;
const after = new MessageChannel();
after.port1.onmessage = () => {
  costMs += (performance.now() - beganMs - costMs) / 8;
};
/** A frame that is asked for comes with the next picture of the display, on average half of its time later. */
const displayMs = 8;
/** After the last change, needles still glide to where they are to be. */
const glideMs = 700;
/** A playhead that stands still falls further behind, and more becomes known of what came after it. */
const stillMs = 250;
let running = false;
/** The timer that puts off the next frame; nought where none does. */
let resting = 0;
let restlessMs = 0;

const mayRun = (): boolean => painters.size > 0 && store.isSeen.peek();

function frame(nowMs: number): void {
  running = mayRun();
  if (!running) return;
  frames += 1;
  if (frames % framesPerMeasure === 0) {
    beganMs = performance.now();
    after.port2.postMessage(undefined);
  }
  store.look(nowMs, framesPerText * liveRestMs());
  for (const paint of painters) paint(nowMs);
  const { motion, speed } = store.playback;
  if (motion.peek() === 'live' && speed.peek() === 1) resting = window.setTimeout(next, liveRestMs());
  else if (motion.peek() === 'still' && nowMs > restlessMs) resting = window.setTimeout(next, stillMs);
  else next();
}

const liveRestMs = (): number => Math.min(Math.max(liveMs, costMs / share), 1_000 / fewest) - displayMs;

/** Whether frames are so dear that there are fewer than half as many as usual. */
export const isSparing = (): boolean => store.playback.motion.peek() === 'live' && store.playback.speed.peek() === 1 && costMs / share > 2 * liveMs;

function next(): void {
  clearTimeout(resting);
  resting = 0;
  requestAnimationFrame(frame);
}

/** Has everything painted again at once and for a moment, also where time stands still. */
export function wake(): void {
  restlessMs = performance.now() + glideMs;
  if ((running && resting === 0) || !mayRun()) return;
  running = true;
  next();
}

const see = (): void => {
  store.isSeen.value = !document.hidden;
  wake();
};
document.addEventListener('visibilitychange', see);
see();
// Canvases are drawn in the colours of the scheme.
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', wake);
effect(() => {
  store.playback.moved.value;
  wake();
});

/** Calls `paint` on every frame, until the function it returns is called. */
export function everyFrame(paint: Painter): () => void {
  painters.add(paint);
  wake();
  return () => {
    painters.delete(paint);
  };
}

/** Calls `run` every so many milliseconds while the page is in sight, until the function it returns is called. */
export function every(ms: number, run: () => void): () => void {
  const timer = setInterval(() => store.isSeen.peek() && run(), ms);
  return () => clearInterval(timer);
}
