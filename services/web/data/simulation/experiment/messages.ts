/** The messages between the web UI and its simulation worker. */

import type { HistoryFile, HistoryHeader } from '../../../../../shared/histories/file/history.ts';
import type { RunInfo } from '../../../../../shared/histories/file/run-record.ts';
import type { ConsoleEvent, HelloFrame, ServerFrame } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { EditAnswers } from './answers.ts';
import type { Experiment } from './experiment.ts';
import type { RunResult } from './result.ts';
import type { SearchOutcome, SearchRequest } from './search.ts';

export interface RunRequest {
  readonly run: number;
  /**
   * The time on the screen. The worker sends no frames (updates for the web UI) until it has computed the run up to
   * `untilUs`, which is a little later.
   */
  readonly showUs: number;
  readonly untilUs: number;
  readonly eastMinutes: number;
}
export type ToWorker =
  /** The worker loads the built-in scenarios, and answers with `ready`. */
  | { readonly is: 'hello' }
  /** The worker answers with `awake`. */
  | { readonly is: 'wake' }
  /** Tells the worker which time is on the screen. */
  | { readonly is: 'shown'; readonly showUs: number }
  /** The first frames of the run are on the screen. */
  | { readonly is: 'drawn'; readonly run: number }
  | { readonly is: 'search'; readonly wanted: SearchRequest }
  | (RunRequest & { readonly is: 'run'; readonly experiment: Experiment })
  | (RunRequest & { readonly is: 'recording'; readonly file: HistoryFile })
  | { readonly is: 'history'; readonly ask: number; readonly fromUs: number; readonly toUs: number };

export type FromWorker =
  /** The worker has started, so the web UI may now block its own thread. */
  | { readonly is: 'awake' }
  | { readonly is: 'searched'; readonly found: SearchOutcome }
  /** `scenarios` are those whose faults can be injected into this run. */
  | { readonly is: 'ready'; readonly run: number; readonly scenarios: HelloFrame['scenarios'] }
  | {
      readonly is: 'frames';
      readonly run: number;
      readonly uptoUs: number;
      readonly endUs: number;
      readonly frames: readonly ServerFrame[];
      readonly answers: EditAnswers;
    }
  | { readonly is: 'over'; readonly run: number; readonly outcome: RunResult }
  | { readonly is: 'wrong'; readonly run: number; readonly errors: readonly string[]; readonly answers: EditAnswers }
  | {
      readonly is: 'history';
      readonly ask: number;
      readonly events: readonly ConsoleEvent[];
      readonly header: HistoryHeader<RunInfo>;
    };
