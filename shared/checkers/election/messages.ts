/**
 * Decides which messages belong to an election, and counts them. A message belongs to the election during which it was
 * sent. One that was sent earlier, for example to a paused node, is late, and is counted apart.
 */

import { countedNameOf, fullNameOf } from '../../core/message-names.ts';
import type { NodeId } from '../../core/protocol.ts';
import { type EventOf, type MessageCount, messageOutcomes, zeroCount } from '../../runtime/history.ts';

export type MessageEvent = EventOf<keyof typeof messageOutcomes>;

export class ElectionMessages {
  readonly byKind = new Map<string, MessageCount>();
  readonly late: EventOf<'message.received'>[] = [];
  /** The Lamport times of each node's sends. */
  readonly #sends = new Map<NodeId, Set<number>>();

  total(outcome: keyof MessageCount): number {
    return [...this.byKind.values()].reduce((sum, count) => sum + count[outcome], 0);
  }

  /** Whether the received message was sent during this election. */
  hasSent({ from, sentLamport }: EventOf<'message.received'>): boolean {
    return this.#sends.get(from)?.has(sentLamport) ?? false;
  }

  /** Returns the events that now count for this election. */
  add(event: MessageEvent): readonly MessageEvent[] {
    const name = countedNameOf(fullNameOf(event.message), this.byKind.keys());
    const before = this.byKind.get(name) ?? zeroCount;
    if (!this.#belongs(event, before)) {
      if (event.kind === 'message.received') this.late.push(event);
      return [];
    }
    const outcome = messageOutcomes[event.kind];
    this.byKind.set(name, { ...before, [outcome]: before[outcome] + 1 });
    if (event.kind !== 'message.sent') return [event];
    const { node, to, lamport } = event;
    this.#sends.set(node, (this.#sends.get(node) ?? new Set<number>()).add(lamport));
    // Between hosts whose clocks differ, a receipt can be recorded before its send.
    const early = this.late.findIndex((one) => one.from === node && one.node === to && one.sentLamport === lamport);
    return early < 0 ? [event] : [event, ...this.late.splice(early, 1).flatMap((receipt) => this.add(receipt))];
  }

  #belongs(event: MessageEvent, { attempted, dropped, unanswered }: MessageCount): boolean {
    if (event.kind === 'message.sent') return true;
    if (event.kind === 'message.received') return this.hasSent(event);
    // The event of a loss does not say which send it belongs to. It counts if its node has sent in this election,
    // and there are still fewer losses than sends.
    return this.#sends.has(event.node) && dropped + unanswered < attempted;
  }
}
