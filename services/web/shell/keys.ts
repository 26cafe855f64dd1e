/** Keyboard shortcuts. Every shortcut also has a button. Shortcuts are off while the user types or a dialog is open. */

import { movePlayhead, stepToEvent, zoomDiagram, zoomToLastElection } from '../components/input/actions.ts';
import { selectMessage } from '../components/input/message-selection.ts';
import { shortcutTargetOf } from '../components/input/shortcut-target.ts';
import { speeds } from '../data/playback/playback.ts';
import { clocks, lessonName, openView, store, toggleLecture, view } from '../data/state/model.ts';
import { views } from '../data/state/url-state.ts';
import { isLessonListOpen } from '../lessons/progress.ts';

/** Elements that handle the space bar themselves. */
const pressable = 'button, a, summary, [role="button"], [type="checkbox"]';

/** Elements that handle the arrow keys, Home and End themselves. */
const scrollable = '[tabindex="0"]:not(.term), [type="range"]';

/** Returns the item `by` positions from `current`, clamped to the ends of the list. */
const neighbourOf = <T>(list: readonly T[], current: T, by: number): T =>
  list[Math.min(list.length - 1, Math.max(0, list.indexOf(current) + by))] ?? current;

const { playback } = store;
const now = (): number => performance.now();

const startWorstCase = (): void => {
  openView(view.peek(), view.peek() === 'lock' ? 'crowd' : 'worst');
};

const handlers: Readonly<Record<string, () => unknown>> = {
  ' ': () => playback.toggle(now()),
  '.': () => playback.toggle(now()),
  ',': () => stepToEvent('before'),
  '/': () => stepToEvent('after'),
  ArrowLeft: () => movePlayhead(-0.01),
  ArrowRight: () => movePlayhead(0.01),
  'Shift+ArrowLeft': () => movePlayhead(-0.1),
  'Shift+ArrowRight': () => movePlayhead(0.1),
  '+': () => zoomDiagram(0.5),
  '-': () => zoomDiagram(2),
  z: zoomToLastElection,
  Escape: () => void selectMessage(undefined),
  l: toggleLecture,
  q: () => (isLessonListOpen.value = true),
  w: startWorstCase,
  End: () => playback.toLive(),
  Home: () => playback.seek(store.snapshots.sinceUs),
  '<': () => playback.setSpeed(neighbourOf(speeds, playback.speed.peek(), -1), now()),
  '>': () => playback.setSpeed(neighbourOf(speeds, playback.speed.peek(), 1), now()),
  '[': () => openView(neighbourOf(views, view.peek(), -1)),
  ']': () => openView(neighbourOf(views, view.peek(), 1)),
};

export function listenToKeys(openHelp: () => void): () => void {
  const onKey = (event: KeyboardEvent): void => {
    const target = shortcutTargetOf(event);
    if (target === undefined) return;
    if (event.key === ' ' && target.closest(pressable) !== null) return;
    if (event.key.length > 1 && target.closest(scrollable) !== null) return;
    // An exercise is a page to scroll, and a lesson has its own keys. Neither has playback.
    if ((view.peek() === 'exercises' || lessonName.peek() !== undefined) && !/^[?q[\]]$/.test(event.key)) return;
    const key = event.shiftKey && event.key.startsWith('Arrow') ? `Shift+${event.key}` : event.key;
    if (key === '?') openHelp();
    else if (/^[1-9]$/.test(key)) {
      const chosen = clocks.peek()[Number(key) - 1];
      if (chosen !== undefined) store.chosen.value = chosen.name;
    } else if (Object.hasOwn(handlers, key)) handlers[key]?.();
    else return;
    event.preventDefault();
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}
