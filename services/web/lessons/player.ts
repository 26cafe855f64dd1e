/**
 * Plays a lesson, on the live cluster or on a simulated one: sends the commands of each part, and moves forward and
 * back between the steps.
 */

import { computed, effect, untracked } from '@preact/signals';
import { operatorCapabilities } from '../data/control/operator.ts';
import { assignment, lessonName, openView, store, view } from '../data/state/model.ts';
import { onNavigation } from '../data/state/navigation.ts';
import { isSimulated, lessonQuery } from '../data/state/simulated.ts';
import { formatUrlState } from '../data/state/url-state.ts';
import { lessons } from './index.ts';
import { assignRoles, type Explanation, explainPart, type Lesson, type LessonCluster, obstacleOf } from './lesson.ts';
import { liveCluster, resumedCluster } from './live.ts';
import { isLessonListOpen, type LessonProgress, lessonProgress } from './progress.ts';
import { readProgress, saveProgress } from './saved-progress.ts';

const { snapshots } = store;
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
  const fragment = formatUrlState({ view: view.peek(), lesson: lessonName.peek(), assignment: assignment.peek() });
  location.replace(location.pathname + query + fragment);
}

/** Starts a lesson as soon as its cluster is suitable. */
async function startLesson(lesson: Lesson): Promise<void> {
  if (!isSimulated && operatorCapabilities.peek() === null) return reopenWith(lessonQuery);
  const simulate = isSimulated ? await (await import('./simulated.ts')).prepareSimulation(lesson) : undefined;
  if (requestedLesson.peek() !== lesson) return;
  const saved = readProgress(lesson);
  const chosen = simulate?.() ?? (saved ? resumedCluster : liveCluster);
  cluster = chosen;
  store.wantsMessages.value = true;
  // The live cluster has had the earlier commands. A simulation gets them again, up to the saved step.
  if (saved !== undefined && !isSimulated) return showStep(saved);
  poll(() => {
    const start = chosen.knownUs() === undefined ? undefined : snapshots.at(chosen.startUs());
    const roles =
      start && (isSimulated || obstacleOf(lesson, start.state) === undefined) ? assignRoles(start.state) : undefined;
    if (start === undefined || roles === undefined) return false;
    showStep({
      lesson,
      start: start.state,
      roles,
      steps: [],
      predictions: saved?.predictions ?? {},
      index: saved?.index ?? 0,
      partIndex: 0,
      commands: 'unsent',
      sinceUs: start.atUs,
      endUs: start.atUs,
      before: start.state,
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
  else if (progress.partIndex === progress.lesson.parts.length) endLesson();
  else if (progress.commands === 'refused') showStep({ ...progress, commands: 'unsent' });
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

/** Gives up on the part whose events do not happen. */
export function skipPart(): void {
  const progress = lessonProgress.peek();
  const preview = progress?.lesson.parts[progress.partIndex]?.preview(progress.roles);
  if (progress !== undefined && preview !== undefined)
    finishPart(progress, { atUs: progress.endUs, steps: [{ text: `Skipped: ${preview}` }] });
}

function finishPart(progress: LessonProgress, { atUs, steps }: Explanation): void {
  const { partIndex, endUs } = progress;
  showStep({
    ...progress,
    steps: [...progress.steps, ...steps],
    partIndex: partIndex + 1,
    commands: 'unsent',
    endUs: Math.max(endUs, atUs),
  });
}

/** Sends the commands of the next part, if the user has reached it. */
function sendCommands(progress: LessonProgress): LessonProgress {
  const { lesson, roles, steps, index, partIndex, endUs } = progress;
  const commands = lesson.parts[partIndex]?.commands?.(roles);
  if (cluster === undefined || commands === undefined || progress.commands !== 'unsent' || index < steps.length)
    return progress;
  const sinceUs = cluster.send(commands, endUs, () => {
    const current = lessonProgress.peek();
    if (current?.lesson === lesson && current.partIndex === partIndex) showStep({ ...current, commands: 'refused' });
  });
  return { ...progress, commands: 'sent', sinceUs, before: snapshots.at(sinceUs - 1)?.state };
}

/** A part is explained as soon as it has happened, even while the user reads an earlier step. */
function showStep(wanted: LessonProgress): void {
  clearTimeout(pollTimer);
  const progress = sendCommands(wanted);
  lessonProgress.value = progress;
  saveProgress(progress);
  const { lesson, roles, partIndex, commands, sinceUs, before } = progress;
  const part = lesson.parts[partIndex];
  if (part === undefined || (part.commands !== undefined && commands === 'unsent')) return;
  poll(() => {
    const knownUs = cluster?.knownUs();
    const explanation = knownUs === undefined ? undefined : explainPart(part, store, roles, sinceUs, knownUs, before);
    if (explanation !== undefined) finishPart(progress, explanation);
    return explanation !== undefined;
  });
}

/** The simulation opens the URL's run first, and a lesson replaces it afterwards. */
const hasCluster = computed(() => store.hello.value !== undefined);

/** Starts or stops the lesson that the URL names. */
effect(() => {
  const lesson = hasCluster.value ? requestedLesson.value : undefined;
  untracked(() => {
    clearTimeout(pollTimer);
    cluster?.close();
    cluster = undefined;
    lessonProgress.value = undefined;
    // The browser's history gets the new entry only after this effect.
    queueMicrotask(() => {
      if (lesson !== undefined) void startLesson(lesson);
      else if (lessonName.peek() === undefined && location.search === lessonQuery) reopenWith('');
    });
  });
});

// A link to the running lesson makes a new entry, and the lesson goes on there.
onNavigation(() => {
  const progress = lessonProgress.peek();
  if (progress !== undefined) saveProgress(progress);
});
