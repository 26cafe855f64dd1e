/**
 * Runs Lamport and vector clocks over some messages. As in a textbook, the clocks start at zero and count only the sends
 * and receipts of these messages. The timestamps in a history are larger, because a node also counts its other events.
 */
import * as lamport from '../../../../shared/algorithms/logical-clocks/lamport.ts';
import type { Stamp } from '../../../../shared/algorithms/logical-clocks/stamp.ts';
import * as vector from '../../../../shared/algorithms/logical-clocks/vector.ts';
import type { NodeId } from '../../../../shared/core/protocol.ts';
import type { Message } from '../history/messages.ts';

type Timestamps = Omit<Stamp, 'hybrid'>;

/** A send or a receipt. */
export interface StampedEvent extends Timestamps {
  readonly node: NodeId;
  readonly atUs: number;
  readonly message: Message;
  /** The node's timestamps before this event. */
  readonly previous: Timestamps;
  /** Only a receipt has this: the event that sent its message. */
  readonly send: StampedEvent | undefined;
}

/** Returns the events up to `untilUs`, in order of true time. `messages` must be in order of sending. */
export function stampEvents(messages: readonly Message[], untilUs = Number.POSITIVE_INFINITY): readonly StampedEvent[] {
  // The sort is stable, so a reply follows the receipt of its request, even if both have the same time.
  const ordered = messages
    .flatMap((message) => {
      const send = { node: message.from as NodeId, atUs: message.sentUs, message };
      const receipt = { node: message.to as NodeId, atUs: message.sentUs + message.delayUs, message };
      return message.outcome === 'received' && receipt.atUs <= untilUs ? [send, receipt] : [send];
    })
    .sort((a, b) => a.atUs - b.atUs);
  const events: StampedEvent[] = [];
  for (const { node, atUs, message } of ordered) {
    const previous = events.findLast((event) => event.node === node) ?? { lamport: 0, vector: {} };
    const send = events.find((event) => event.message === message);
    events.push({
      node,
      atUs,
      message,
      previous,
      send,
      lamport: send ? lamport.receive(previous.lamport, send.lamport) : lamport.tick(previous.lamport),
      vector: send ? vector.receive(previous.vector, send.vector, node) : vector.tick(previous.vector, node),
    });
  }
  return events;
}
