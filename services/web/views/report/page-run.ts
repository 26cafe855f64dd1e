/** The run that the page has, and what the student has chosen for its report. */
import { signal } from '@preact/signals';
import type { Episode } from '../../../../shared/monitor/journal/episodes.ts';
import type { Choices } from '../../../../shared/teaching/report/report.ts';
import { captureRun, type ReportedRun } from '../../../../shared/teaching/report/run.ts';
import { recording } from '../../data/playback/run-progress.ts';
import { store } from '../../data/state/model.ts';
import { isSimulated } from '../../data/state/simulated.ts';
import { keyOf, readNote } from '../../data/storage/notes.ts';
import { storage } from '../../data/storage/storage.ts';

/** Returns `undefined` if nothing has happened yet. */
export function capturePageRun(): ReportedRun | undefined {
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
  return run.endUs > run.startUs ? run : undefined;
}

const leftOut = signal<Readonly<Record<string, boolean>>>({});

export const choices: Choices = {
  isLeftOut: (episode) => leftOut.value[keyOf(episode)] === true,
  noteOf: (episode) => readNote(storage.tab, episode),
};

export function include(episode: Episode, isIncluded: boolean): void {
  leftOut.value = { ...leftOut.peek(), [keyOf(episode)]: !isIncluded };
}
