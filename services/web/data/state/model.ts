/** The web UI's store, and the state that it takes from the browser and the URL. */

import { batch, computed, effect, signal } from '@preact/signals';
import { wallTimeAt } from '../../../../shared/core/wall-clock.ts';
import { formatTimeOfDay } from '../../../../shared/monitor/sentences/format.ts';
import { assignHues, ledgerHue } from '../../../../shared/monitor/steps/hues.ts';
import { createSimulationPlayback } from '../playback/playhead.ts';
import { runProgress } from '../playback/run-progress.ts';
import type { Viewport } from '../playback/viewport.ts';
import { storage } from '../storage/storage.ts';
import { onNavigation, pushFragment, pushVisit, replaceFragment, runTextOf } from './navigation.ts';
import { isSimulated } from './simulated.ts';
import { Store } from './store.ts';
import { formatUrlState, isLessonLink, parseUrlState, type UrlState, type View } from './url-state.ts';

export const store = new Store(isSimulated ? () => createSimulationPlayback(runProgress) : undefined);
/** The run that is simulated in the browser, as encoded in the URL. */
export const runText = signal(runTextOf(location.hash));
/** The comparison that the URL has opened, as long as it is shown. */
export const compareText = signal(parseUrlState(location.hash).compare);

/** The nodes that have a clock to show, members first, each with its colour number. */
export const clocks = computed(() => assignHues(store.hello.value?.cluster ?? []));

/** All nodes including the ledger, in the order in which the space-time diagram shows them. */
export const allNodes = computed(() => [
  ...clocks.value,
  ...(store.hello.value?.cluster ?? [])
    .filter(({ role }) => role === 'ledger')
    .map((node) => ({ ...node, hue: ledgerHue })),
]);

export const hueOf = (id: number): number => allNodes.value.find((node) => node.id === id)?.hue ?? ledgerHue;

/** Returns how many minutes the viewer's local time is ahead of UTC. */
export const utcOffsetMinutes = (): number => -new Date().getTimezoneOffset();

/** The viewer's local time at a true time, or at a clock's reading: `19:48:52.314`. */
export const timeOfDay = (us: number): string =>
  formatTimeOfDay((store.hello.value?.wallUs ?? 0) + us, utcOffsetMinutes());

/** The same for a true time that may be from before the computer slept. */
export const pastTimeOfDay = (atUs: number): string =>
  formatTimeOfDay(wallTimeAt(store.hello.value ?? { wallUs: 0 }, atUs), utcOffsetMinutes());

const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
export const prefersReducedMotion = (): boolean => reducedMotion.matches;

export const view = signal<View>('home');
const lectureKey = 'lockstep.lecture';
/** Whether the view draws the cluster. The others have no use for Operate or Lecture. */
export const drawsCluster = computed(() => !hidesCluster.value && !['verdicts', 'history'].includes(view.value));
/** Lecture mode shows less content at a larger size, for a projector. */
export const isLecture = computed(() => drawsCluster.value && storage.tab.read(lectureKey) === 'on');
export function toggleLecture(): void {
  if (drawsCluster.peek()) storage.tab.write(lectureKey, isLecture.peek() ? 'off' : 'on');
}
/** The name of the current lesson. It is part of the URL, so a copied URL opens the same lesson. */
export const lessonName = signal<string | undefined>(undefined);
/** The assignment in the Code view, as the URL names it. */
export const assignment = signal<string | undefined>(undefined);
/** The question in the Exercises view, as the URL has it. */
export const exerciseText = signal('');

function navigate(change: () => void): void {
  replaceFragment(currentFragment());
  batch(change);
  pushFragment(currentFragment());
}

/** Shows a view, or a lesson in front of it, as a new entry in the browser's history. */
export function openView(name: View, lesson?: string): void {
  if (name === view.peek() && lesson === lessonName.peek()) return;
  navigate(() => {
    view.value = name;
    lessonName.value = lesson;
  });
}

/** Shows another question in the Exercises view, as a new entry in the browser's history. */
export function openExercise(text: string): void {
  if (text !== exerciseText.peek()) navigate(() => (exerciseText.value = text));
}

/** Repeats the present entry of the browser's history as the first of a new visit. Returns the visit that is left. */
export function openVisit(): number {
  replaceFragment(currentFragment());
  return pushVisit(currentFragment());
}

/** These screens hide the cluster's status, which would look like their own result. */
export const hidesCluster = computed(
  () => lessonName.value !== undefined || view.value === 'code' || view.value === 'exercises',
);

/** Whether the page has the space-time diagram now, and the span of true time that it shows. */
export const diagram: { isShown: boolean; view: Viewport } = {
  isShown: false,
  view: { fromUs: 0, usPerPx: 0, width: 0 },
};

/** Returns the state to store in the URL. It includes the instant only while playback is paused. */
export function currentUrlState(run = runText.value): UrlState {
  const { motion, speed, moved } = store.playback;
  moved.value;
  const atUs = motion.value === 'still' ? store.playback.at(performance.now()) : undefined;
  return {
    view: view.value,
    node: store.chosen.value,
    speed: speed.value,
    run,
    compare: compareText.value,
    lesson: lessonName.value,
    assignment: assignment.value,
    exercise: exerciseText.value,
    atUs,
  };
}

/**
 * The URL is updated this long after the last change. Otherwise dragging in the space-time diagram would rewrite the
 * URL hundreds of times.
 */
const urlDebounceMs = 300;

/** While a lesson shows its own run, the URL keeps this state of the user's run, so that a reload does not lose it. */
export const stateBehindLesson = signal<Pick<UrlState, 'atUs' | 'speed' | 'compare'> | undefined>(undefined);

let isRunOmitted = (): boolean => false;
function currentFragment(): string {
  const omitsRun = lessonName.value === undefined && isRunOmitted();
  return formatUrlState({ ...currentUrlState(), ...stateBehindLesson.value, ...(omitsRun && { run: undefined }) });
}

/**
 * Applies the URL now and whenever the user edits it, and keeps the URL up to date. While `omitsRun` is true, the URL
 * names no run.
 */
export function syncWithUrl(omitsRun: () => boolean = () => false): void {
  isRunOmitted = omitsRun;
  const applyFragment = (fragment: string, isSameVisit = false): void => {
    const urlState = parseUrlState(fragment);
    if (!isLessonLink(fragment)) view.value = urlState.view;
    lessonName.value = urlState.lesson;
    if (urlState.assignment !== undefined) assignment.value = urlState.assignment;
    if (urlState.exercise !== undefined) exerciseText.value = urlState.exercise;
    if (isSameVisit) return;
    if (urlState.node !== undefined) store.chosen.value = urlState.node;
    if (urlState.atUs !== undefined) store.playback.seek(urlState.atUs);
    // A URL with an instant but no speed was copied at normal speed.
    if (urlState.speed !== undefined || urlState.atUs !== undefined)
      store.playback.setSpeed(urlState.speed ?? 1, performance.now());
  };
  applyFragment(location.hash);
  onNavigation((fragment, leftVisit) => {
    applyFragment(fragment, leftVisit === undefined);
    // Such a link lacks the view and the run, which a reload needs.
    if (isLessonLink(fragment)) replaceFragment(currentFragment());
  });

  let writeTimer = 0;
  effect(() => {
    const fragment = currentFragment();
    clearTimeout(writeTimer);
    writeTimer = window.setTimeout(() => replaceFragment(fragment), urlDebounceMs);
  });
}

export const { nameOf } = store;
