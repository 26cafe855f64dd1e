/** The progress and the source of the run that is simulated in the browser. */
import { signal } from '@preact/signals';
import type { RunProgress } from './playhead.ts';

/** The file name, if a recorded history is shown. */
export const recording = signal<string | undefined>(undefined);
/** Whether the first frames of the recording are still to come. Until then, the store has the previous run. */
export const isOpeningRecording = signal(false);
/** Whether the page has asked for the run or the history that its URL names. */
export const hasOpenedUrl = signal(false);
/** `endUs` is the time at which the run will end. */
export const runProgress: RunProgress & { endUs: number } = { uptoUs: 0, endUs: 0, isOver: false, seenUs: 0 };
