/** Cuts out each time that two members hold the lock. Further overlaps before the next fault or switch are counted. */

import type { HistoryEvent } from '../../runtime/history.ts';
import type { Overlap } from '../facts/episodes.ts';
import { entriesBetween, hasEnded, isInside } from './lock-record.ts';
import type { Draft, LockRecorder } from './lock-recorder.ts';
import type { Extractor, RecentPast } from './recent-past.ts';

export class OverlapExtractor implements Extractor {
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
    const earlier = this.#overlap;
    if (earlier !== undefined && !this.#isInterrupted(earlier)) {
      this.#overlap = { ...earlier, toUs: atUs, count: earlier.count + 1 };
      return;
    }
    if (earlier !== undefined) this.#put(earlier, true, false);
    const own = entriesBetween(this.#past, [atUs, atUs]).filter((entry) => isInside(entry, atUs));
    const head = this.#past.beginEpisode('overlap', atUs, null);
    this.#overlap = { ...head, algorithm: setup.mutex, own, count: 1, isPartitioned: this.#isPartitioned(atUs) };
  }

  advanceTo(atUs: number): void {
    const overlap = this.#overlap;
    if (overlap === undefined) return;
    const haveLeft = this.#recorder.follow(overlap.own).every(hasEnded);
    if (haveLeft && this.#isInterrupted(overlap)) this.#put(overlap, true, false);
    else this.#put(overlap, haveLeft && !this.#isPartitioned(atUs), true);
  }

  #put(overlap: Draft<Overlap>, isOver: boolean, isFollowed: boolean): void {
    const own = this.#recorder.follow(overlap.own);
    // A member may report its exit late.
    const isWithdrawn = own.filter((entry) => isInside(entry, overlap.fromUs)).length < 2;
    const next = { ...overlap, own, isOver: isOver || isWithdrawn, ...(isWithdrawn && { isWithdrawn }) };
    this.#overlap = isFollowed && !isWithdrawn ? next : undefined;
    this.#recorder.putEntries(next, this.#overlap !== undefined);
  }

  #isInterrupted({ fromUs, algorithm }: Draft<Overlap>): boolean {
    return this.#past.setup?.mutex !== algorithm || this.#recorder.findFaultAfter(fromUs) !== undefined;
  }

  #isPartitioned(atUs: number): boolean {
    return this.#past.lock.linkFaultsAt(atUs).includes('partition');
  }
}
