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

/** A connected page has a snapshot at least this often, even if it is hidden and a paused node holds the instant back. */
export const maxIntervalUs = 4_000_000;

const timeOf = ({ atUs }: TimedState): number => atUs;

export class SnapshotHistory {
  readonly #older = new Series(timeOf, 20);
  readonly #recent = new Series(timeOf, 30);

  /** The times between two snapshots in which the page was away. */
  #gaps: readonly { readonly afterUs: number; readonly untilUs: number }[] = [];

  /** The earliest time covered. It is 0 if the run's first snapshot is still retained. */
  get sinceUs(): number {
    const firstUs = this.#older.firstUs ?? this.#recent.firstUs ?? 0;
    return firstUs > firstSnapshotUs ? firstUs : 0;
  }

  /** Every instant from this one on has a snapshot. */
  get completeSinceUs(): number {
    return this.#gaps.at(-1)?.untilUs ?? this.sinceUs;
  }

  /** The first instant from `atUs` on whose state is known. */
  nextKnownUs(atUs: number): number {
    return (
      this.#gaps.find(({ afterUs, untilUs }) => afterUs < atUs && atUs < untilUs)?.untilUs ??
      Math.max(atUs, this.sinceUs)
    );
  }

  get last(): TimedState | undefined {
    return this.#recent.get(this.#recent.length - 1);
  }

  /** Call this before `push` if snapshots can be lost, as those of a live cluster can. */
  noteGapBefore(untilUs: number): void {
    const afterUs = this.last?.atUs;
    if (afterUs !== undefined && untilUs - afterUs > maxIntervalUs)
      this.#gaps = [...this.#gaps.filter((gap) => gap.untilUs > this.sinceUs), { afterUs, untilUs }];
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
    this.#gaps = [];
  }

  /** Whether the page has the state at that time. Of earlier times it has only the journal. */
  knows(atUs: number): boolean {
    return this.nextKnownUs(atUs) <= Math.max(0, atUs);
  }

  /**
   * Returns the newest snapshot at or before `atUs`, or `undefined` if the state at that time is not known. A run
   * begins with its first snapshot.
   */
  at(atUs: number): TimedState | undefined {
    return this.knows(atUs) ? this.between(atUs, atUs)[0] : undefined;
  }

  /** Returns the snapshots in a span of true time, plus the last one before it and the first one after it. */
  between(fromUs: number, toUs: number): readonly TimedState[] {
    const from = this.#countUpTo(fromUs) - 1;
    const to = this.#countUpTo(toUs) + 1;
    const { length } = this.#older;
    return [...this.#older.slice(from, to), ...this.#recent.slice(from - length, to - length)];
  }

  #countUpTo(atUs: number): number {
    return this.#older.countUpTo(atUs) + this.#recent.countUpTo(atUs);
  }
}
