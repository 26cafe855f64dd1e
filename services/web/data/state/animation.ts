/**
 * The one animation loop for everything that moves. It stops while the tab is hidden, and slows down soon after
 * playback is paused.
 */
import { effect } from '@preact/signals';
import { store } from './model.ts';

type Painter = (nowMs: number) => void;

const painters = new Set<Painter>();
/** Those that draw a movement. The others only look whether something has changed, which needs fewer frames. */
const movers = new Set<Painter>();
/** The frame interval in live mode. Nothing moves by more than five pixels in this time. */
const liveMs = 40;
/**
 * The maximum fraction of time spent on frames; `minFps` is the lower limit of the frame rate. Without a GPU, frames
 * are expensive, and the same CPU may be running the cluster whose clocks are shown.
 */
const maxTimeShare = 1 / 20;
const minFps = 8;
/** Updating text takes more time than the animations do, so text is updated at most once in this many frames. */
const framesPerText = 4;
/**
 * Measuring a frame needs an extra browser task, so only one in this many is measured. The number has no common divisor
 * with `framesPerText`, so frames with and without text are measured.
 */
const framesPerMeasure = 3;
let frames = 0;
/** The moving average of a frame's cost, including the browser's own work. */
let costMs = 0;
let frameStartMs = 0;
const afterPaint = new MessageChannel();
afterPaint.port1.onmessage = () => {
  costMs += (performance.now() - frameStartMs - costMs) / 8;
};
/** A requested frame comes with the next display refresh. This is the average wait: half a refresh interval. */
const displayMs = 8;
/** The range of a chart keeps moving for this long after the last change. */
const glideMs = 700;
/**
 * The frame interval while paused. Frames are still needed, because the time behind live mode grows and later events
 * keep arriving.
 */
const pausedMs = 250;
let running = false;
/** The timer that delays the next frame, or 0 if there is none. */
let delayTimer = 0;
let fullRateUntilMs = 0;

const mayRun = (): boolean => painters.size > 0 && store.isVisible.peek();

function runFrame(nowMs: number): void {
  running = mayRun();
  if (!running) return;
  frames += 1;
  if (frames % framesPerMeasure === 0) {
    frameStartMs = performance.now();
    afterPaint.port2.postMessage(undefined);
  }
  store.updateDisplay(nowMs, framesPerText * liveDelayMs());
  for (const paint of painters) paint(nowMs);
  const { motion, speed } = store.playback;
  if (motion.peek() === 'live' && speed.peek() === 1) delayTimer = window.setTimeout(requestFrame, liveDelayMs());
  else if (motion.peek() === 'still' && nowMs > fullRateUntilMs) delayTimer = window.setTimeout(requestFrame, pausedMs);
  else requestFrame();
}

function liveDelayMs(): number {
  const slowestMs = 1_000 / minFps;
  const intervalMs = movers.size === 0 ? slowestMs : Math.min(Math.max(liveMs, costMs / maxTimeShare), slowestMs);
  return intervalMs - displayMs;
}

/** Whether frames are so expensive that the frame rate is below half of normal. */
export const isThrottled = (): boolean =>
  store.playback.motion.peek() === 'live' && store.playback.speed.peek() === 1 && costMs / maxTimeShare > 2 * liveMs;

function requestFrame(): void {
  clearTimeout(delayTimer);
  delayTimer = 0;
  requestAnimationFrame(runFrame);
}

/** Repaints at once and at full rate for a moment, even while playback is paused. */
export function requestRepaint(): void {
  fullRateUntilMs = performance.now() + glideMs;
  if ((running && delayTimer === 0) || !mayRun()) return;
  running = true;
  requestFrame();
}

const updateVisibility = (): void => {
  store.isVisible.value = !document.hidden;
  requestRepaint();
};
document.addEventListener('visibilitychange', updateVisibility);
updateVisibility();
// Canvases must be repainted in the colours of the new scheme.
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', requestRepaint);
effect(() => {
  store.playback.moved.value;
  requestRepaint();
});

/** Calls `paint` on every frame. Returns a function that stops it. */
export function everyFrame(paint: Painter, { moves = true } = {}): () => void {
  painters.add(paint);
  if (moves) movers.add(paint);
  requestRepaint();
  return () => {
    painters.delete(paint);
    movers.delete(paint);
  };
}

/** Calls `run` every `ms` milliseconds while the tab is visible. Returns a function that stops it. */
export function everyInterval(ms: number, run: () => void): () => void {
  const timer = setInterval(() => store.isVisible.peek() && run(), ms);
  return () => clearInterval(timer);
}
