/**
 * Plays a lesson on a simulated cluster: sends the commands of each part, and moves forward and back between the steps.
 * The page of a live cluster is loaded again as a simulation, and returns to its cluster afterwards.
 */

import { computed, effect, signal, untracked } from '@preact/signals';
import { hasOpenedUrl } from '../data/playback/run-progress.ts';
import { assignment, exerciseText, lessonName, openView, store, view } from '../data/state/model.ts';
import { onNavigation, savedLesson, saveLesson } from '../data/state/navigation.ts';
import { isSimulated, lessonQuery, returnsToLiveCluster } from '../data/state/simulated.ts';
import { formatUrlState } from '../data/state/url-state.ts';
import { lessons } from './index.ts';
import { assignRoles, type Explanation, explainPart, type Lesson } from './lesson.ts';
import { isLessonListOpen, type LessonProgress, lessonProgress } from './progress.ts';
import type { LessonCluster } from './simulated.ts';

const pollIntervalMs = 150;

let cluster: LessonCluster | undefined;
let pollTimer = 0;

/** The lesson that the URL names. */
export const requestedLesson = computed(() => lessons.find(({ name }) => name === lessonName.value));

/** Calls `attempt` now, and again and again until it returns true. A later call replaces it. */
function poll(attempt: () => boolean): void {
  clearTimeout(pollTimer);
  if (!attempt()) pollTimer = window.setTimeout(() => poll(attempt), pollIntervalMs);
}

/** Loads the page again with the same view and lesson, because a page is either live or simulated. */
function reopenWith(query: string): void {
  const fragment = formatUrlState({
    view: view.peek(),
    lesson: lessonName.peek(),
    assignment: assignment.peek(),
    exercise: exerciseText.peek(),
  });
  location.replace(location.pathname + query + fragment);
}

/** What an entry of the browser's history keeps. The run is the same each time, so the steps follow from it. */
type Saved = Pick<LessonProgress, 'index' | 'predictions'> & { readonly name: string };

function saveProgress({ lesson: { name }, index, predictions }: LessonProgress): void {
  saveLesson(JSON.stringify({ name, index, predictions } satisfies Saved));
}

export const hasLoadFailed = signal(false);

export async function startLesson(lesson: Lesson): Promise<void> {
  if (!isSimulated) return reopenWith(lessonQuery);
  hasLoadFailed.value = false;
  const simulated = await import('./simulated.ts').catch(() => undefined);
  hasLoadFailed.value = simulated === undefined;
  const simulate = await simulated?.prepareSimulation(lesson);
  if (simulate === undefined || requestedLesson.peek() !== lesson) return;
  const saved: Partial<Saved> = JSON.parse(savedLesson() ?? '{}');
  const { index = 0, predictions = {} } = saved.name === lesson.name ? saved : {};
  const { startUs } = lesson;
  cluster = simulate();
  store.wantsMessages.value = true;
  poll(() => {
    const start = cluster?.endUs() === undefined ? undefined : store.snapshots.at(startUs);
    const roles = start && assignRoles(start.state);
    if (roles === undefined) return false;
    showStep({
      lesson,
      roles,
      steps: [],
      predictions,
      index,
      partIndex: 0,
      isSent: false,
      sinceUs: startUs,
      endUs: startUs,
    });
    return true;
  });
}

export function endLesson(): void {
  openView(view.peek());
}

/**
 * Goes to the next step, and sends the commands that it needs. While the lesson waits for their effect, this does
 * nothing. Opens the list if no lesson is running.
 */
export function nextStep(): void {
  const progress = lessonProgress.peek();
  if (progress === undefined) isLessonListOpen.value = true;
  else if (progress.index < progress.steps.length) showStep({ ...progress, index: progress.index + 1 });
}

export function previousStep(): void {
  const progress = lessonProgress.peek();
  if (progress !== undefined && progress.index > 0) showStep({ ...progress, index: progress.index - 1 });
}

/** Answers the displayed question. */
export function predict(prediction: string): void {
  const progress = lessonProgress.peek();
  if (progress !== undefined)
    showStep({
      ...progress,
      predictions: { ...progress.predictions, [progress.index]: prediction },
      index: progress.index + 1,
    });
}

function finishPart(progress: LessonProgress, { atUs, steps }: Explanation): void {
  const { partIndex, endUs } = progress;
  showStep({
    ...progress,
    steps: [...progress.steps, ...steps],
    partIndex: partIndex + 1,
    isSent: false,
    endUs: Math.max(endUs, atUs),
  });
}

/** Sends the commands of the next part, if the user has reached it. */
function sendCommands(progress: LessonProgress): LessonProgress {
  const { lesson, roles, steps, index, partIndex, endUs } = progress;
  const commands = lesson.parts[partIndex]?.commands?.(roles);
  if (cluster === undefined || commands === undefined || progress.isSent || index < steps.length) return progress;
  return { ...progress, isSent: true, sinceUs: cluster.send(commands, endUs) };
}

/** A part is explained as soon as it has happened, even while the user reads an earlier step. */
function showStep(wanted: LessonProgress): void {
  clearTimeout(pollTimer);
  const progress = sendCommands(wanted);
  lessonProgress.value = progress;
  saveProgress(progress);
  const { lesson, roles, partIndex, isSent, sinceUs } = progress;
  const part = lesson.parts[partIndex];
  if (part === undefined || (part.commands !== undefined && !isSent)) return;
  poll(() => {
    const untilUs = cluster?.endUs();
    const explanation = untilUs === undefined ? undefined : explainPart(part, store, roles, sinceUs, untilUs);
    if (explanation !== undefined) finishPart(progress, explanation);
    return explanation !== undefined;
  });
}

/**
 * The simulation opens the URL's run first, and a lesson replaces it afterwards. A page whose console has stopped cannot
 * be loaded again, and would lose what it knows of the run.
 */
export const canStart = computed(() =>
  isSimulated ? hasOpenedUrl.value && store.hello.value !== undefined : store.connection.value.is !== 'reconnecting',
);

/** Starts or stops the lesson that the URL names. */
effect(() => {
  const lesson = canStart.value ? requestedLesson.value : undefined;
  untracked(() => {
    clearTimeout(pollTimer);
    cluster?.close();
    cluster = undefined;
    lessonProgress.value = undefined;
    // The browser's history gets the new entry only after this effect.
    queueMicrotask(() => {
      if (lesson !== undefined) void startLesson(lesson);
      else if (lessonName.peek() === undefined && returnsToLiveCluster) reopenWith('');
    });
  });
});

// A link to the running lesson makes a new entry, and the lesson goes on there.
onNavigation(() => {
  const progress = lessonProgress.peek();
  if (progress !== undefined) saveProgress(progress);
});
