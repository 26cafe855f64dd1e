/** A source of frames (the updates that the web UI displays): a simulation in the worker, or a recorded history. */

import type { HistoryHeader } from '../../../../../shared/histories/file/history.ts';
import type { RunInfo } from '../../../../../shared/histories/file/run-record.ts';
import type { ConsoleEvent, ServerFrame } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { CheckResult, Run } from '../../../../../shared/scenarios/scenario.ts';
import type { EditAnswers } from './answers.ts';

export interface RunSource {
  readonly uptoUs: number;
  /** The time at which the run will end, or has ended. */
  readonly endUs: number;
  readonly isOver: boolean;
  /** Why the run ended early, as a sentence for the user. */
  readonly stopReason?: string | undefined;
  /** The input for the checkers, complete when `isOver` is true. */
  readonly run: Run;
  /** The header of a history that is saved from this run. */
  readonly header: HistoryHeader<RunInfo>;
  /** A recording has none. */
  readonly answers?: EditAnswers;
  check(): CheckResult;
  hello(epoch: number, eastMinutes: number): ServerFrame;
  /** Advances by up to 100 ms and returns the frames for the web UI. */
  tick(): readonly ServerFrame[];
  /** Returns all events in a span of true time. */
  between(fromUs: number, toUs: number): readonly ConsoleEvent[];
}
