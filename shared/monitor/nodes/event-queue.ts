/**
 * The nodes report independently and run ahead of the snapshot, so their events wait here until a snapshot has reached
 * them. The checkers' merged history would not do for the journal: it is seconds behind after a crash, and it skips the
 * events of a node that reports late.
 */

import type { HistoryEvent } from '../../runtime/history.ts';
import { signOfLifeIn } from './event-merger.ts';
import type { NodeRecord } from './node-record.ts';

/** More events than this wait only if no snapshot advances. They are then delivered early. */
const maxPending = 20_000;
const maxWaitUs = 5_000_000;
/** A killed node may have sent messages for this long after its last report. */
const unreportedUs = 200_000;

export class EventQueue {
  readonly #deliver: (event: HistoryEvent) => void;
  #pending: HistoryEvent[] = [];

  constructor(deliver: (event: HistoryEvent) => void) {
    this.#deliver = deliver;
  }

  add(event: HistoryEvent): void {
    if (this.#pending.push(event) > maxPending) this.deliverUpTo(Number.POSITIVE_INFINITY);
  }

  /**
   * Delivers the events in order of true time, and returns the time up to which it has. A restarted node can reach its
   * peers before it reaches the console. Delivery then waits for its events, or the journal would miss its first error.
   */
  deliverUpTo(atUs: number, nodes: readonly NodeRecord[] = []): number {
    const absent = nodes.filter(({ state }) => state === 'down' || state === 'starting');
    const awaitsNode = (event: HistoryEvent): boolean => {
      const sign = event.trueUs > atUs - maxWaitUs ? signOfLifeIn(event) : undefined;
      return absent.some(({ id, stateSinceUs }) => id === sign?.node && sign.atUs > stateSinceUs + unreportedUs);
    };
    const awaiting = absent.length === 0 ? [] : this.#pending.filter(awaitsNode);
    const untilUs = Math.min(atUs, ...awaiting.map(({ trueUs }) => trueUs - 1));
    const due = this.#pending.filter(({ trueUs }) => trueUs <= untilUs).sort((a, b) => a.trueUs - b.trueUs);
    this.#pending = this.#pending.filter(({ trueUs }) => trueUs > untilUs);
    for (const event of due) this.#deliver(event);
    return untilUs;
  }
}
