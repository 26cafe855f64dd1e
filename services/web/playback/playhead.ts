/**
 * The playhead of a run that the page computes itself. Time goes on as fast as the viewer likes, and waits for nobody: what has not been seen
 * yet is ahead of it, and what has been seen can be looked at again. The farthest instant that was seen stands where live is otherwise.
 */
import { signal } from '@preact/signals';
import type { Motion, Playback } from './playback.ts';

/** How far the run is computed, and whether that is all of it. */
export interface Reach {
  uptoUs: number;
  isOver: boolean;
  /** How far it was seen. */
  seenUs: number;
}

export function playheadOf(reach: Reach): Playback {
  const motion = signal<Motion>('live');
  const speed = signal(1);
  const moved = signal(0);
  let fromUs = 0;
  let sinceMs = performance.now();
  let endUs = Number.POSITIVE_INFINITY;

  function at(nowMs: number): number {
    const atUs = motion.peek() === 'still' ? fromUs : Math.min(fromUs + (nowMs - sinceMs) * 1_000 * speed.peek(), Math.max(fromUs, reach.uptoUs));
    if (motion.peek() !== 'playing') reach.seenUs = Math.max(reach.seenUs, Math.min(atUs, reach.uptoUs));
    return atUs;
  }

  function go(next: Motion, from: number, nowMs: number): void {
    fromUs = Math.round(from);
    sinceMs = nowMs;
    endUs = Number.POSITIVE_INFINITY;
    motion.value = next;
    moved.value += 1;
  }
  const goOn = (from: number, nowMs: number): void => go(from >= reach.seenUs ? 'live' : 'playing', from, nowMs);

  return {
    motion,
    speed,
    moved,
    at,
    live(nowMs) {
      at(nowMs);
      return reach.seenUs;
    },
    toLive: () => go('live', reach.seenUs, performance.now()),
    toggle(nowMs) {
      // Where all is over, it begins again.
      if (motion.peek() === 'still') goOn(reach.isOver && fromUs >= reach.uptoUs ? 0 : fromUs, nowMs);
      else go('still', at(nowMs), nowMs);
    },
    setSpeed(value, nowMs) {
      const from = at(nowMs);
      speed.value = value;
      if (motion.peek() === 'still') go('still', from, nowMs);
      else goOn(from, nowMs);
    },
    seek(atUs) {
      go('still', atUs, 0);
    },
    play(from, value, nowMs, untilUs = Number.POSITIVE_INFINITY) {
      speed.value = value;
      go('playing', from, nowMs);
      endUs = untilUs;
    },
    settle(nowMs) {
      if (motion.peek() === 'still') return;
      const atUs = at(nowMs);
      if (atUs >= endUs) {
        speed.value = 1;
        go('playing', atUs, nowMs);
      }
      // It waits for what is not computed yet, and stands still where all is over.
      if (atUs >= reach.uptoUs) {
        if (reach.isOver) go('still', reach.uptoUs, nowMs);
        else {
          fromUs = atUs;
          sinceMs = nowMs;
        }
      } else if (motion.peek() === 'playing' && atUs >= reach.seenUs) go('live', atUs, nowMs);
    },
  };
}
