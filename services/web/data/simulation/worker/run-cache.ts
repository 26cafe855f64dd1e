/** A cache of the last finished runs, with which the removal of an edit takes about a quarter of the time. */
import type { ServerFrame } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { Experiment } from '../experiment/experiment.ts';
import type { RunResult } from '../experiment/result.ts';
import type { RunSource } from '../experiment/run-source.ts';

interface CachedRun {
  readonly source: RunSource;
  /** All frames (updates for the web UI) of the run, except the first, which is `hello`. */
  readonly frames: readonly ServerFrame[];
  readonly outcome: RunResult;
}

/** Each run takes several megabytes. */
const maxRuns = 4;

export class RunCache {
  readonly #runs = new Map<string, CachedRun>();

  add(experiment: Experiment, run: CachedRun): void {
    this.#runs.set(JSON.stringify(experiment), run);
    for (const oldest of this.#runs.keys()) if (this.#runs.size > maxRuns) this.#runs.delete(oldest);
  }

  find(experiment: Experiment): CachedRun | undefined {
    return this.#runs.get(JSON.stringify(experiment));
  }
}
