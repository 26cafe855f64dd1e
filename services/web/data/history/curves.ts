/**
 * The clocks' values over time, for charts. They come from the snapshots, so they exist for every instant that the
 * playhead can show, however far ahead a simulated run has been computed. The console's backlog adds the minute before
 * the page connected.
 */

import { pointsOf } from '../../../../shared/monitor/frames/curves.ts';
import type { CurvePoints, PastFrame } from '../../../../shared/monitor/frames/live-frames.ts';
import { retentionUs } from './series.ts';
import { maxIntervalUs, type SnapshotHistory } from './snapshots.ts';

export interface CurveSample {
  readonly atUs: number;
  /** In the order of the cluster's nodes. */
  readonly points: readonly CurvePoints[];
}

export class Curves {
  readonly #snapshots: SnapshotHistory;
  #backlog: readonly CurveSample[] = [];

  constructor(snapshots: SnapshotHistory) {
    this.#snapshots = snapshots;
  }

  /** The console sends a backlog after each reconnection too, which fills the gap in the snapshots. */
  addBacklog({ atUs: times, nodes }: PastFrame): void {
    const added = times.map((atUs, i) => ({
      atUs,
      points: nodes.map(({ errorUs, deviationUs, boundUs, driftPpm }) => ({
        errorUs: errorUs[i] ?? null,
        deviationUs: deviationUs[i] ?? null,
        boundUs: boundUs[i] ?? null,
        driftPpm: driftPpm[i] ?? null,
      })),
    }));
    const [firstUs = Number.POSITIVE_INFINITY] = times;
    const oldestUs = (times.at(-1) ?? 0) - retentionUs;
    this.#backlog = [...this.#backlog.filter(({ atUs }) => atUs < firstUs && atUs > oldestUs), ...added];
  }

  /** Call this before the snapshots are cleared, if the curves are to stay. */
  copySnapshots(): void {
    this.#backlog = this.between(0, Number.POSITIVE_INFINITY);
  }

  clearBacklog(): void {
    this.#backlog = [];
  }

  /** Returns the newest sample up to `atUs`, unless it is too old to stand for that instant. */
  at(atUs: number): CurveSample | undefined {
    return this.between(atUs - maxIntervalUs, atUs).at(-1);
  }

  /** Oldest first. Both limits are included. */
  between(fromUs: number, toUs: number): readonly CurveSample[] {
    const own = this.#snapshots
      .between(fromUs, toUs)
      .map(({ atUs, state }) => ({ atUs, points: state.nodes.map(pointsOf) }));
    return [...this.#backlog, ...own]
      .filter(({ atUs }) => atUs >= fromUs && atUs <= toUs)
      .sort((a, b) => a.atUs - b.atUs)
      .filter(({ atUs }, i, all) => atUs !== all[i - 1]?.atUs);
  }
}
