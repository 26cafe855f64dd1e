/** Pairs each send of a message with the event that records its outcome. */

import { fullNameOf } from '../../core/message-names.ts';
import { sameStepUs } from '../../diagrams/in-order.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { RecordedMessage } from '../facts/episodes.ts';

type Message = { -readonly [K in keyof RecordedMessage]: RecordedMessage[K] };

export const arrivalOf = ({ sentUs, delayUs }: RecordedMessage): number => sentUs + delayUs;

/** Returns the first `limit` messages that were sent. `events` must be in order. */
export function messagesIn(
  events: readonly HistoryEvent[],
  limit = Number.POSITIVE_INFINITY,
): readonly RecordedMessage[] {
  const messages: Message[] = [];
  /** By their link and the Lamport time of their send. A message can still arrive after its sender has given up. */
  const unreceived = new Map<string, Message>();
  function settle(message: Message | undefined, atUs: number, outcome: Message['outcome']): void {
    if (message !== undefined) Object.assign(message, { delayUs: atUs - message.sentUs, outcome });
  }
  for (const event of events) {
    const { node, trueUs } = event;
    if (event.kind === 'message.sent' && messages.length < limit) {
      const { list } = event.message as Pick<Message, 'list'>;
      const route = { kind: fullNameOf(event.message), from: node, to: event.to };
      const message: Message = { ...route, sentUs: trueUs, delayUs: 0, outcome: 'flying', ...(list && { list }) };
      messages.push(message);
      unreceived.set(`${node} ${event.to} ${event.lamport}`, message);
    } else if (event.kind === 'message.received') {
      const key = `${event.from} ${node} ${event.sentLamport}`;
      settle(unreceived.get(key), trueUs, 'received');
      unreceived.delete(key);
    } else if (event.kind === 'message.dropped' || event.kind === 'message.unanswered') {
      const name = fullNameOf(event.message);
      const flying = [...unreceived.values()].filter(
        ({ kind, from, to, outcome }) => from === node && to === event.to && kind === name && outcome === 'flying',
      );
      // A link drops a message in the step in which it is sent. Any other loss hits the oldest that is under way.
      const justSent = flying.findLast(({ sentUs }) => trueUs - sentUs < sameStepUs);
      if (event.kind === 'message.unanswered') settle(flying[0], trueUs, 'unanswered');
      else settle(justSent ?? flying[0], trueUs, event.why === 'cut' ? 'cut' : 'lost');
    }
  }
  return messages;
}
