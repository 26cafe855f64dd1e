/**
 * The playhead: the one instant of true time that the whole web UI shows.
 *
 * In live mode the playhead is a little behind the newest snapshot, so that the outcome of each message is known before
 * the message is drawn. The playhead can pause, jump to any retained instant, and play from there at another speed.
 * When it catches up, it is in live mode again.
 */
import { type ReadonlySignal, signal } from '@preact/signals';
import type { TrueTimeEstimator } from './true-time.ts';

export type PlaybackMode = 'live' | 'playing' | 'still';

/**
 * The lag of live mode behind the newest snapshot, in microseconds. It is longer than the interval between a viewer's
 * updates.
 */
export const liveDelayUs = 350_000;
/** Seconds of true time per second of playback. */
export const speeds = [0.01, 0.1, 1] as const;

export interface Playback {
  readonly motion: ReadonlySignal<PlaybackMode>;
  readonly speed: ReadonlySignal<number>;
  /** Increases whenever the playhead jumps or changes its mode. */
  readonly moved: ReadonlySignal<number>;
  /** Returns the instant shown at browser time `nowMs`, in microseconds of true time. */
  at(nowMs: number): number;
  /** Returns the instant that is shown in live mode. */
  live(nowMs: number): number;
  /** Pauses or resumes. If playback was live before the pause, it is live again. */
  toggle(nowMs: number): void;
  /** Live mode cannot be faster than real time. A slower speed leaves live mode. */
  setSpeed(speed: number, nowMs: number): void;
  /** Pauses at an instant. */
  seek(atUs: number): void;
  play(fromUs: number, speed: number, nowMs: number): void;
  toLive(): void;
  /** Ends playback if the playhead has caught up with live mode. */
  settle(nowMs: number): void;
}

/** Live mode shows no instant before `earliestUs`, so a page that has just connected waits there for a moment. */
export function createPlayback(time: TrueTimeEstimator, earliestUs = (): number => 0): Playback {
  const motion = signal<PlaybackMode>('live');
  const speed = signal(1);
  const moved = signal(0);
  let fromUs = 0;
  let sinceMs = 0;
  /** Whether playback was live before the pause. */
  let wasLive = false;

  const live = (nowMs: number): number => Math.max(earliestUs(), time.at(nowMs) - liveDelayUs);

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

  function setMode(next: PlaybackMode, from: number, nowMs: number): void {
    fromUs = from;
    sinceMs = nowMs;
    motion.value = next;
    moved.value += 1;
  }

  function toLive(): void {
    speed.value = 1;
    setMode('live', 0, 0);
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
        setMode('still', Math.round(at(nowMs)), nowMs);
      } else if (wasLive && speed.peek() === 1) toLive();
      else setMode('playing', fromUs, nowMs);
    },
    setSpeed(value, nowMs) {
      const from = at(nowMs);
      if (motion.peek() === 'live' && value >= 1) return;
      speed.value = value;
      setMode(motion.peek() === 'still' ? 'still' : 'playing', from, nowMs);
    },
    seek(atUs) {
      wasLive = false;
      setMode('still', Math.round(atUs), 0);
    },
    play(from, value, nowMs) {
      speed.value = value;
      setMode('playing', from, nowMs);
    },
    settle(nowMs) {
      if (motion.peek() === 'playing' && speed.peek() >= 1 && at(nowMs) >= live(nowMs)) toLive();
    },
  };
}
