/** What the page and its worker say to each other. */
import type { HistoryFile, HistoryHeader } from '../../../../shared/formats/history.ts';
import type { RunInfo } from '../../../../shared/formats/run-record.ts';
import type { ConsoleEvent, ServerFrame } from '../../../console/protocol/live-frames.ts';
import type { Experiment } from './experiment.ts';
import type { Outcome } from './outcome.ts';
import type { Found, Wanted } from './search.ts';

export interface Beginning {
  readonly run: number;
  /** The instant that the page shows, and a little later: it wants to hear of nothing before all up to there can be told. */
  readonly showUs: number;
  readonly untilUs: number;
  readonly eastMinutes: number;
}
/** Of a run that the page will ask for, all up to an instant. */
export interface Expected {
  readonly experiment: Experiment;
  readonly untilUs: number;
}
export type ToWorker =
  /** Answered by `ready`. */
  | { readonly is: 'hello' }
  /** Answered by `awake`. What the page will want to see first is computed before the page can ask for it. */
  | { readonly is: 'wake'; readonly first?: Expected }
  /** The instant that the page shows by now. */
  | { readonly is: 'shown'; readonly showUs: number }
  /** What it was told first of a run is on the screen. */
  | { readonly is: 'drawn'; readonly run: number }
  | { readonly is: 'search'; readonly wanted: Wanted }
  | (Beginning & { readonly is: 'run'; readonly experiment: Experiment })
  | (Beginning & { readonly is: 'recording'; readonly file: HistoryFile })
  | { readonly is: 'history'; readonly ask: number; readonly fromUs: number; readonly toUs: number };

export type FromWorker =
  /** It runs, and needs the page for nothing more. */
  | { readonly is: 'awake' }
  | { readonly is: 'searched'; readonly found: Found }
  | { readonly is: 'ready'; readonly scenarios: readonly { readonly name: string; readonly title: string }[] }
  | { readonly is: 'frames'; readonly run: number; readonly uptoUs: number; readonly frames: readonly ServerFrame[] }
  | { readonly is: 'over'; readonly run: number; readonly outcome: Outcome }
  | { readonly is: 'wrong'; readonly run: number; readonly errors: readonly string[] }
  | { readonly is: 'history'; readonly ask: number; readonly events: readonly ConsoleEvent[]; readonly header: HistoryHeader<RunInfo> };
