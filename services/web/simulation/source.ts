/**
 * The page's side of the cluster that runs in it: fills the store from the worker, as the socket does from the control room, and takes
 * commands, each of which is a line more in what was done. The run is played again from its start, so that it can be taken back as well.
 */

import { batch, computed, effect, signal } from '@preact/signals';
import type { HistoryFile } from '../../../shared/formats/history.ts';
import { fileTooLarge, maxHistoryBytes } from '../../../shared/formats/limits.ts';
import { decodeText } from '../../../shared/formats/text.ts';
import { inPage } from '../connection/api.ts';
import { reach, recording } from '../playback/reach.ts';
import { east, runText, store } from '../state/model.ts';
import { wake } from '../state/motion.ts';
import { parsePlace } from '../state/place.ts';
import { labErrors } from './errors.ts';
import { compareWithRecorded, type Provenance, packed, provenanceOf, readSavedRun, type Shared, unpacked } from './experiment/address.ts';
import type { Experiment } from './experiment/experiment.ts';
import { neededUs } from './experiment/front.ts';
import type { Beginning, FromWorker, ToWorker } from './experiment/messages.ts';
import type { Outcome } from './experiment/outcome.ts';
import { firstWorker } from './workers.ts';

export const experiment = signal<Experiment>({ scenario: 'split-classic', edits: [] });
/** What runs in the frame beside it, where two are compared. */
export const beside = signal<Experiment | undefined>(undefined);
/** What came out; nothing while it is still computed. */
export const outcome = signal<Outcome | undefined>(undefined);
/** The scenarios that there are. */
export const catalogue = signal<Extract<FromWorker, { is: 'ready' }>['scenarios']>([]);
/** What the person who shared the run saw of it. */
const promised = signal<Provenance | undefined>(undefined);
/** How this run relates to the one that was shared. */
export const comparison = computed(() => promised.value && outcome.value && compareWithRecorded(promised.value, outcome.value.digest));

const worker = firstWorker();
const asked = new Map<number, (found: Extract<FromWorker, { is: 'history' }>) => void>();
/** Play again what was asked for last, and what could be played last. */
let wanted: (() => void) | undefined;
let good: typeof wanted;
/** Whether that is a file, which is shown from its beginning as soon as it turns out to be one. */
let isFile = false;
let run = 0;
let asks = 0;
const ask = (message: ToWorker): void => worker.postMessage(message);

worker.addEventListener('message', ({ data }: MessageEvent<FromWorker>) => {
  if (data.is === 'history') {
    asked.get(data.ask)?.(data);
    asked.delete(data.ask);
  } else if (data.is !== 'searched' && data.is !== 'awake' && (data.is === 'ready' || data.run === run)) hear(data);
});

function hear(message: Exclude<FromWorker, { is: 'awake' | 'history' | 'searched' }>): void {
  const nowMs = performance.now();
  switch (message.is) {
    case 'ready':
      catalogue.value = message.scenarios;
      break;
    case 'frames':
      good = wanted;
      if (isFile) toStart();
      isFile = false;
      batch(() => {
        for (const frame of message.frames) store.apply(frame, nowMs);
        store.connection.value = { is: 'live' };
        if (drawn !== run) store.look(nowMs);
      });
      reach.uptoUs = message.uptoUs;
      wake();
      if (drawn !== run) sayDrawn(run);
      break;
    case 'over':
      reach.isOver = true;
      outcome.value = message.outcome;
      break;
    case 'wrong':
      // What cannot be done is said, and all else stays as it was.
      // A run that fails after its first frames is not played again: it would fail for ever.
      if (good === wanted) good = undefined;
      good?.();
      labErrors.value = message.errors;
      askForCatalogue();
      break;
  }
}

/** Which scenarios there are. It is asked once the first run is on the screen, which would have to wait for the answer otherwise. */
const askForCatalogue = (): void => {
  if (catalogue.peek().length === 0) ask({ is: 'hello' });
};

/** The run of which the worker knows that it is on the screen. */
let drawn = 0;
function sayDrawn(of: number): void {
  drawn = of;
  requestAnimationFrame(() =>
    setTimeout(() => {
      ask({ is: 'drawn', run: of });
      askForCatalogue();
    }),
  );
}

function begin(again: () => void): void {
  run += 1;
  wanted = again;
  isFile = false;
  reach.isOver = false;
  batch(() => {
    outcome.value = undefined;
    labErrors.value = [];
    recording.value = undefined;
  });
}

function beginning(): Beginning {
  const showUs = store.playback.at(performance.now());
  return { run, showUs, untilUs: neededUs(showUs, store.playback.speed.peek()), eastMinutes: east() };
}

/** Plays an experiment, and goes on from the instant that is shown. */
function play(next: Experiment): void {
  const recorded = promised.peek();
  begin(() => {
    promised.value = recorded;
    play(next);
  });
  experiment.value = next;
  ask({ is: 'run', ...beginning(), experiment: next });
}

function toStart(): void {
  reach.seenUs = 0;
  store.playback.play(0, 1, performance.now());
}

/** Another one, from its beginning. */
export function open(shared: Shared): void {
  toStart();
  load(shared);
}

/** Another one, from the instant that is shown. */
function load(shared: Shared): void {
  const { recorded, ...next } = shared;
  promised.value = recorded;
  beside.value = undefined;
  play(next);
}

/** A file of a run that was saved, or of a history that was recorded. One that is neither leaves all as it was. */
export async function openFile(file: File): Promise<void> {
  if (file.size > maxHistoryBytes) return showError(fileTooLarge(file.name));
  try {
    const text = decodeText(new Uint8Array(await file.arrayBuffer()));
    const read = readSavedRun(text, file.name) ?? (await loadHistoryReader()).readHistory(text, file.name, { isForLabView: true });
    if (!read.ok) {
      showError(read.error);
      return;
    }
    if ('shared' in read) load(read.shared);
    else playRecording(file.name, read.file);
    isFile = true;
  } catch (error) {
    showError(`Cannot open ${file.name}: ${(error as Error).message}`);
  }
}

function showError(error: string): void {
  labErrors.value = [error];
}

/** The reader brings every event schema with it, so it is not part of the first page. */
export const loadHistoryReader = (): Promise<typeof import('../../../shared/formats/history-reader.ts')> =>
  import('../../../shared/formats/history-reader.ts');

/** A history that was recorded: it can be looked at, but nothing can be done to it. */
function playRecording(name: string, file: HistoryFile): void {
  begin(() => playRecording(name, file));
  recording.value = name;
  ask({ is: 'recording', ...beginning(), file });
}

/** What was done is changed, also in the run beside this one, where it was the same: the two stay one thing apart. */
function redo(edits: Experiment['edits']): void {
  promised.value = undefined;
  const [now, other] = [experiment.peek(), beside.peek()];
  if (other?.edits.join() === now.edits.join()) beside.value = { ...other, edits };
  play({ ...now, edits });
}
export const undo = (): void => redo(experiment.peek().edits.slice(0, -1));
export const without = (line: number): void => redo(experiment.peek().edits.toSpliced(line, 1));

/** Something is done, in the words of the command line, at the instant that is shown or at another. Answers its number. */
export function edit(line: string, atUs = store.playback.at(performance.now())): number {
  const { edits } = experiment.peek();
  redo([...edits, `${Math.round(atUs)}us ${line}`]);
  return edits.length + 1;
}

/** The worker gets ready for what may be done next, and follows the playhead for that. */
let toldUs = 0;
setInterval(() => {
  const showUs = store.playback.at(performance.now());
  if (showUs === toldUs || document.hidden) return;
  toldUs = showUs;
  ask({ is: 'shown', showUs });
}, 500);

inPage.history = (fromUs, toUs) =>
  new Promise((resolve) => {
    asks += 1;
    asked.set(asks, resolve);
    ask({ is: 'history', ask: asks, fromUs, toUs });
  });

inPage.command = ({ verb, args, atUs }) => {
  const [number] = args;
  if (verb === 'heal' && typeof number === 'number') without(number - 1);
  else if (verb === 'calm') undo();
  else return { ok: true, fault: edit([verb, ...args].join(' '), atUs) };
  return { ok: true };
};

/** Opens what the address says, now and whenever another one is pasted, and keeps the address true. */
export async function followRun(otherwise: Shared): Promise<void> {
  /** The run that is played in place of an unreadable URL. That URL stays in the address bar, so that it can be opened elsewhere. */
  let unreadableRun: number | undefined;
  // If the first run is refused by the worker, there is no earlier one to go back to.
  good = () => {
    load(otherwise);
    unreadableRun = run;
  };
  const go = async (begins: (shared: Shared) => void, fragment: string): Promise<void> => {
    const { run: text, atUs } = parsePlace(fragment);
    if (text !== undefined && text === runText.peek() && run > 0) return;
    // Until it is computed the address is written all the same, and would lose the run.
    runText.value = text;
    const read = text === undefined ? undefined : await unpacked(text);
    batch(() => {
      (atUs === undefined ? begins : load)(read?.ok ? read.shared : otherwise);
      if (read?.ok !== false) return;
      showError(read.error);
      unreadableRun = run;
    });
  };
  // The page may have written its own address since then.
  addEventListener('hashchange', ({ newURL }) => void go(open, new URL(newURL).hash));
  await go(load, location.hash);
  effect(() => {
    let isPast = false;
    // What was done is in it at once, also while it is still computed what comes of it.
    const shared = { ...experiment.value, recorded: outcome.value === undefined ? promised.value : provenanceOf(outcome.value.digest) };
    if (recording.value !== undefined) runText.value = undefined;
    else if (run !== unreadableRun)
      void packed(shared).then((text) => {
        if (!isPast) runText.value = text;
      });
    return () => {
      isPast = true;
    };
  });
}
