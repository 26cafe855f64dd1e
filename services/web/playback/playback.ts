/**
 * The playhead: the one instant of true time that the whole page shows.
 *
 * Live, it stays a little behind the newest picture, so that what became of each message is known before the message is drawn. It can
 * stand still, go to any instant that is kept, and play on from there, slower or faster; where it catches up it is live again.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { TrueTime } from './true-time.ts';

export type Motion = 'live' | 'playing' | 'still';

/** How far behind the newest picture live is, in microseconds: longer than it takes until a viewer is told the next. */
export const delayUs = 350_000;
/** Parts of true time that pass in one second of the viewer's. */
export const speeds = [0.001, 0.005, 0.02, 0.05, 0.1, 1, 10] as const;

export interface Playback {
  readonly motion: ReadonlySignal<Motion>;
  readonly speed: ReadonlySignal<number>;
  /** Rises whenever the playhead was moved by hand. */
  readonly moved: ReadonlySignal<number>;
  /** The instant shown when the browser's clock says `nowMs`, in microseconds of true time. */
  at(nowMs: number): number;
  /** The instant that live would show. */
  live(nowMs: number): number;
  /** Stops, or goes on as before: what was live is live again. */
  toggle(nowMs: number): void;
  /** Live is never faster than time itself, and is left where it is to be slower. */
  setSpeed(speed: number, nowMs: number): void;
  /** Stands still at an instant. */
  seek(atUs: number): void;
  /** Plays from an instant on, and where an end is named, is live again after it, or stands still there. */
  play(fromUs: number, speed: number, nowMs: number, untilUs?: number, then?: 'live' | 'still'): void;
  toLive(): void;
  /** Becomes live where it has caught up. */
  settle(nowMs: number): void;
}

export function createPlayback(time: TrueTime): Playback {
  const motion = signal<Motion>('live');
  const speed = signal(1);
  const moved = signal(0);
  let fromUs = 0;
  let sinceMs = 0;
  /** Whether it was live before it stood still. */
  let wasLive = false;
  let endUs = Number.POSITIVE_INFINITY;
  let afterwards: 'live' | 'still' = 'live';

  const live = (nowMs: number): number => time.at(nowMs) - delayUs;

  function at(nowMs: number): number {
    switch (motion.peek()) {
      case 'live':
        return live(nowMs);
      case 'still':
        return fromUs;
      case 'playing':
        return Math.min(fromUs + (nowMs - sinceMs) * 1_000 * speed.peek(), live(nowMs));
    }
  }

  function go(next: Motion, from: number, nowMs: number): void {
    fromUs = from;
    sinceMs = nowMs;
    endUs = Number.POSITIVE_INFINITY;
    motion.value = next;
    moved.value += 1;
  }

  function toLive(): void {
    speed.value = 1;
    go('live', 0, 0);
  }

  return {
    motion,
    speed,
    moved,
    at,
    live,
    toLive,
    toggle(nowMs) {
      if (motion.peek() !== 'still') {
        wasLive = motion.peek() === 'live';
        go('still', Math.round(at(nowMs)), nowMs);
      } else if (wasLive && speed.peek() === 1) toLive();
      else go('playing', fromUs, nowMs);
    },
    setSpeed(value, nowMs) {
      const from = at(nowMs);
      if (motion.peek() === 'live' && value >= 1) return;
      speed.value = value;
      go(motion.peek() === 'still' ? 'still' : 'playing', from, nowMs);
    },
    seek(atUs) {
      wasLive = false;
      go('still', Math.round(atUs), 0);
    },
    play(from, value, nowMs, untilUs = Number.POSITIVE_INFINITY, then = 'live') {
      speed.value = value;
      go('playing', from, nowMs);
      endUs = untilUs;
      afterwards = then;
    },
    settle(nowMs) {
      if (motion.peek() !== 'playing') return;
      const hasCaughtUp = speed.peek() >= 1 && at(nowMs) >= live(nowMs);
      if (at(nowMs) >= endUs && afterwards === 'still') go('still', endUs, nowMs);
      else if (hasCaughtUp || at(nowMs) >= endUs) toLive();
    },
  };
}
