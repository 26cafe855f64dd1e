/** The keyboard. Every key has a button as well, and no key works while someone types or a dialog is open. */

import { speeds } from '../playback/playback.ts';
import { clocks, givesReasons, isLecture, isPredicting, store, story, view } from '../state/model.ts';
import { views } from '../state/place.ts';
import { telling } from '../stories/telling.ts';
import { move, step, zoom } from './actions.ts';
import { choose } from './choice.ts';

const taken = 'input, textarea, select, [contenteditable], dialog[open] *';
/** What the space bar already does something to. */
const pressable = 'button, a, summary, [role="button"]';

/** What arrows, Home and End already do something to. */
const scrollable = '[tabindex="0"]';

/** The next of a list, and the last for its end. */
const beside = <T>(list: readonly T[], current: T, by: number): T =>
  list[Math.min(list.length - 1, Math.max(0, list.indexOf(current) + by))] ?? current;

const { playback } = store;
const now = (): number => performance.now();

const teller = () => import('../stories/teller.ts');
/** Where nobody tells a story, and the view is longer than the screen, they scroll it. */
const scrolls = (): boolean => telling.peek() === undefined && document.documentElement.scrollHeight > innerHeight + 1;
const worst = (): void => {
  story.value = view.peek() === 'lock' ? 'crowd' : 'worst';
};

/** One that answers `false` has not taken its key. */
const keys: Readonly<Record<string, () => unknown>> = {
  ' ': () => playback.toggle(now()),
  '.': () => playback.toggle(now()),
  ',': () => step('before'),
  '/': () => step('after'),
  ArrowLeft: () => move(-0.01),
  ArrowRight: () => move(0.01),
  'Shift+ArrowLeft': () => move(-0.1),
  'Shift+ArrowRight': () => move(0.1),
  '+': () => zoom(0.5),
  '-': () => zoom(2),
  Escape: () => void choose(undefined),
  l: () => (isLecture.value = !isLecture.peek()),
  q: () => (isPredicting.value = !isPredicting.peek()),
  w: worst,
  PageDown: () => (scrolls() ? false : void teller().then(({ forward }) => forward())),
  PageUp: () => (scrolls() ? false : void teller().then(({ back }) => back())),
  y: () => (givesReasons.value = !givesReasons.peek()),
  End: () => playback.toLive(),
  Home: () => playback.seek(store.moments.sinceUs),
  '<': () => playback.setSpeed(beside(speeds, playback.speed.peek(), -1), now()),
  '>': () => playback.setSpeed(beside(speeds, playback.speed.peek(), 1), now()),
  '[': () => (view.value = beside(views, view.peek(), -1)),
  ']': () => (view.value = beside(views, view.peek(), 1)),
};

export function listenToKeys(openHelp: () => void): () => void {
  const onKey = (event: KeyboardEvent): void => {
    // A button of a dialog that has just been closed keeps the focus for one more frame.
    const target = event.target instanceof Element && event.target.checkVisibility() ? event.target : document.body;
    if (event.ctrlKey || event.metaKey || event.altKey || target.closest(taken) !== null) return;
    if (event.key === ' ' && target.closest(pressable) !== null) return;
    if (event.key.length > 1 && target.closest(scrollable) !== null) return;
    const key = event.shiftKey && event.key.startsWith('Arrow') ? `Shift+${event.key}` : event.key;
    if (event.key === '?') openHelp();
    else if (/^[1-9]$/.test(event.key)) {
      const chosen = clocks.peek()[Number(event.key) - 1];
      if (chosen !== undefined) store.chosen.value = chosen.name;
    } else if (Object.hasOwn(keys, key) && keys[key]?.() !== false) event.preventDefault();
  };
  document.addEventListener('keydown', onKey);
  return () => document.removeEventListener('keydown', onKey);
}
