/** Cuts out each time that two members hold the lock. Overlaps that follow closely, or in one partition, are counted. */

import type { HistoryEvent } from '../../runtime/history.ts';
import type { Overlap } from './episodes.ts';
import { entriesBetween, hasEnded, isInside } from './lock-record.ts';
import type { Draft, LockRecorder } from './lock-recorder.ts';
import type { Cutter, RecentPast } from './recent-past.ts';

/** After this long without an overlap, the next one is another episode. */
const aftermathUs = 10_000_000;

export class OverlapCutter implements Cutter {
  readonly #past: RecentPast;
  readonly #recorder: LockRecorder;
  #overlap: Draft<Overlap> | undefined;

  constructor(past: RecentPast, recorder: LockRecorder) {
    this.#past = past;
    this.#recorder = recorder;
  }

  observe({ kind, trueUs: atUs }: HistoryEvent): void {
    if (kind !== 'mutex.entered') return;
    const { members, bars, setup } = this.#past;
    const holds = (id: number): boolean =>
      Number(bars.bars(id, 'held').at(-1)?.toUs) > atUs && !!bars.at(id, 'held', atUs);
    if (members.filter(holds).length < 2 || !setup?.mutex) return;
    if (this.#overlap !== undefined) {
      this.#overlap = { ...this.#overlap, toUs: atUs, count: this.#overlap.count + 1 };
      return;
    }
    const own = entriesBetween(this.#past, [atUs, atUs]).filter((entry) => isInside(entry, atUs));
    const head = this.#past.beginEpisode('overlap', atUs, null);
    this.#overlap = { ...head, algorithm: setup.mutex, own, count: 1, isPartitioned: this.#isPartitioned(atUs) };
  }

  advanceTo(atUs: number): void {
    if (this.#overlap === undefined) return;
    const { fromUs, toUs } = this.#overlap;
    const own = this.#recorder.follow(this.#overlap.own);
    // A member may report its exit late.
    const isWithdrawn = own.filter((entry) => isInside(entry, fromUs)).length < 2;
    const isOver = atUs - toUs > aftermathUs && own.every(hasEnded) && !this.#isPartitioned(atUs);
    const overlap = { ...this.#overlap, own, isOver: isOver || isWithdrawn, ...(isWithdrawn && { isWithdrawn }) };
    this.#recorder.putEntries(overlap);
    this.#overlap = overlap.isOver ? undefined : overlap;
  }

  #isPartitioned(atUs: number): boolean {
    return this.#past.lock.linkFaultsAt(atUs).includes('partition');
  }
}
