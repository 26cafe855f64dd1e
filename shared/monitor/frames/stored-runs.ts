/** The responses of `GET /api/runs` and `GET /api/journal`. */

import type { WallClock } from '../../core/wall-clock.ts';
import { Journal, type JournalUpdate } from '../facts/journal.ts';
import type { HelloFrame, RuntimeName, SetupView } from './live-frames.ts';

export interface RunContents {
  readonly members: number;
  /** The titles for the clocks, the election and the lock, such as `Bully then Ring` after a switch. */
  readonly algorithms: readonly string[];
  readonly firstFaults: readonly string[];
  readonly faultCount: number;
}

export interface RunSummary extends RunContents {
  readonly id: string;
  /** In microseconds since 1970. */
  readonly startedUs: number;
  readonly lengthUs: number;
}

/** A journal, with what a report needs to know of its cluster. */
export interface ClusterJournal {
  readonly journal: Journal;
  readonly nodes: HelloFrame['cluster'];
  readonly runtime: RuntimeName;
  readonly wall: WallClock | undefined;
  readonly setup: SetupView | null;
}

/** The episodes can have many megabytes, so each has a line of its own. */
export function* formatJournalLines(source: ClusterJournal): Generator<string> {
  const { journal, wall, ...cluster } = source;
  const { episodes, changes, curve, droppedEpisodes, run } = journal;
  for (const line of [{ ...wall, ...cluster, run, droppedEpisodes, changes, curve }, ...episodes])
    yield `${JSON.stringify(line)}\n`;
}

export function parseJournalLines(text: string): ClusterJournal {
  const [first, ...episodes] = text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line));
  const { nodes, runtime, setup, wallUs, wallJumps, ...contents } = first;
  const journal = new Journal();
  journal.add({ ...contents, episodes } as JournalUpdate);
  return { journal, nodes, runtime, setup, wall: { wallUs, wallJumps } };
}
