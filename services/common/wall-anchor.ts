/**
 * Finds the anchor: the wall-clock time at which true time was zero. The result is accurate to a few microseconds,
 * although the wall clock is read in whole milliseconds.
 *
 * One reading limits the anchor to an interval of 1 ms. The intersection of many such intervals is much narrower,
 * especially if one reading is taken just after the wall clock ticks. A reading that contradicts the anchor shows that
 * somebody changed the host's clock.
 */
import { elapsed, later, milliseconds } from '../../shared/core/time.ts';
import { type WallClock, type WallJump, wallTimeAt } from '../../shared/core/wall-clock.ts';
import { trueNow, wallNow } from './clock.ts';

/** A wall-clock reading is discarded if the readings of true time before and after it are further apart than this. */
const maxReadGapUs = 50;
const tickUs = 1_000;
const minJumpUs = 1_000_000;
const maxJumps = 1_000;

/** Moves `anchor` into the interval that a reading allows. That interval starts at `earliest` and is one tick long. */
export const clampAnchor = (anchor: number, earliest: number): number =>
  Math.min(Math.max(anchor, earliest), earliest + tickUs - 1);

export class WallAnchor {
  /** The newest changes of the anchor that a time of day would show. */
  readonly jumps: WallJump[] = [];
  #anchor = Number.NEGATIVE_INFINITY;

  /** Reads the clocks for 5 ms, so that one reading comes just after a tick of the wall clock. */
  constructor() {
    const end = later(trueNow(), milliseconds(5));
    while (trueNow() < end || this.#anchor === Number.NEGATIVE_INFINITY) this.#read();
  }

  /** Returns the anchor (the wall clock minus true time), in microseconds. */
  now(): number {
    const before = this.#anchor;
    this.#read();
    const byUs = this.#anchor - before;
    if (Math.abs(byUs) >= minJumpUs && this.jumps.push({ atUs: trueNow(), byUs }) > maxJumps) this.jumps.shift();
    return this.#anchor;
  }

  /** Takes over the jumps that an earlier program had found by `untilUs`, and adds the one since then. */
  continueFrom({ wallUs, wallJumps = [] }: WallClock, untilUs: number): void {
    const byUs = wallTimeAt({ wallUs: this.now(), wallJumps: this.jumps }, 0) - wallUs;
    this.jumps.unshift(...wallJumps, ...(Math.abs(byUs) < minJumpUs ? [] : [{ atUs: untilUs + 1, byUs }]));
  }

  #read(): void {
    const before = trueNow();
    const earliest = wallNow() - before;
    if (elapsed(before, trueNow()) <= maxReadGapUs) this.#anchor = clampAnchor(this.#anchor, earliest);
  }
}
