/** The last runs that were played to their end. What is taken back is one of them, and is shown again at once. */
import type { ServerFrame } from '../../../console/protocol/live-frames.ts';
import type { Experiment } from '../experiment/experiment.ts';
import type { Outcome } from '../experiment/outcome.ts';
import type { Played } from '../experiment/played.ts';

interface Run {
  readonly played: Played;
  /** All that a page is told of it, after its greeting. */
  readonly frames: readonly ServerFrame[];
  readonly outcome: Outcome;
}

/** Each takes some megabytes. */
const most = 4;

export class Finished {
  readonly #runs = new Map<string, Run>();

  keep(experiment: Experiment, run: Run): void {
    this.#runs.set(JSON.stringify(experiment), run);
    for (const oldest of this.#runs.keys()) if (this.#runs.size > most) this.#runs.delete(oldest);
  }

  find(experiment: Experiment): Run | undefined {
    return this.#runs.get(JSON.stringify(experiment));
  }
}
