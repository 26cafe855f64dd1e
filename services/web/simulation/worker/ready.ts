/**
 * The same run again, as far as the page shows it and no further. What a viewer does next goes on from there, instead of from the start: the
 * simulator cannot be turned back, but a second one can be kept behind the playhead.
 */
import type { Scenario } from '../../../../shared/scenario/scenario.ts';
import type { ServerFrame } from '../../../console/protocol/live-frames.ts';
import { type Experiment, editOf, prepared } from '../experiment/experiment.ts';
import { SimulatedCluster } from './cluster.ts';

/** So far behind the playhead it is kept that what was sent a moment ago can still be dropped. */
export const behindUs = 300_000;

export class Ready {
  readonly #experiment: Experiment;
  readonly #cluster: SimulatedCluster;
  /** What a page has to be told of it, after its greeting. */
  readonly #frames: ServerFrame[] = [];

  /** Of an experiment that can be played. */
  constructor(experiment: Experiment, scenarios: readonly Scenario[]) {
    const found = prepared(experiment, scenarios);
    if (!found.ok) throw new Error(found.errors.join());
    this.#experiment = experiment;
    this.#cluster = new SimulatedCluster(found);
  }

  get uptoUs(): number {
    return this.#cluster.uptoUs;
  }

  /** Plays on towards an instant while `mayGoOn`, and says whether it is there. */
  follow(untilUs: number, mayGoOn: () => boolean): boolean {
    while (this.uptoUs < untilUs && !this.#cluster.isOver) {
      if (!mayGoOn()) return false;
      this.#frames.push(...this.#cluster.tick());
    }
    return true;
  }

  /**
   * The cluster, and what was to be told of it, where `next` is the same run, or the same with one line more, of an instant that is yet to
   * come.
   */
  continued(next: Experiment): { readonly cluster: SimulatedCluster; readonly frames: readonly ServerFrame[] } | undefined {
    if (JSON.stringify(next) === JSON.stringify(this.#experiment)) return { cluster: this.#cluster, frames: this.#frames };
    const line = next.edits.at(-1);
    if (line === undefined || JSON.stringify({ ...next, edits: next.edits.slice(0, -1) }) !== JSON.stringify(this.#experiment)) return undefined;
    const edit = editOf(line, this.#cluster.run.scenario);
    if (typeof edit === 'string' || beginsUs(edit) <= this.uptoUs) return undefined;
    this.#cluster.suffer(edit);
    return { cluster: this.#cluster, frames: this.#frames };
  }
}

const beginsUs = (edit: Exclude<ReturnType<typeof editOf>, string>): number =>
  'frame' in edit ? edit.frame.sent : 'order' in edit ? edit.order.at : Math.min(...edit.deeds.map(({ at }) => at));
