import { useRef } from 'preact/hooks';
import { store } from '../../data/state/model.ts';
import { type Render, renderSteadily } from './steady.ts';

/** `renderSteadily` for a component, at the page's playhead. */
export function useSteady<T>(
  atUs: number,
  compute: (isExact: boolean) => T,
  isUrgent: (next: T, shown: T) => boolean,
): T {
  const { motion, speed, moved } = store.playback;
  const playhead = { atUs, speed: speed.value, moved: moved.value, isStill: motion.value === 'still' };
  const rendered = useRef<Render<T> | undefined>(undefined);
  rendered.current = renderSteadily(rendered.current, playhead, compute, isUrgent);
  return rendered.current.value;
}
