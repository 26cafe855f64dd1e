/**
 * Plays a lesson, on the live cluster or on a simulated one: moves forward and back between its steps.
 *
 * The events of a step are often too fast to see. They are therefore replayed, and playback pauses at the step's result until the user continues.
 */
import { computed, effect, untracked } from '@preact/signals';
import { isOperating, sendCommand } from '../control/operator.ts';
import { fitDiagram } from '../state/diagram-span.ts';
import { lessonName, prefersReducedMotion, store } from '../state/model.ts';
import { isSimulated } from '../state/simulated.ts';
import { lessons } from './index.ts';
import { assignRoles, contextOf, type Lesson, type LessonCluster, obstacleOf, type StepResult } from './lesson.ts';
import { isLessonListOpen, type LessonProgress, lessonProgress, type StepRecord } from './progress.ts';

const { playback, snapshots } = store;
const now = (): number => performance.now();
const replayDurationUs = 3_000_000;
/** The diagram shows at least this span. In a shorter one, the arrows are too flat to be told apart. */
const minSpanUs = 20_000;
const pollIntervalMs = 150;
/** A step cannot be skipped during this time, so that a double key press does not skip it by accident. */
const minWaitMs = 4_000;

const liveCluster: LessonCluster = {
  startUs: () => playback.live(now()),
  // All nodes have reported their events up to the live position.
  knownUs: () => playback.live(now()),
  send(commands) {
    // A command names the term that the operator sees, so the display must be current.
    playback.toLive();
    store.updateDisplay(now());
    if (isOperating.peek()) for (const command of commands) void sendCommand(command, { reportsSuccess: false });
    return snapshots.last?.atUs ?? 0;
  },
  close: () => playback.toLive(),
};

let cluster: LessonCluster | undefined;
let pollTimer = 0;
let waitingSinceMs = 0;

/** The lesson that the URL names. */
export const requestedLesson = computed(() => lessons.find(({ name }) => name === lessonName.value));

/** Calls `attempt` now, and again and again until it returns true. A later call replaces it. */
function poll(attempt: () => boolean): void {
  clearTimeout(pollTimer);
  if (!attempt()) pollTimer = window.setTimeout(() => poll(attempt), pollIntervalMs);
}

/** Starts a lesson as soon as its cluster is suitable. */
async function startLesson(lesson: Lesson): Promise<void> {
  const simulateLesson = isSimulated ? (await import('./simulated.ts')).simulateLesson : undefined;
  if (requestedLesson.peek() !== lesson) return;
  const chosen = simulateLesson?.(lesson) ?? liveCluster;
  cluster = chosen;
  const { topic } = lesson;
  store.wantsMessages.value = true;
  poll(() => {
    const start = chosen.knownUs() === undefined ? undefined : snapshots.at(chosen.startUs());
    const roles = start && (isSimulated || obstacleOf(lesson, start.state) === undefined) ? assignRoles(start.state) : undefined;
    if (start === undefined || roles === undefined) return false;
    if (topic === 'clock') store.chosen.value = lesson.selects ?? roles.lowest.name;
    showStep({ lesson, roles, records: [], index: 0, sinceUs: start.atUs }, 0);
    return true;
  });
}

export function endLesson(): void {
  lessonName.value = undefined;
}

/** Goes to the next step. That skips an open question, or a step whose event does not happen. Opens the list if no lesson is running. */
export function nextStep(): void {
  const progress = lessonProgress.peek();
  if (progress === undefined) {
    isLessonListOpen.value = true;
    return;
  }
  const { lesson, roles, records, index } = progress;
  const step = lesson.steps[index];
  if (step === undefined) endLesson();
  else if (index < records.length) showStep(progress, index + 1);
  else if ('ask' in step) predict(undefined);
  else if (now() - waitingSinceMs > minWaitMs) {
    const atUs = isSimulated ? lastStepUs(progress) : playback.live(now());
    showStep(withRecord(progress, { atUs, text: `Skipped: ${step.preview(roles)}` }), index);
  }
}

export function previousStep(): void {
  const progress = lessonProgress.peek();
  if (progress !== undefined && progress.index > 0) showStep(progress, progress.index - 1);
}

/** Answers the open question, or skips it. */
export function predict(prediction: string | undefined): void {
  const progress = lessonProgress.peek();
  const step = progress?.lesson.steps[progress.records.length];
  if (progress === undefined || step === undefined || !('ask' in step)) return;
  const record = { atUs: lastStepUs(progress), text: step.ask(progress.roles).text, prediction };
  showStep(withRecord(progress, record), progress.index + 1);
}

/** Sends the commands of the open step again. A user who has just turned Operate on needs this. */
export function repeatCommands(): void {
  const progress = lessonProgress.peek();
  if (progress !== undefined) showStep({ ...progress, commandsIndex: -1 }, progress.index);
}

const lastStepUs = ({ records, sinceUs }: LessonProgress): number => records.at(-1)?.atUs ?? sinceUs;

function withRecord(progress: LessonProgress, result: StepResult & Pick<StepRecord, 'prediction'>): LessonProgress {
  const fromUs = Math.min(result.atUs, result.fromUs ?? Math.max(lastStepUs(progress), progress.sinceUs));
  return { ...progress, records: [...progress.records, { ...result, fromUs }] };
}

function showStep(before: LessonProgress, index: number): void {
  clearTimeout(pollTimer);
  const progress = { ...before, index };
  const [step, record] = [progress.lesson.steps[index], progress.records[index]];
  if (record === undefined && step !== undefined && 'findResult' in step) {
    const commands = progress.commandsIndex === index ? undefined : step.commands?.(progress.roles);
    const sinceUs = commands && cluster?.send(commands, lastStepUs(progress));
    const waiting = sinceUs === undefined ? progress : { ...progress, sinceUs, commandsIndex: index };
    lessonProgress.value = waiting;
    waitingSinceMs = now();
    poll(() => {
      const knownUs = cluster?.knownUs();
      const result =
        knownUs === undefined ? undefined : step.findResult(contextOf(store, waiting.roles, waiting.sinceUs, lastStepUs(waiting), knownUs));
      if (result !== undefined) showStep(withRecord(waiting, result), index);
      else if (!isSimulated && playback.motion.peek() !== 'live') playback.toLive();
      return result !== undefined;
    });
    return;
  }
  lessonProgress.value = progress;
  // An open question stays at the previous step, so that the page does not show the answer.
  const { fromUs, atUs } = record ?? { fromUs: lastStepUs(progress), atUs: lastStepUs(progress) };
  if (record !== undefined) fitDiagram({ fromUs: Math.min(fromUs, atUs - minSpanUs), toUs: atUs, ...record.highlights });
  replay(fromUs, atUs);
}

function replay(fromUs: number, atUs: number): void {
  const speed = (atUs - fromUs) / replayDurationUs;
  // The user of a live cluster has just watched a long step.
  const wasWatched = speed > 1 && !isSimulated;
  if (speed === 0 || wasWatched || prefersReducedMotion()) playback.seek(atUs);
  else playback.play(fromUs, speed, now(), atUs, 'still');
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
    fitDiagram(undefined);
    if (lesson !== undefined) void startLesson(lesson);
  });
});
