/**
 * The web UI's side of the simulation. It fills the store with frames (updates) from the worker, as the WebSocket does
 * with frames from the console.
 *
 * An experiment is a scenario plus the user's edits. Each command adds an edit and runs the experiment again from the
 * start, so any command can be undone.
 */

import { batch, computed, effect, signal } from '@preact/signals';
import type { HistoryFile } from '../../../../shared/simulation/formats/history.ts';
import { fileTooLarge, maxHistoryBytes } from '../../../../shared/simulation/formats/limits.ts';
import { decodeText } from '../../../../shared/simulation/formats/text.ts';
import { simulatorApi } from '../connection/api.ts';
import { recording, runProgress } from '../playback/run-progress.ts';
import { requestRepaint } from '../state/animation.ts';
import { runText, store, utcOffsetMinutes } from '../state/model.ts';
import { onNavigation } from '../state/navigation.ts';
import { parseUrlState } from '../state/url-state.ts';
import { labErrors } from './errors.ts';
import type { Experiment } from './experiment/experiment.ts';
import { canContinue, isHomeRun } from './experiment/home.ts';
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
import { openScenarioFile, withParsedFile } from './scenario-file.ts';
import { firstWorker } from './workers.ts';

export const experiment = signal<Experiment>({ scenario: 'split-classic', edits: [] });
/** The second experiment of a comparison. */
export const comparedExperiment = signal<Experiment | undefined>(undefined);
/** `undefined` while the run is being computed. */
export const runResult = signal<RunResult | undefined>(undefined);
/** Whether the Scenarios view shows its list in place of the run. It does until the user has chosen a run. */
export const isScenarioListOpen = signal(false);
/** The version of Lockstep and the digest (hash of the history) that were recorded when the run was shared. */
const sharedProvenance = signal<Provenance | undefined>(undefined);
/** How this run relates to the one that was shared. */
export const comparison = computed(
  () =>
    sharedProvenance.value && runResult.value && compareWithRecorded(sharedProvenance.value, runResult.value.digest),
);

const worker = firstWorker();
const historyRequests = new Map<number, (found: Extract<FromWorker, { is: 'history' }>) => void>();
/** Functions that start the last requested run again, and the last run that worked. */
let repeatRequested: (() => void) | undefined;
let repeatLastGood: typeof repeatRequested;
/** If the requested run is from a file, this sets the playhead. It is called only when the first frames arrive. */
let seekInFile: (() => void) | undefined;
let run = 0;
let historyRequestCount = 0;
const sendToWorker = (message: ToWorker): void => worker.postMessage(message);

worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => {
  if (data.is === 'history') {
    historyRequests.get(data.ask)?.(data);
    historyRequests.delete(data.ask);
  } else if (data.is !== 'searched' && data.is !== 'awake' && data.is !== 'ready' && data.run === run)
    handleWorkerMessage(data);
});

function handleWorkerMessage(message: Exclude<FromWorker, { is: 'awake' | 'history' | 'ready' | 'searched' }>): void {
  const nowMs = performance.now();
  switch (message.is) {
    case 'frames':
      repeatLastGood = repeatRequested;
      seekInFile?.();
      seekInFile = undefined;
      batch(() => {
        for (const frame of message.frames) store.apply(frame, nowMs);
        store.connection.value = { is: 'live' };
        if (drawnRun !== run) store.updateDisplay(nowMs);
      });
      runProgress.uptoUs = message.uptoUs;
      requestRepaint();
      if (drawnRun !== run) reportDrawn(run);
      break;
    case 'over':
      runProgress.isOver = true;
      runResult.value = message.outcome;
      if (message.outcome.stopReason !== undefined) labErrors.value = [message.outcome.stopReason];
      break;
    case 'wrong':
      // Show the errors and return to the last run that worked. A run counts as working once its first frames arrive.
      // If that same run fails later, it is not repeated, because it would fail again and again.
      if (repeatLastGood === repeatRequested) repeatLastGood = undefined;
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

/** Opens a run and moves the playhead to its start. */
export function openRun(shared: SharedRun): void {
  seekToStart();
  loadRun(shared);
}

/** Opens a run and leaves the playhead where it is. */
function loadRun(shared: SharedRun): void {
  const { recorded, ...next } = shared;
  sharedProvenance.value = recorded;
  comparedExperiment.value = undefined;
  if (!isHomeRun(next)) isScenarioListOpen.value = false;
  runExperiment(next);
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
    if ('shared' in read) loadRun(read.shared);
    else playRecording(file.name, read.file);
    seekInFile = seek;
  } catch (error) {
    showError(`Cannot open ${file.name}: ${(error as Error).message}`);
  }
}

function showError(error: string): void {
  labErrors.value = error.split('\n');
}

/** The reader imports every event schema, so it is loaded on demand. */
export const loadHistoryReader = (): Promise<
  typeof import('../../../../shared/simulation/formats/history-reader.ts')
> => import('../../../../shared/simulation/formats/history-reader.ts');

/** Plays a recorded history. It accepts no commands. */
function playRecording(name: string, file: HistoryFile): void {
  startRun(() => playRecording(name, file));
  recording.value = name;
  isScenarioListOpen.value = false;
  sendToWorker({ is: 'recording', ...createRunRequest(), file });
}

/**
 * Replaces the edits. If the compared run has the same edits, it changes too, so that the two runs still differ in only
 * one setting.
 */
function setEdits(edits: Experiment['edits']): void {
  sharedProvenance.value = undefined;
  const [now, other] = [experiment.peek(), comparedExperiment.peek()];
  if (other?.edits.join() === now.edits.join()) comparedExperiment.value = { ...other, edits };
  runExperiment({ ...now, edits });
}
export const undoLastEdit = (): void => setEdits(experiment.peek().edits.slice(0, -1));
export const removeEdit = (index: number): void => setEdits(experiment.peek().edits.toSpliced(index, 1));

/** Adds a command at `atUs`, by default at the playhead. Returns the number of the edit, counted from 1. */
export function addEdit(line: string, atUs = store.playback.at(performance.now())): number {
  const { edits } = experiment.peek();
  setEdits([...edits, `${Math.round(atUs)}us ${line}`]);
  return edits.length + 1;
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

simulatorApi.restart = () => openRun({ ...experiment.peek(), edits: [] });
simulatorApi.canContinue = (endUs) => canContinue(experiment.peek(), endUs);

simulatorApi.command = ({ verb, args, atUs }) => {
  const [number] = args;
  if (verb === 'heal' && typeof number === 'number') removeEdit(number - 1);
  else if (verb === 'calm') undoLastEdit();
  else return { ok: true, fault: addEdit([verb, ...args].join(' '), atUs) };
  return { ok: true };
};

/** Opens the run in the URL, now and whenever the URL changes, and writes later edits back to the URL. */
export async function syncRunWithUrl(fallback: SharedRun): Promise<void> {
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
    const { run: text, atUs, lesson, view } = parseUrlState(fragment);
    // A lesson opens its own run.
    if (run > 0 && (lesson !== undefined || (text !== undefined && text === runText.peek()))) return;
    // Set this first. The URL may be rewritten while the run is still being computed, and the new URL must still
    // contain the run.
    runText.value = text;
    const read = text === undefined ? undefined : await withParsedFile(await decodeSharedRun(text));
    batch(() => {
      (atUs === undefined ? openAtStart : loadRun)(read?.ok ? read.shared : fallback);
      isScenarioListOpen.value = view !== 'lab' && (text === undefined || isHomeRun(experiment.peek()));
      if (read?.ok !== false) return;
      labErrors.value = [read.error, 'The page shows its default run instead, not the run that was shared.'];
      unreadableRun = run;
    });
  };
  onNavigation((fragment, isSameVisit) => {
    if (!isSameVisit) void openFragment(openRun, fragment);
  });
  await openFragment(loadRun, location.hash);
  effect(() => {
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
