/**
 * The snapshots of the last ten minutes, for rewinding. Each shows the cluster at one instant of true time. Of the
 * snapshots that are older than two minutes, only one a second is kept.
 */
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { retentionUs, Series } from './series.ts';

export interface TimedState {
  readonly atUs: number;
  readonly state: StateView;
}

const denseUs = 120_000_000;
const secondUs = 1_000_000;
/** The first snapshot of a run is no later than this. */
const firstSnapshotUs = 250_000;

const timeOf = ({ atUs }: TimedState): number => atUs;

export class SnapshotHistory {
  readonly #older = new Series(timeOf, 20);
  readonly #recent = new Series(timeOf, 30);

  /** The earliest time covered. It is 0 if the run's first snapshot is still retained. */
  get sinceUs(): number {
    const firstUs = this.#older.firstUs ?? this.#recent.firstUs ?? 0;
    return firstUs > firstSnapshotUs ? firstUs : 0;
  }

  get last(): TimedState | undefined {
    return this.#recent.get(this.#recent.length - 1);
  }

  push(snapshot: TimedState): void {
    if (snapshot.atUs < (this.last?.atUs ?? Number.NEGATIVE_INFINITY)) return;
    // While a paused node holds the instant back, the console can still learn that another node is down.
    if (snapshot.atUs === this.last?.atUs) this.#recent.remove(this.#recent.length - 1);
    this.#recent.insert(snapshot);
    for (const old of this.#recent.prune(snapshot.atUs - denseUs).flatMap(({ items }) => items()))
      if (this.#older.countUpTo(old.atUs - secondUs) === this.#older.length) this.#older.insert(old);
    this.#older.prune(snapshot.atUs - retentionUs);
  }

  clear(): void {
    this.#older.clear();
    this.#recent.clear();
  }

  /** Returns the newest snapshot at or before `atUs`, or the oldest one if all are later. */
  at(atUs: number): TimedState | undefined {
    return this.between(atUs, atUs)[0];
  }

  /** Returns the snapshots in a span of true time, plus the last one before it and the first one after it. */
  between(fromUs: number, toUs: number): readonly TimedState[] {
    const [from, to] = [this.#countUpTo(fromUs) - 1, this.#countUpTo(toUs) + 1];
    const { length } = this.#older;
    return [...this.#older.slice(from, to), ...this.#recent.slice(from - length, to - length)];
  }

  #countUpTo(atUs: number): number {
    return this.#older.countUpTo(atUs) + this.#recent.countUpTo(atUs);
  }
}
