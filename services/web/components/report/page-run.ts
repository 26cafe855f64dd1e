/** The run that the page has, and what the student has chosen for its report. */
import { hash } from '../../../../shared/core/random.ts';
import { captureRun, type ReportedRun } from '../../../../shared/teaching/report/run.ts';
import { simulatorApi } from '../../data/connection/api.ts';
import { recording } from '../../data/playback/run-progress.ts';
import { store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { notesOf, type RunNotes } from '../../data/storage/notes.ts';
import { storage } from '../../data/storage/storage.ts';

export interface PageRun extends ReportedRun {
  /** The student's notes are stored under this name. */
  readonly id: string;
}

/** Returns `undefined` if nothing has happened yet. */
export function capturePageRun(): PageRun | undefined {
  const hello = store.hello.peek();
  if (hello === undefined) return undefined;
  const isRecording = recording.peek() !== undefined;
  const cluster = {
    nodes: hello.cluster,
    runtime: isRecording ? undefined : hello.world,
    wall: isSimulated ? undefined : hello,
    setup: store.shown.peek()?.setup ?? null,
    hasFixedLeader: hello.hasFixedLeader,
    missing: hello.missing,
  };
  // A simulation is computed ahead of what the student has watched.
  const untilUs = isSimulated && !isRecording ? store.playback.live(performance.now()) : undefined;
  const run = captureRun(store.journal, cluster, untilUs);
  const id = store.journal.run?.id ?? `simulated-${hash(simulatorApi.identify?.() ?? '')}`;
  return run.endUs > run.startUs ? { ...run, id } : undefined;
}

export const choicesOf = ({ id }: PageRun): RunNotes => notesOf(storage, id);
