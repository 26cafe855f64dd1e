/**
 * Recognises the copies of a message that a link has duplicated. The history records the receipt of each, but only the
 * first is a message of the algorithm. So whatever counts receipts must leave out the others.
 */
import type { LamportTime } from '../algorithms/logical-clocks/lamport.ts';
import { linkKey, type NodeId } from '../core/protocol.ts';
import type { EventOf, HistoryEvent } from '../runtime/history.ts';
import { duplicateWindow } from './limits.ts';

/** The true send times of the messages that have arrived on one link, by their Lamport send times. */
interface Arrivals {
  newer: Map<LamportTime, number>;
  older: Map<LamportTime, number> | undefined;
}

export class Copies {
  readonly #byLink = new Map<number, Arrivals>();
  readonly #startedAt = new Map<NodeId, number>();

  /**
   * Returns whether the event is the receipt of a message that has arrived before. It must be given every start of a
   * node, and each receipt only once.
   */
  observe(event: HistoryEvent): boolean {
    if (event.kind === 'node.started') this.#startedAt.set(event.node, event.trueUs);
    return event.kind === 'message.received' && this.#recordArrival(event);
  }

  #recordArrival({ node, from, sentLamport, trueUs, delayUs }: EventOf<'message.received'>): boolean {
    const link = linkKey(from, node);
    const arrivals = this.#byLink.get(link) ?? { newer: new Map(), older: undefined };
    const earlierUs = arrivals.newer.get(sentLamport) ?? arrivals.older?.get(sentLamport);
    const sentUs = trueUs - delayUs;
    // A Lamport clock begins again at a restart, and a receipt does not name the sender's incarnation.
    const startedUs = this.#startedAt.get(from) ?? Number.NEGATIVE_INFINITY;
    if (earlierUs !== undefined && earlierUs < startedUs === sentUs < startedUs) return true;
    if (arrivals.newer.size === 0) this.#byLink.set(link, arrivals);
    if (arrivals.newer.size === duplicateWindow) {
      arrivals.older = arrivals.newer;
      arrivals.newer = new Map();
    }
    arrivals.newer.set(sentLamport, sentUs);
    return false;
  }
}
