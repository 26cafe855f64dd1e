/**
 * Counts the rounds or readings of a convergence. The count begins with the first one that finds the clocks apart, so
 * the election and the wait for that round are no part of it.
 */

import type { ClockLimits } from '../../runtime/clock-limits.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { RoundCount } from '../facts/episodes.ts';
import { isLargeAdjustment } from './corrections.ts';

const units: Partial<Record<HistoryEvent['kind'], RoundCount['unit']>> = {
  'berkeley.round-finished': 'round',
  'berkeley.round-refused': 'round',
  'cristian.read': 'reading',
  'marzullo.selected': 'reading',
  'program.adjusted': 'adjustment',
};

/** Finds the largest adjustment of each decision, without the cost of cutting the decision out. */
export class AdjustmentSizes {
  /** The offsets that each leader has read in its round. */
  readonly #offsetsUs = new Map<number, readonly number[]>();

  /** Takes every event. Returns `undefined` unless it is a decision that adjusts a clock. */
  measure(event: HistoryEvent): number | undefined {
    const { kind, node } = event;
    if (kind === 'cristian.read' || kind === 'marzullo.selected' || kind === 'program.adjusted')
      return Math.abs(event.by);
    if (kind === 'berkeley.sampled') this.#offsetsUs.set(node, [...(this.#offsetsUs.get(node) ?? []), event.offset]);
    if (kind !== 'berkeley.round-finished') return undefined;
    const offsetsUs = [0, ...(this.#offsetsUs.get(node) ?? [])];
    this.#offsetsUs.delete(node);
    return Math.max(...offsetsUs.map((us) => Math.abs(event.average - us)));
  }
}

export class RoundCounter {
  readonly #sizes = new AdjustmentSizes();
  readonly #isStart: boolean;
  /** A new leader goes on with the rounds of the old one. */
  #rounds: RoundCount | undefined;
  /** Each client makes its own readings. */
  readonly #readings = new Map<number, RoundCount>();

  /** At the start of a cluster, a leader refuses rounds while it waits for its members. */
  constructor(isStart: boolean) {
    this.#isStart = isStart;
  }

  /** The rounds, if any found the members apart. Otherwise the readings of the client that made most. */
  get count(): RoundCount | null {
    const readings = [...this.#readings.values()];
    const [first] = readings;
    const count = Math.max(...readings.map((one) => one.count));
    return this.#rounds ?? (first === undefined ? null : { ...first, count });
  }

  observe(event: HistoryEvent, limits: ClockLimits): void {
    const sizeUs = this.#sizes.measure(event);
    const unit = units[event.kind];
    if (unit === undefined) return;
    const before = unit === 'round' ? this.#rounds : this.#readings.get(event.node);
    const findsApart = sizeUs === undefined ? !this.#isStart : isLargeAdjustment(sizeUs, limits);
    if (before === undefined && !findsApart) return;
    const next = { unit, count: (before?.count ?? 0) + 1, firstUs: before?.firstUs ?? event.trueUs };
    if (unit === 'round') this.#rounds = next;
    else this.#readings.set(event.node, next);
  }
}
