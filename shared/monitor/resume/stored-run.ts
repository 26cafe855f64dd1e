/** What one console leaves to the next. Times are in microseconds of true time. */

import type { Verdict } from '../../checkers/verdict.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { Journal } from '../facts/journal.ts';
import type { SetupView } from '../facts/records.ts';
import type { Outline } from '../journal/outline.ts';

export interface Progress {
  /** The journal has the history up to this time. */
  readonly untilUs: number;
  /** It has the elections that began by this time. */
  readonly checkedUntilUs: number;
  readonly setup: SetupView | null;
  /** When each node last reported. */
  readonly reports: readonly { readonly node: NodeId; readonly atUs: number }[];
}

export interface StoredRun {
  readonly journal: Journal;
  readonly outline: Outline;
  readonly progress: Progress;
  /** The verdicts of the invariants that were violated. */
  readonly violations: readonly Verdict[];
}
