/**
 * The pictures of the last ten minutes, to look back at: each shows the cluster at one instant of true time. Of those that are older than two
 * minutes one a second is kept.
 */
import type { StateView } from '../../console/protocol/live-frames.ts';
import { rememberedUs, Series } from './series.ts';

export interface Moment {
  readonly atUs: number;
  readonly state: StateView;
}

const denseUs = 120_000_000;
const secondUs = 1_000_000;
/** The first picture of a run comes no later than this. */
const beginningUs = 250_000;

const instant = ({ atUs }: Moment): number => atUs;

export class Moments {
  readonly #older = new Series(instant, 20);
  readonly #recent = new Series(instant, 30);

  /** As far back as they tell of: where the first of a run is kept, nothing was before it. */
  get sinceUs(): number {
    const firstUs = this.#older.firstUs ?? this.#recent.firstUs ?? 0;
    return firstUs > beginningUs ? firstUs : 0;
  }

  get last(): Moment | undefined {
    return this.#recent.get(this.#recent.length - 1);
  }

  push(moment: Moment): void {
    if (moment.atUs <= (this.last?.atUs ?? Number.NEGATIVE_INFINITY)) return;
    this.#recent.insert(moment);
    for (const old of this.#recent.forget(moment.atUs - denseUs).flatMap(({ items }) => items()))
      if (this.#older.countUpTo(old.atUs - secondUs) === this.#older.length) this.#older.insert(old);
    this.#older.forget(moment.atUs - rememberedUs);
  }

  clear(): void {
    this.#older.clear();
    this.#recent.clear();
  }

  /** The newest picture that is no later than `atUs`; the first there is for an instant before all of them. */
  at(atUs: number): Moment | undefined {
    return this.between(atUs, atUs)[0];
  }

  /** All of a span of true time, and the last before it and the first after it. */
  between(fromUs: number, toUs: number): readonly Moment[] {
    const [from, to] = [this.#countUpTo(fromUs) - 1, this.#countUpTo(toUs) + 1];
    const { length } = this.#older;
    return [...this.#older.slice(from, to), ...this.#recent.slice(from - length, to - length)];
  }

  #countUpTo(atUs: number): number {
    return this.#older.countUpTo(atUs) + this.#recent.countUpTo(atUs);
  }
}
