/**
 * What breaks which assumption: only this and the files of `observer/` know.
 *
 * Each event either breaks one at an instant, or begins or ends a breach. What is suspected and lives, what is lost, what comes late, and
 * a clock that jumps are told by the truth that worlds record, never by what an algorithm makes of it: a lock that takes back a grant too
 * early is no excuse for itself.
 */
import { clocks } from './observer/clocks.ts';
import { cutsOf } from './observer/cuts.ts';
import { links } from './observer/links.ts';
import { Monitor } from './observer/monitor.ts';
import { processes } from './observer/processes.ts';
import { sections } from './observer/sections.ts';
import type { Fold } from './rule.ts';

export class Observer extends Monitor {
  readonly #cuts = cutsOf(this);
  /** To be told of each event before the cluster is. */
  readonly folds: readonly Fold[] = [this.#cuts.on, processes(this, this.#cuts), links(this), clocks(this), sections(this, this.#cuts)];
}
