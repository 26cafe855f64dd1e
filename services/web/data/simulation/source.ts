/**
 * The web UI's side of the simulation. It fills the store with frames (updates) from the worker, as the WebSocket does
 * with frames from the console.
 *
 * An experiment is a scenario plus the user's edits. A command adds an edit just after the playhead, and the experiment
 * runs again. So a command, even one that undoes a fault, changes nothing that has happened before it.
 */

import { batch, computed, effect, signal, untracked } from '@preact/signals';
import { parseDuration } from '../../../../shared/core/time.ts';
import { fileTooLarge, maxHistoryBytes } from '../../../../shared/formats/limits.ts';
import { decodeText } from '../../../../shared/formats/text.ts';
import type { HistoryFile } from '../../../../shared/histories/file/history.ts';
import { meansHolder } from '../../../../shared/monitor/commands/holder.ts';
import { noSuchFault } from '../../../../shared/monitor/commands/refusals.ts';
import { type CommandRequest, type CommandResponse, simulatorApi } from '../connection/api.ts';
import { dismissUndoNotices, showNotice } from '../control/notices.ts';
import { hasOpenedUrl, isOpeningRecording, recording, runProgress } from '../playback/run-progress.ts';
import { requestRepaint } from '../state/animation.ts';
import {
  compareText,
  currentUrlState,
  lessonName,
  openVisit,
  runText,
  stateBehindLesson,
  store,
  utcOffsetMinutes,
  view,
} from '../state/model.ts';
import { currentVisit, onNavigation, runTextOf, savedRun, saveRun } from '../state/navigation.ts';
import { parseUrlState } from '../state/url-state.ts';
import { labErrors } from './errors.ts';
import { type EditAnswer, type EditAnswers, refusal } from './experiment/answers.ts';
import { findComparison } from './experiment/comparisons.ts';
import { formatCommand, formatHeal } from './experiment/edit-text.ts';
import type { Experiment } from './experiment/experiment.ts';
import { canContinue, isHomeRun } from './experiment/home.ts';
import { maxSpan } from './experiment/max-span.ts';
import type { FromWorker, RunRequest, ToWorker } from './experiment/messages.ts';
import type { RunResult } from './experiment/result.ts';
import {
  compareWithRecorded,
  decodeSharedRun,
  encodeSharedRun,
  type Provenance,
  provenanceOf,
  readSavedRun,
  type SharedRun,
} from './experiment/shared-run.ts';
import { killHolder, type SimulatedRun } from './kill-holder.ts';
import { openScenarioFile, withParsedFile } from './scenario-file.ts';
import { SentCommands } from './sent-commands.ts';
import { firstWorker } from './workers.ts';

export const experiment = signal<Experiment>({ scenario: 'split-classic', edits: [] });
/** The second run of a comparison. It gets the user's changes too, so that the two differ in only one setting. */
export const comparison = computed(() =>
  compareText.value === undefined ? undefined : findComparison(experiment.value, compareText.value),
);
/** `undefined` while the run is being computed. */
export const runResult = signal<RunResult | undefined>(undefined);
/** Whether the Scenarios view shows its list in place of the run. It does until the user has chosen a run. */
export const isScenarioListOpen = signal(false);
/** The version of Lockstep and the digest (hash of the history) that were recorded when the run was shared. */
const sharedProvenance = signal<Provenance | undefined>(undefined);
/** How this run differs from the one that was shared. */
export const differenceFromShared = computed(
  () =>
    sharedProvenance.value && runResult.value && compareWithRecorded(sharedProvenance.value, runResult.value.digest),
);

const worker = firstWorker();
const sentCommands = new SentCommands();
const runHasEnded = 'the simulated run has ended';
const historyRequests = new Map<number, (found: Extract<FromWorker, { is: 'history' }>) => void>();
/** Functions that start the last requested run again, and the last run that worked. */
let repeatRequested: (() => void) | undefined;
let repeatLastGood: typeof repeatRequested;
/** If the requested run is from a file, this sets the playhead. It is called only when the first frames arrive. */
let seekInFile: (() => void) | undefined;
let run = 0;
let historyRequestCount = 0;
/** Called after each message about the present run. */
const progressChecks = new Set<() => void>();
const sendToWorker = (message: ToWorker): void => worker.postMessage(message);

worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => {
  if (data.is === 'history') {
    historyRequests.get(data.ask)?.(data);
    historyRequests.delete(data.ask);
  } else if (data.is !== 'searched' && data.is !== 'awake' && data.run === run) {
    handleWorkerMessage(data);
    for (const check of [...progressChecks]) check();
  }
});

function handleWorkerMessage(message: Exclude<FromWorker, { is: 'awake' | 'history' | 'searched' }>): void {
  const nowMs = performance.now();
  switch (message.is) {
    case 'ready': {
      const hello = store.hello.peek();
      if (hello?.epoch === run) store.apply({ ...hello, scenarios: message.scenarios }, nowMs);
      break;
    }
    case 'frames':
      if (withdrawRefused(message.answers)) break;
      repeatLastGood = repeatRequested;
      seekInFile?.();
      seekInFile = undefined;
      batch(() => {
        for (const frame of message.frames) store.apply(frame, nowMs);
        store.connection.value = { is: 'live' };
        isOpeningRecording.value = false;
        if (drawnRun !== run) store.updateDisplay(nowMs);
      });
      runProgress.uptoUs = message.uptoUs;
      runProgress.endUs = message.endUs;
      requestRepaint();
      if (drawnRun !== run) reportDrawn(run);
      sentCommands.answer(experiment.peek().edits, message.answers);
      break;
    case 'over':
      if (withdrawRefused(new Map(), refusal(runHasEnded))) break;
      runProgress.isOver = true;
      runResult.value = message.outcome;
      if (message.outcome.stopReason !== undefined) labErrors.value = [message.outcome.stopReason];
      break;
    case 'wrong':
      if (withdrawRefused(message.answers)) break;
      sentCommands.abandon([], message.errors.join('; '));
      // Show the errors and return to the last run that worked. A run counts as working once its first frames arrive.
      // If that same run fails later, it is not repeated, because it would fail again and again.
      if (repeatLastGood === repeatRequested) repeatLastGood = undefined;
      isOpeningRecording.value = false;
      dismissUndoNotices();
      repeatLastGood?.();
      labErrors.value = message.errors;
      break;
  }
}

/** The last run that was reported to the worker as drawn. */
let drawnRun = 0;
function reportDrawn(runId: number): void {
  drawnRun = runId;
  requestAnimationFrame(() =>
    setTimeout(() => {
      sendToWorker({ is: 'drawn', run: runId });
      // The worker now loads the built-in scenarios, so that it needs no network later. That would delay the first run.
      sendToWorker({ is: 'hello' });
    }),
  );
}

function startRun(repeat: () => void): void {
  run += 1;
  repeatRequested = repeat;
  seekInFile = undefined;
  runProgress.isOver = false;
  batch(() => {
    runResult.value = undefined;
    labErrors.value = [];
    recording.value = undefined;
    isOpeningRecording.value = false;
  });
}

/** This much playback is computed before anything is shown. The rest of the run is computed meanwhile. */
const bufferUs = 300_000;
/**
 * A run is computed at least this far beyond the displayed time. By then, most messages in transit have been delivered
 * or dropped.
 */
const minLookaheadUs = 60_000;

function createRunRequest(): RunRequest {
  const showUs = store.playback.at(performance.now());
  const untilUs = showUs + Math.max(minLookaheadUs, bufferUs * Math.min(1, store.playback.speed.peek()));
  return { run, showUs, untilUs, eastMinutes: utcOffsetMinutes() };
}

/** Runs an experiment and leaves the playhead where it is. */
function runExperiment(next: Experiment): void {
  const recorded = sharedProvenance.peek();
  startRun(() => {
    sharedProvenance.value = recorded;
    runExperiment(next);
  });
  experiment.value = next;
  sendToWorker({ is: 'run', ...createRunRequest(), experiment: next });
}

function seekToStart(): void {
  runProgress.seenUs = 0;
  store.playback.play(0, 1, performance.now());
}

/** The user's run, while a lesson shows its own. */
let runBehindLesson: { readonly experiment: Experiment; readonly restore: () => void } | undefined;

function leaveRun(): void {
  runBehindLesson = undefined;
  stateBehindLesson.value = undefined;
  dismissUndoNotices();
  sentCommands.abandon([], 'another run was opened');
}

/** Opens a run and moves the playhead to its start. */
export function openRun(shared: SharedRun): void {
  seekToStart();
  loadRun(shared);
}

/** Opens a run and leaves the playhead where it is. */
function loadRun(shared: SharedRun): void {
  const { recorded, ...next } = shared;
  batch(() => {
    leaveRun();
    sharedProvenance.value = recorded;
    endComparison();
    if (!isHomeRun(next)) isScenarioListOpen.value = false;
    runExperiment(next);
  });
}

/** For each visit that was left, the function that shows its run again. A URL may lack the run, or its last changes. */
const leftRuns = new Map<number, () => void>();

function hasOwnChanges(): boolean {
  const { scenario, seed, instead, edits } = experiment.peek();
  const hasSettings = typeof scenario === 'object' || seed !== undefined || instead !== undefined;
  return recording.peek() === undefined && (edits.length > 0 || hasSettings);
}

/** Returns a function that shows the run as it is now, with its playhead, its comparison and its errors. */
function captureRun(): () => void {
  if (runBehindLesson !== undefined) return runBehindLesson.restore;
  const { playback } = store;
  const atUs = playback.at(performance.now());
  const isPaused = playback.motion.peek() === 'still';
  const { seenUs } = runProgress;
  const repeat = repeatRequested;
  const compare = compareText.peek();
  const errors = labErrors.peek();
  const isListOpen = isScenarioListOpen.peek() && !hasOwnChanges();
  return () =>
    batch(() => {
      leaveRun();
      runProgress.seenUs = seenUs;
      if (isPaused) playback.seek(atUs);
      else playback.play(atUs, playback.speed.peek(), performance.now());
      repeat?.();
      compareText.value = compare;
      labErrors.value = errors;
      isScenarioListOpen.value = isListOpen;
    });
}

/** Calls `open`. If it replaces a recording, or a run that the user has changed, the browser's Back button returns there. */
function replaceRun(open: () => void): void {
  const file = recording.peek();
  if (file === undefined && !hasOwnChanges()) {
    open();
    return;
  }
  const hasEdits = experiment.peek().edits.length > 0;
  const restore = captureRun();
  leftRuns.set(openVisit(), restore);
  open();
  const text = file === undefined ? 'Your earlier changes were removed' : `The recording ${file} was closed`;
  if (hasEdits || file !== undefined) showNotice({ ok: true, text, undo: () => replaceRun(restore) });
}

/** Opens a run that the user has chosen, in a way that can be undone. */
export const chooseRun = (shared: SharedRun): void => replaceRun(() => openRun(shared));

/** The user's experiment, also while a lesson shows its own. */
export const usersExperiment = (): Experiment => runBehindLesson?.experiment ?? experiment.peek();

/** Opens a lesson's run. The user's run or recording returns when no lesson is open. */
export function openLessonRun(lessonRun: Experiment): void {
  const behind = { experiment: usersExperiment(), restore: captureRun() };
  const { atUs, speed, compare } = stateBehindLesson.peek() ?? currentUrlState();
  batch(() => {
    openRun(lessonRun);
    runBehindLesson = behind;
    stateBehindLesson.value = { atUs, speed, compare };
  });
}

effect(() => {
  if (lessonName.value === undefined) untracked(() => runBehindLesson?.restore());
});

/** Shows a second run next to the current one. */
export function compareWith(name: string): void {
  if (findComparison(experiment.peek(), name) === undefined)
    showError(`Cannot compare ${name}: use election.NAME or mutex.NAME.`);
  else compareText.value = name;
}

export function endComparison(): void {
  compareText.value = undefined;
}

/** Opens a saved run, a scenario file or a history. Any other file gives an error and changes nothing. */
export async function openFile(file: File, seek = seekToStart): Promise<void> {
  if (file.size > maxHistoryBytes) return showError(fileTooLarge(file.name));
  try {
    const bytes = new Uint8Array(await file.arrayBuffer());
    const text = decodeText(bytes);
    const saved = readSavedRun(text, file.name);
    const opened = saved === undefined ? await openScenarioFile(bytes, text, file.name) : await withParsedFile(saved);
    const read = opened ?? (await loadHistoryReader()).readHistory(text, file.name, { isForLabView: true });
    if (!read.ok) {
      showError(read.error);
      return;
    }
    replaceRun(() => ('shared' in read ? loadRun(read.shared) : playRecording(file.name, read.file)));
    seekInFile = seek;
  } catch (error) {
    showError(`Cannot open ${file.name}: ${(error as Error).message}`);
  }
}

function showError(error: string): void {
  labErrors.value = error.split('\n');
}

/** The reader imports every event schema, so it is loaded on demand. */
export const loadHistoryReader = (): Promise<typeof import('../../../../shared/histories/file/history-reader.ts')> =>
  import('../../../../shared/histories/file/history-reader.ts');

/** Plays a recorded history. It accepts no commands. */
function playRecording(name: string, file: HistoryFile): void {
  leaveRun();
  endComparison();
  startRun(() => playRecording(name, file));
  recording.value = name;
  isOpeningRecording.value = true;
  isScenarioListOpen.value = false;
  sendToWorker({ is: 'recording', ...createRunRequest(), file });
}

function setEdits(edits: Experiment['edits'], provenance?: Provenance): void {
  sharedProvenance.value = provenance;
  runExperiment({ ...experiment.peek(), edits });
}

/** Gives the run in which the edit never happened. */
export function removeEdit(index: number): void {
  const edits = experiment.peek().edits.toSpliced(index, 1);
  dismissUndoNotices();
  sentCommands.abandon(edits, 'the change was removed');
  setEdits(edits);
}
export const removeLastEdit = (): void => removeEdit(experiment.peek().edits.length - 1);

const lineOf = (text: string, atUs: number): string => `${Math.round(atUs)}us ${text}`;

export function addEdit(text: string, atUs: number): void {
  const { edits } = experiment.peek();
  // The later faults may get other numbers.
  if (edits.some((line) => (parseDuration(line.split(' ')[0] ?? '') ?? 0) > atUs)) dismissUndoNotices();
  setEdits([...edits, lineOf(text, atUs)]);
}

/** An edit comes first in its instant, and the events at the playhead have been shown already. */
const nextEditUs = (): number => Math.floor(store.playback.at(performance.now())) + 1;

const simulatedRun: SimulatedRun = {
  store,
  nowUs: nextEditUs,
  computeUpTo: (atUs) =>
    new Promise((resolve) => {
      const check = (): void => {
        if (store.hello.peek()?.epoch !== run || (!runProgress.isOver && runProgress.uptoUs < atUs)) return;
        progressChecks.delete(check);
        resolve();
      };
      progressChecks.add(check);
      check();
    }),
  send: (verb, node, atUs) => sendAt({ verb, args: [node] }, atUs),
};

let pressUs: number | undefined;

/** The commands of one press of a button share an instant. That is how the journal knows that they belong together. */
function instantOfPress(): number {
  if (pressUs === undefined) queueMicrotask(() => (pressUs = undefined));
  pressUs ??= nextEditUs();
  return pressUs;
}

function sendCommand(command: CommandRequest): Promise<CommandResponse> {
  const { motion, speed } = store.playback;
  return command.verb === 'kill' && meansHolder(store.hello.peek()?.cluster ?? [], command.args[0])
    ? killHolder(simulatedRun, motion.peek() === 'still' || speed.peek() < 1)
    : sendAt(command, instantOfPress());
}

async function sendAt({ verb, args, when }: CommandRequest, atUs: number): Promise<CommandResponse> {
  const { playback } = store;
  const nowMs = performance.now();
  let text = formatCommand(verb, args);
  const [number] = args;
  if (verb === 'heal' && number !== undefined) {
    const fault = store.shown.peek()?.faults.find(({ id, undo }) => undo.verb === verb && `${id}` === `${number}`);
    if (fault === undefined) return { ok: false, error: noSuchFault(number) };
    text = formatHeal(fault);
  }
  const shownUs = playback.at(nowMs);
  const isWaiting = runProgress.isOver && shownUs >= runProgress.uptoUs;
  if (isWaiting && !canContinue(experiment.peek(), shownUs)) return { ok: false, error: runHasEnded };
  if (playback.motion.peek() === 'still') playback.seek(atUs);
  const provenance = sharedProvenance.peek();
  addEdit(text, atUs);
  if (isWaiting && playback.motion.peek() === 'still') playback.toggle(nowMs);
  return sentCommands.add({ line: lineOf(text, atUs), when, provenance });
}

/** Takes a refused command out of the run, and returns whether there was one. */
function withdrawRefused(answers: EditAnswers, otherwise?: EditAnswer): boolean {
  const { edits } = experiment.peek();
  const refused = sentCommands.takeRefused(edits, answers, otherwise);
  if (refused === undefined) return false;
  const index = edits.lastIndexOf(refused.line);
  setEdits(edits.toSpliced(index, 1), index === edits.length - 1 ? refused.provenance : undefined);
  return true;
}

/**
 * The playhead position last sent to the worker. The worker keeps a second simulation just behind that position, so
 * that an edit can continue from there.
 */
let reportedUs = 0;
setInterval(() => {
  const showUs = store.playback.at(performance.now());
  if (showUs === reportedUs || document.hidden) return;
  reportedUs = showUs;
  sendToWorker({ is: 'shown', showUs });
}, 500);

simulatorApi.history = (fromUs, toUs) =>
  new Promise((resolve) => {
    historyRequestCount += 1;
    historyRequests.set(historyRequestCount, resolve);
    sendToWorker({ is: 'history', ask: historyRequestCount, fromUs, toUs });
  });

simulatorApi.computeToEnd = async () => {
  await simulatedRun.computeUpTo(Number.POSITIVE_INFINITY);
  return runProgress.uptoUs;
};

const extensionS = 60;

simulatorApi.restart = () => chooseRun({ ...experiment.peek(), edits: [] });
simulatorApi.canContinue = (endUs) => canContinue(experiment.peek(), endUs);
// A run that had to be stopped would stop at the same place again.
simulatorApi.canExtend = (endUs) => endUs < maxSpan && runResult.value?.stopReason === undefined;
simulatorApi.extend = () => {
  const endUs = runProgress.uptoUs;
  const spanS = Math.ceil(endUs / 1e6) + extensionS;
  sharedProvenance.value = undefined;
  runExperiment({ ...experiment.peek(), spanS });
  store.playback.play(endUs, store.playback.speed.peek(), performance.now());
};

simulatorApi.identify = () => {
  const { scenario, seed, instead } = experiment.peek();
  return JSON.stringify(recording.peek() === undefined ? [scenario, seed, instead] : [recording.peek()]);
};
simulatorApi.command = sendCommand;
simulatorApi.addEdit = addEdit;

/** `name` is the recording that an entry of the browser's history showed. */
function reportLostRecording(name: string | undefined): void {
  if (name === undefined || name === recording.peek()) return;
  labErrors.value = [
    ...labErrors.peek(),
    `The recording ${name} was closed when the page was reloaded. To see it, open it again.`,
  ];
}

/**
 * Opens the run in the URL, now and whenever the URL changes, and writes later edits back to the URL. `openHistory`
 * opens the history that the URL names.
 */
export async function syncRunWithUrl(fallback: SharedRun, openHistory?: () => Promise<void>): Promise<void> {
  /**
   * The number of the run that is shown because the URL could not be read. That URL stays in the address bar, so that
   * it can be opened elsewhere.
   */
  let unreadableRun: number | undefined;
  // If the worker refuses the first run, there is no earlier run to return to.
  repeatLastGood = () => {
    loadRun(fallback);
    unreadableRun = run;
  };
  const openFragment = async (openAtStart: (shared: SharedRun) => void, fragment: string): Promise<void> => {
    const { compare, atUs, lesson, view: urlView } = parseUrlState(fragment);
    const text = runTextOf(fragment);
    // A lesson opens its own run.
    if (run > 0 && (lesson !== undefined || (text !== undefined && text === runText.peek()))) return;
    // Set this first. The URL may be rewritten while the run is still being computed, and the new URL must still
    // contain the run.
    runText.value = text;
    const read = text === undefined ? undefined : await withParsedFile(await decodeSharedRun(text));
    batch(() => {
      (atUs === undefined ? openAtStart : loadRun)(read?.ok ? read.shared : fallback);
      isScenarioListOpen.value = urlView !== 'lab' && (text === undefined || isHomeRun(experiment.peek()));
      if (read?.ok && compare !== undefined) compareWith(compare);
      if (read?.ok !== false) return;
      labErrors.value = [read.error, 'The page shows its default run instead, not the run that was shared.'];
      unreadableRun = run;
    });
  };
  onNavigation((fragment, leftVisit) => {
    if (leftVisit === undefined) return;
    if (run > 0 && run !== unreadableRun) leftRuns.set(leftVisit, captureRun());
    const restore = leftRuns.get(currentVisit());
    leftRuns.delete(currentVisit());
    const { recording: name } = savedRun();
    if (restore === undefined) void openFragment(openRun, fragment).then(() => reportLostRecording(name));
    else restore();
  });
  const { recording: name } = savedRun();
  await openFragment(loadRun, location.hash);
  await openHistory?.();
  reportLostRecording(name);
  hasOpenedUrl.value = true;
  effect(() => {
    if (view.value === 'exercises') saveRun({ text: runText.value });
  });
  effect(() => {
    if (lessonName.value === undefined) saveRun({ recording: recording.value });
  });
  effect(() => {
    if (stateBehindLesson.value !== undefined) return undefined;
    let isStale = false;
    // The URL gets the edits at once, and the digest when the run has finished.
    const shared = {
      ...experiment.value,
      recorded: runResult.value === undefined ? sharedProvenance.value : provenanceOf(runResult.value.digest),
    };
    if (recording.value !== undefined) runText.value = undefined;
    else if (run !== unreadableRun)
      void encodeSharedRun(shared).then((text) => {
        if (!isStale) runText.value = text;
      });
    return () => {
      isStale = true;
    };
  });
}
