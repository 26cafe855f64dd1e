/** Keeps a picture still for long enough to read it, although its subject changes many times a second. */
import { useRef } from 'preact/hooks';
import { store } from '../../data/state/model.ts';

/** In microseconds at normal speed. */
export const steadyUs = 6_000_000;
/** A pause moves the playhead by less than this from the instant of the last render. */
const maxPauseMoveUs = 1_000_000;

interface Kept<T> {
  value: T;
  sinceUs: number;
  /** What the last render saw. */
  atUs: number;
  moved: number;
  wasStill: boolean;
  isExact: boolean;
}

/**
 * Returns the same result of `compute` for `steadyUs`, unless `isUrgent` prefers a newer one. Pause keeps the result.
 * After a jump of the paused playhead, and in slow motion, `isExact` is true, and the result follows the playhead.
 */
export function useSteady<T>(
  atUs: number,
  compute: (isExact: boolean) => T,
  isUrgent: (next: T, shown: T) => boolean,
): T {
  const { motion, speed, moved } = store.playback;
  const kept = useRef<Kept<T> | undefined>(undefined);
  const last = kept.current;
  const isStill = motion.value === 'still';
  const hasMoved = last?.moved !== moved.value;
  const isPause = last !== undefined && isStill && !last.wasStill && Math.abs(atUs - last.atUs) < maxPauseMoveUs;
  const isExact = speed.value < 1 || (isStill && (hasMoved ? !isPause : last?.isExact === true));
  const next = compute(isExact);
  const keeps =
    last !== undefined &&
    !isExact &&
    (isStill ||
      (!hasMoved &&
        atUs >= last.sinceUs &&
        atUs - last.sinceUs < steadyUs * speed.value &&
        !isUrgent(next, last.value)));
  const { value, sinceUs } = keeps ? last : { value: next, sinceUs: atUs };
  kept.current = { value, sinceUs, atUs, moved: moved.value, wasStill: isStill, isExact };
  return value;
}
