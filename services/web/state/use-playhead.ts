/** What a component shows of the very instant of the playhead: the numbers of `store.shown` may be half a second older. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { store } from './model.ts';
import { everyFrame, isSparing } from './motion.ts';

/** `read` is asked in every frame, and its component rendered again only where the answer is another. `of` is all else that it depends on. */
export function usePlayhead<T extends string | number | boolean>(read: (atUs: number) => T, of: readonly unknown[]): T {
  const found = useMemo(() => signal(read(store.playback.at(performance.now()))), of);
  useLayoutEffect(
    () =>
      everyFrame((nowMs) => {
        found.value = read(store.playback.at(nowMs));
      }),
    [found],
  );
  return found.value;
}

/** The instant of the playhead, for a component that shows events. It is rendered again with the numbers and, unless live, with each event. */
export function useInstant(): number {
  store.shown.value;
  usePlayhead((atUs) => (store.playback.motion.peek() === 'live' ? -1 : store.events.all.countUpTo(atUs)), []);
  return store.playback.at(performance.now());
}

/**
 * The instant of which critical sections are shown. Nodes enter and leave a dozen times a second, and each time the page is laid out again:
 * where frames are dear it is the instant of the numbers, and all text changes in one frame. The strip has every section.
 */
export const sectionsAt = (atUs: number): number => (isSparing() ? store.shownUs() : atUs);
