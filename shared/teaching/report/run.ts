/** What the report and the table of offsets are written from. */

import { type WallClock, wallTimeAt } from '../../core/wall-clock.ts';
import type { Episode, JournalPart } from '../../monitor/facts/episodes.ts';
import type { Gap, Journal } from '../../monitor/facts/journal.ts';
import type { RuntimeName, SetupView } from '../../monitor/frames/live-frames.ts';
import { formatTimeOfDay } from '../../monitor/sentences/format.ts';
import { labelNodes } from '../../monitor/steps/node-labels.ts';
import type { NodeLabels } from '../../monitor/steps/story.ts';

export interface ReportedCluster {
  readonly nodes: Parameters<typeof labelNodes>[0];
  /** A recording has none. */
  readonly runtime?: RuntimeName | undefined;
  /** Only a running cluster has one. */
  readonly wall?: WallClock | undefined;
  /** For a journal whose episodes name no algorithms. */
  readonly setup: SetupView | null;
  readonly hasFixedLeader?: boolean | undefined;
  /** Sentences that say what a history file lacks. */
  readonly missing?: readonly string[] | undefined;
}

/** It does not change with its journal. Times are in microseconds of true time. */
export interface ReportedRun extends ReportedCluster, JournalPart, Pick<Journal, 'droppedEpisodes' | 'droppedChanges'> {
  readonly nodeLabels: NodeLabels;
  readonly startUs: number;
  readonly endUs: number;
  readonly gaps: readonly Gap[];
  /** Whether a part of its stored journal could not be read. */
  readonly isDamaged: boolean;
}

/** Leaves out what begins after `untilUs`. */
export function captureRun(journal: Journal, cluster: ReportedCluster, untilUs = Number.MAX_VALUE): ReportedRun {
  const changes = journal.changes.filter(({ fromUs }) => fromUs <= untilUs);
  // An episode can begin before a command has reached all its nodes.
  const withWholeCause = (episode: Episode): Episode => {
    const cause = changes.find(({ id }) => id === episode.cause?.id);
    return cause === undefined ? episode : { ...episode, cause };
  };
  const episodes = journal.episodes.filter(({ fromUs }) => fromUs <= untilUs).map(withWholeCause);
  const samples = journal.curve.samples.filter(({ atUs }) => atUs <= untilUs);
  const closeUps = journal.curve.closeUps?.filter(({ fromUs }) => fromUs <= untilUs) ?? [];
  const curve = { ...journal.curve, samples, closeUps };
  const timesUs = [
    ...episodes.flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
    ...changes.map(({ fromUs }) => fromUs),
    ...curve.samples.map(({ atUs }) => atUs),
  ].sort((a, b) => a - b);
  const span = { startUs: timesUs[0] ?? 0, endUs: timesUs.at(-1) ?? 0 };
  const dropped = { droppedEpisodes: journal.droppedEpisodes, droppedChanges: journal.droppedChanges };
  const { gaps = [], isDamaged = false } = journal.run ?? {};
  return {
    ...cluster,
    ...span,
    ...dropped,
    gaps,
    isDamaged,
    nodeLabels: labelNodes(cluster.nodes),
    episodes,
    changes,
    curve,
  };
}

/** In UTC, as the log has it: `19:48:52.314`. */
export const timeOfDayIn = ({ wall }: ReportedRun, atUs: number): string | undefined =>
  wall && formatTimeOfDay(wallTimeAt(wall, atUs), 0);
