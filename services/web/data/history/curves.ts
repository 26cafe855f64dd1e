/**
 * The clocks' values over time, for charts. They come from the snapshots, so they exist for every instant that the
 * playhead can show, however far ahead a simulated run has been computed. The console's backlog adds the minute before
 * the page connected.
 */

import type { PastFrame } from '../../../../shared/monitor/frames/live-frames.ts';
import { type CurveSample, sampleOf } from '../../../../shared/monitor/recent-curves.ts';
import { retentionUs } from './series.ts';
import type { SnapshotHistory } from './snapshots.ts';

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
      points: nodes.map(({ errorUs, deviationUs, boundUs, driftPpm, earlyCorrections }) => ({
        errorUs: errorUs[i] ?? null,
        deviationUs: deviationUs[i] ?? null,
        boundUs: boundUs[i] ?? null,
        driftPpm: driftPpm[i] ?? null,
        earlyCorrections: earlyCorrections[i] ?? null,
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

  /** Oldest first. Both limits are included. */
  between(fromUs: number, toUs: number): readonly CurveSample[] {
    return [...this.#backlog, ...this.#snapshots.between(fromUs, toUs).map(sampleOf)]
      .filter(({ atUs }) => atUs >= fromUs && atUs <= toUs)
      .sort((a, b) => a.atUs - b.atUs)
      .filter(({ atUs }, i, all) => atUs !== all[i - 1]?.atUs);
  }
}
