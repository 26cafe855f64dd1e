/**
 * Detects broken assumptions. Only this file and those in `shared/checkers/observer/` map events to assumptions.
 *
 * An event breaks an assumption for an instant, or starts or ends a period in which it is broken. False suspicions, lost or late messages and clock
 * jumps are detected from the ground truth that the runtime records, never from an algorithm's own conclusions. Otherwise a lock that revoked a grant
 * too early could explain its own bug.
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
  /** These handlers must receive each event before the cluster does. */
  readonly handlers: readonly Fold[] = [this.#cuts.on, processes(this, this.#cuts), links(this), clocks(this), sections(this, this.#cuts)];
}
