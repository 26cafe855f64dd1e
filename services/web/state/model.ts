/** The page's one store, and what the page needs to know of its own surroundings. */
import { computed, effect, signal } from '@preact/signals';
import { playheadOf } from '../playback/playhead.ts';
import { reach } from '../playback/reach.ts';
import type { View as StripView } from '../playback/viewport.ts';
import { assignHues, ledgerHue } from '../styles/hues.ts';
import { formatPlace, type Place, parsePlace, type View } from './place.ts';
import { isSimulated } from './simulated.ts';
import { createStore } from './store.ts';

export const store = createStore(isSimulated ? () => playheadOf(reach) : undefined);
/** The run that the page plays itself, as its address says it. */
export const runText = signal(parsePlace(location.hash).run);

/** Who has a clock to show, members first, and the number of the colour each is known by. */
export const clocks = computed(() => assignHues(store.hello.value?.cluster ?? []));

/** Everybody who says something, in the order in which they stand beneath each other. */
export const everybody = computed(() => [
  ...clocks.value,
  ...(store.hello.value?.cluster ?? []).filter(({ role }) => role === 'ledger').map((node) => ({ ...node, hue: ledgerHue })),
]);

/** How many minutes the viewer's local time is ahead of UTC. */
export const east = (): number => -new Date().getTimezoneOffset();

const reduced = matchMedia('(prefers-reduced-motion: reduce)');
export const prefersStillness = (): boolean => reduced.matches;

export const view = signal<View>('room');
/** Larger and with less on it, for those who sit far away. */
export const isLecture = signal(false);
/** The story that is told, by its name: a viewer who opens a copied address is told the same. */
export const story = signal<string | undefined>(undefined);

/** Which part of true time the strip shows. */
export const strip: { view: StripView } = { view: { fromUs: 0, usPerPx: 0, width: 0 } };

/** What the address says of where the viewer is: the instant only where the playhead stands still. */
export function placeNow(run = runText.value): Place {
  const { motion, speed, moved } = store.playback;
  moved.value;
  const atUs = motion.value === 'still' ? store.playback.at(performance.now()) : undefined;
  return { view: view.value, node: store.chosen.value, speed: speed.value, run, story: story.value, atUs };
}

/** The address is written a moment after the last change: a playhead that is dragged would fill it a hundred times. */
const addressMs = 300;

/** Goes where the address says, now and whenever it is changed by hand, and keeps it true from then on. */
export function followAddress(): void {
  const go = (fragment: string): void => {
    const place = parsePlace(fragment);
    view.value = place.view;
    story.value = place.story;
    if (place.node !== undefined) store.chosen.value = place.node;
    if (place.atUs !== undefined) store.playback.seek(place.atUs);
    // An address that says when, and not how fast, was copied where time passed as it does.
    if (place.speed !== undefined || place.atUs !== undefined) store.playback.setSpeed(place.speed ?? 1, performance.now());
  };
  go(location.hash);
  // On a busy machine the page may have written its own address since then.
  addEventListener('hashchange', ({ newURL }) => go(new URL(newURL).hash));

  let writing = 0;
  effect(() => {
    const place = placeNow();
    clearTimeout(writing);
    writing = window.setTimeout(() => history.replaceState(null, '', location.pathname + location.search + formatPlace(place)), addressMs);
  });
}

/** Whether reasons are given. */
export const givesReasons = signal(true);

export const nameOf = (id: unknown): string => store.hello.peek()?.cluster.find((node) => node.id === id)?.name ?? `node ${String(id)}`;

export const isPredicting = signal(false);
