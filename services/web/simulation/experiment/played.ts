/** A run as the page gets it: computed here, or recorded elsewhere. */
import type { HistoryHeader } from '../../../../shared/formats/history.ts';
import type { RunInfo } from '../../../../shared/formats/run-record.ts';
import type { Judgement, Run } from '../../../../shared/scenario/scenario.ts';
import type { ConsoleEvent, ServerFrame } from '../../../console/protocol/live-frames.ts';

export interface Played {
  readonly uptoUs: number;
  readonly isOver: boolean;
  /** What there is to judge once it is over. */
  readonly run: Run;
  /** For a history that is saved from this run. */
  readonly header: HistoryHeader<RunInfo>;
  judge(): Judgement;
  hello(epoch: number, eastMinutes: number): ServerFrame;
  /** The next tenth of a second, and what a page is told of it. */
  tick(): readonly ServerFrame[];
  /** All that was told of a span of true time. */
  between(fromUs: number, toUs: number): readonly ConsoleEvent[];
}
