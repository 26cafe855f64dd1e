/**
 * Records each switch of algorithms, so that a saved history can list all switches even after the console has dropped
 * their events.
 */

import type { TrueTime } from '../core/time.ts';
import { addSwitch, type Switch } from '../histories/file/run-record.ts';
import { isLockRestart } from '../runtime/node/setup.ts';

/** Limits the console's memory use if a script switches algorithms very often. The oldest switches are dropped. */
const maxSwitches = 1_000;

export class SwitchLog {
  #observed: readonly Switch[] = [];
  #announced: readonly Switch[] = [];
  #initial: Omit<Switch, 'trueUs'> | undefined;

  observe(applied: Switch): void {
    this.#observed = addSwitch(this.#observed, applied).slice(-maxSwitches);
  }

  /**
   * Records the algorithms that a node reports when it connects. The node may already have dropped the event of the
   * switch that selected them.
   */
  announce(running: Omit<Switch, 'trueUs'>): void {
    if (running.number === 0) this.#initial = running;
    else this.#announced = addSwitch(this.#announced, { ...running, trueUs: 0 as TrueTime }).slice(-maxSwitches);
  }

  get endsWithLockRestart(): boolean {
    const [last, before = this.#initial] = this.all.toReversed();
    return last !== undefined && isLockRestart(last, before);
  }

  /** A switch that is known only from `announce` has no known time. It comes first, with time 0. */
  get all(): readonly Switch[] {
    return this.#announced
      .reduce(addSwitch, this.#observed)
      .toSorted((a, b) => a.trueUs - b.trueUs || a.number - b.number);
  }
}
