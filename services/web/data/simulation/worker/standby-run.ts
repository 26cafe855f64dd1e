/**
 * A second simulation of the same experiment, kept just behind the playhead. The simulator cannot go back in time. So
 * when the user adds a command, the new run continues from this copy instead of from the start.
 */

import type { ServerFrame } from '../../../../../shared/monitor/frames/live-frames.ts';
import type { Scenario } from '../../../../../shared/scenarios/scenario.ts';
import { type Experiment, parseEdit, prepareExperiment } from '../experiment/experiment.ts';
import { SimulatedCluster } from './cluster.ts';

/**
 * How far the standby run stays behind the playhead. The user can then still drop a message that was sent a moment ago.
 */
export const standbyLagUs = 300_000;

export class StandbyRun {
  readonly #experiment: Experiment;
  readonly #scenarios: readonly Scenario[];
  readonly #cluster: SimulatedCluster;
  /** The frames (updates for the web UI) so far, without the `hello` frame. */
  readonly #frames: ServerFrame[] = [];

  /** Throws if the experiment is invalid. */
  constructor(experiment: Experiment, scenarios: readonly Scenario[]) {
    const found = prepareExperiment(experiment, scenarios);
    if (!found.ok) throw new Error(found.errors.join());
    this.#experiment = experiment;
    this.#scenarios = scenarios;
    this.#cluster = new SimulatedCluster(found);
  }

  get uptoUs(): number {
    return this.#cluster.uptoUs;
  }

  /** Advances towards `untilUs` while `hasTime` returns true. Returns whether it got there. */
  advance(untilUs: number, hasTime: () => boolean): boolean {
    while (this.uptoUs < untilUs && !this.#cluster.isOver) {
      if (!hasTime()) return false;
      this.#frames.push(...this.#cluster.tick());
    }
    return true;
  }

  /**
   * Returns the cluster and its frames if this simulation can continue as `next`. That is so if `next` is the same
   * experiment, or if `next` only adds one edit whose time this simulation has not reached yet.
   */
  continueWith(
    next: Experiment,
  ): { readonly cluster: SimulatedCluster; readonly frames: readonly ServerFrame[] } | undefined {
    if (JSON.stringify(next) === JSON.stringify(this.#experiment))
      return { cluster: this.#cluster, frames: this.#frames };
    const line = next.edits.at(-1);
    if (
      line === undefined ||
      JSON.stringify({ ...next, edits: next.edits.slice(0, -1) }) !== JSON.stringify(this.#experiment)
    )
      return undefined;
    const edit = parseEdit(line, this.#cluster.run.scenario, this.#scenarios);
    if (typeof edit === 'string' || edit.at <= this.uptoUs) return undefined;
    this.#cluster.applyEdit(edit);
    return { cluster: this.#cluster, frames: this.#frames };
  }
}
