/** The contents of a journal. The web UI imports these types, but not the code that cuts a history. */

import type { ClockSample, CloseUp, Convergence } from './clock-episodes.ts';
import type { Change } from './entries.ts';
import type { Election, Partition, Switch } from './leader-episodes.ts';
import type { LockEpisode } from './lock-episodes.ts';

export * from './clock-episodes.ts';
export * from './entries.ts';
export type * from './leader-episodes.ts';
export type * from './lock-episodes.ts';

export type Episode = Convergence | Election | LockEpisode | Partition | Switch;
export type EpisodeKind = Episode['kind'];

/** The clocks of the whole run. Each sample's time is a multiple of `intervalUs`. */
export interface OffsetCurve {
  readonly intervalUs: number;
  readonly samples: readonly ClockSample[];
  /** The newest one for each clock algorithm, discipline and period, oldest first. */
  readonly closeUps?: readonly CloseUp[];
}

/** A journal, or the part of it that a reader lacks. */
export interface JournalPart {
  readonly episodes: readonly Episode[];
  readonly changes: readonly Change[];
  readonly curve: OffsetCurve;
}
