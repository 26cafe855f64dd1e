/**
 * Hooks for components that show the exact state at the playhead. The numbers in `store.shown` may be half a second
 * older.
 */
import { signal } from '@preact/signals';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import { everyFrame, isThrottled } from './animation.ts';
import { store } from './model.ts';

/**
 * Calls `read` on every frame, and renders the component again only if the result changes. `dependencies` lists the
 * other inputs of `read`.
 */
export function usePlayhead<T extends string | number | boolean>(
  read: (atUs: number) => T,
  dependencies: readonly unknown[],
): T {
  const result = useMemo(() => signal(read(store.playback.at(performance.now()))), dependencies);
  useLayoutEffect(
    () =>
      everyFrame(
        (nowMs) => {
          result.value = read(store.playback.at(nowMs));
        },
        { moves: false },
      ),
    [result],
  );
  return result.value;
}

/** Keeps the full frame rate while a result of `usePlayhead` is drawn as a movement. */
export function useMovement(isMoving: boolean): void {
  useLayoutEffect(() => (isMoving ? everyFrame(() => undefined) : undefined), [isMoving]);
}

/**
 * Whether playback is paused, and the messages up to the playhead have yet to arrive. They are requested when a view
 * first needs them, and nothing else would render a paused view again.
 */
export const useAwaitsMessages = (): boolean =>
  usePlayhead((atUs) => store.playback.motion.peek() === 'still' && store.messages.uptoUs < atUs, []);

/**
 * Returns the playhead's instant, for a component that shows events. The component renders again whenever the displayed
 * numbers change. Unless playback is live, it also renders again whenever the playhead passes an event.
 */
export function useInstant(): number {
  store.shown.value;
  useAwaitsMessages();
  usePlayhead((atUs) => (store.playback.motion.peek() === 'live' ? -1 : store.events.all.countUpTo(atUs)), []);
  return store.playback.at(performance.now());
}

/**
 * Returns the instant for which critical sections are shown. Nodes enter and leave a dozen times a second, and each
 * change makes the browser lay out the page again. If animation frames are slow, the instant of the displayed numbers
 * is used, so that all text changes in one frame. The space-time diagram still shows every critical section.
 */
export const sectionsAt = (atUs: number): number => (isThrottled() ? store.shownUs() : atUs);
