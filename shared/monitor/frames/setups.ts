/**
 * The setups that the snapshots have shown. The console sends its list to each new viewer, so a page shows the same
 * whenever it was opened. Times are in microseconds of true time.
 */
import type { SetupView, TimedSetup } from './live-frames.ts';

export class Setups {
  readonly #limit: number;
  #setups: readonly TimedSetup[] = [];

  /** Retains the newest `limit` setups. A page needs all of them to replay a saved run. */
  constructor(limit = Number.POSITIVE_INFINITY) {
    this.#limit = limit;
  }

  get all(): readonly TimedSetup[] {
    return this.#setups;
  }

  add(setup: SetupView | null, fromUs: number): void {
    if (setup !== null && setup.number !== this.#setups.at(-1)?.setup.number)
      this.#setups = [...this.#setups, { fromUs, setup }].slice(-this.#limit);
  }

  /** Takes over the console's list. A restarted console lacks the setups before its start, so those stay. */
  addBacklog(backlog: readonly TimedSetup[]): void {
    const sinceUs = backlog[0]?.fromUs ?? Number.POSITIVE_INFINITY;
    this.#setups = this.#setups.filter(({ fromUs }) => fromUs < sinceUs);
    for (const { setup, fromUs } of backlog) this.add(setup, fromUs);
  }

  /** Returns `undefined` for a time before the list begins, if there had been a switch by then. */
  setupAt(atUs: number): SetupView | undefined {
    return this.#setups.findLast(({ fromUs, setup }, i) => fromUs <= atUs || (i === 0 && setup.number === 0))?.setup;
  }

  /** When a part last got another algorithm, up to `atUs`. */
  lastUs(part: 'clock' | 'election' | 'mutex', atUs: number): number {
    const last = this.#setups.findLast(
      ({ fromUs, setup }, i, all) => i > 0 && fromUs <= atUs && setup[part] !== all[i - 1]?.setup[part],
    );
    return last?.fromUs ?? Number.NEGATIVE_INFINITY;
  }

  clear(): void {
    this.#setups = [];
  }
}
