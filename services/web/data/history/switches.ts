/** The switches of algorithms that the snapshots have shown. Times are in microseconds of true time. */
import type { SetupView } from '../../../console/protocol/live-frames.ts';

export class Switches {
  #setups: { readonly fromUs: number; readonly setup: SetupView }[] = [];

  add(setup: SetupView | null, fromUs: number): void {
    if (setup !== null && setup.number !== this.#setups.at(-1)?.setup.number) this.#setups.push({ fromUs, setup });
  }

  /** Returns `undefined` for a time before the page opened, if there had been a switch by then. */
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
