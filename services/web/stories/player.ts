/**
 * Plays a story: moves forward and back between its steps.
 *
 * The events between two steps are often too fast to see. They are therefore replayed in slow motion, and playback pauses at the step's result until
 * the user continues.
 */
import { effect } from '@preact/signals';
import { isOperating, sendCommand } from '../control/operator.ts';
import { nameOf, prefersReducedMotion, store, story as storyName, view } from '../state/model.ts';
import { stories } from './index.ts';
import { isStoryListOpen, type StoryPrediction, type StoryProgress, storyProgress } from './progress.ts';
import { assignRoles, type StepContext, type StepResult, type Story, type StoryStep } from './story.ts';

const { playback, snapshots, events } = store;
const now = (): number => performance.now();
/** A step that took at most `maxReplayedUs` is replayed, slowed down to last `replayDurationUs`. */
const [maxReplayedUs, replayDurationUs] = [3_000_000, 4_000_000];
const pollIntervalMs = 150;
let pollTimer = 0;
/** A step cannot be skipped during this time, so that a double key press does not skip it by accident. */
const minWaitMs = 4_000;
let stepStartedMs = 0;

/** The time of the newest snapshot. A command sent now takes effect after it. */
const newestUs = (): number => snapshots.last?.atUs ?? 0;

export const nextStoryStep = ({ story, results }: StoryProgress): StoryStep | undefined => story.steps[results.length];

export function startStory(story: Story): void {
  const roles = snapshots.last && assignRoles(snapshots.last.state);
  if (roles === undefined) return;
  isStoryListOpen.value = false;
  view.value = story.view;
  playback.toLive();
  storyProgress.value = { story, roles, results: [], stepIndex: -1, phase: 'seen', sinceUs: newestUs() };
  storyName.value = story.name;
  advanceStory();
}

export function endStory(): void {
  storyName.value = undefined;
  playback.toLive();
}

/** Advances the story: first to the next step's question, then to its commands. Opens the list of stories if none is running. */
export function advanceStory(): void {
  const progress = storyProgress.peek();
  if (progress === undefined) {
    isStoryListOpen.value = true;
    return;
  }
  const step = nextStoryStep(progress);
  if (progress.phase === 'seen' && progress.stepIndex < progress.results.length - 1) showStep(progress, progress.stepIndex + 1);
  else if (step === undefined) endStory();
  // The user can skip a step whose event does not happen.
  else if (progress.phase === 'awaited') {
    if (now() - stepStartedMs > minWaitMs)
      completeStep(progress, { atUs: playback.live(now()), text: `Skipped: ${step.preview(progress.roles)}` }, true);
  } else {
    const hasQuestion = progress.phase === 'seen' && snapshots.last !== undefined && step.question?.ask(snapshots.last.state) !== undefined;
    storyProgress.value = {
      ...progress,
      phase: hasQuestion ? 'asks' : 'awaited',
      guess: hasQuestion || isAnswered(progress.guess) ? undefined : progress.guess,
    };
    if (!hasQuestion) runStoryStep(step);
  }
}

/** A prediction stays on screen until its answer is known, which may be several steps later. */
function isAnswered(guess: StoryPrediction | undefined): boolean {
  const atUs = playback.at(now());
  const state = snapshots.at(atUs)?.state;
  return (
    guess === undefined ||
    (state !== undefined && guess.question.answer(guess.since, state, events.between(guess.sinceUs, atUs), nameOf) !== undefined)
  );
}

export function rewindStory(): void {
  const progress = storyProgress.peek();
  if (progress === undefined || progress.stepIndex < 0) return;
  clearInterval(pollTimer);
  if (progress.phase !== 'seen') storyProgress.value = { ...progress, phase: 'seen' };
  else if (progress.stepIndex > 0) showStep(progress, progress.stepIndex - 1);
}

export function recordPrediction(prediction: string): void {
  const progress = storyProgress.peek();
  const step = progress && nextStoryStep(progress);
  const last = snapshots.last;
  if (step?.question === undefined || last === undefined) return;
  storyProgress.value = {
    ...progress,
    phase: 'awaited',
    guess: { question: step.question, prediction, since: last.state, sinceUs: last.atUs },
  } as StoryProgress;
  runStoryStep(step);
}

/** Sends the step's commands if Operate is on, and polls until the step has a result. */
export function runStoryStep(step: StoryStep): void {
  clearInterval(pollTimer);
  const progress = storyProgress.peek();
  if (progress === undefined) return;
  if (step.commands !== undefined) {
    playback.toLive();
    store.updateDisplay(now());
    storyProgress.value = { ...progress, sinceUs: newestUs() };
    const last = snapshots.last?.state;
    if (isOperating.peek() && last !== undefined) for (const command of step.commands(progress.roles, last)) void sendCommand(command);
  }
  stepStartedMs = now();
  if (checkStep()) return;
  if (playback.motion.peek() !== 'live') playback.toLive();
  pollTimer = window.setInterval(() => checkStep() && clearInterval(pollTimer), pollIntervalMs);
}

/** Checks the events up to the live position, which all nodes have reported by now. Returns true if polling can stop. */
function checkStep(): boolean {
  const progress = storyProgress.peek();
  const step = progress && nextStoryStep(progress);
  const nowUs = playback.live(now());
  const snapshot = snapshots.at(nowUs);
  if (progress === undefined || step === undefined || snapshot === undefined) return true;
  const context: StepContext = { roles: progress.roles, now: snapshot.state, nowUs, events: events.between(progress.sinceUs, nowUs), nameOf };
  const result = step.findResult(context);
  if (result !== undefined) completeStep(progress, result, result.atUs === nowUs);
  return result !== undefined;
}

/** Records a step's result. `isNow` means that the result is the current state, which needs no replay. */
function completeStep(progress: StoryProgress, result: StepResult, isNow: boolean): void {
  clearInterval(pollTimer);
  const fromUs = Math.max(progress.results.at(-1)?.atUs ?? 0, progress.sinceUs);
  showStep({ ...progress, results: [...progress.results, { ...result, fromUs }] }, progress.results.length, isNow);
}

/** Replays the events that led to a step's result. A slow step is not replayed in live mode, because the user has just watched it. */
function showStep(progress: StoryProgress, stepIndex: number, isNow = false): void {
  storyProgress.value = { ...progress, stepIndex, phase: 'seen' };
  const { atUs: toUs = 0, fromUs = 0 } = progress.results[stepIndex] ?? {};
  const elapsedUs = toUs - fromUs;
  if (isNow || (elapsedUs > maxReplayedUs && playback.motion.peek() === 'live')) return;
  if (elapsedUs <= 0 || elapsedUs > maxReplayedUs || prefersReducedMotion()) playback.seek(toUs);
  else playback.play(fromUs, Math.min(1, elapsedUs / replayDurationUs), now(), toUs, 'still');
}

/** Starts or stops the story named in the URL, on load and whenever the URL changes. */
effect(() => {
  const story = stories.find(({ name }) => name === storyName.value);
  if (story === undefined) {
    clearInterval(pollTimer);
    storyProgress.value = undefined;
  } else if (storyProgress.peek()?.story !== story && store.shown.value !== undefined) startStory(story);
});
