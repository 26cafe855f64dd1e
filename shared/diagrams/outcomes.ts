/** Reads a message's arrow from the one event that records its outcome. The history need not have its send. */

import type { NodeId } from '../core/protocol.ts';
import type { EventOf, HistoryEvent } from '../runtime/history.ts';
import type { Arrow } from './types.ts';

export interface Outcome extends Pick<Arrow, 'sentUs' | 'endUs'> {
  readonly message: EventOf<'message.sent'>['message'];
  readonly from: NodeId;
  readonly to: NodeId;
  readonly outcome: 'received' | 'unanswered' | EventOf<'message.dropped'>['why'];
}

/** Only a receipt tells when its message was sent, so any other arrow has no length. Other events have no arrow. */
export function outcomeIn(event: HistoryEvent): readonly Outcome[] {
  const { node, trueUs: endUs } = event;
  if (event.kind === 'message.received') {
    const { message, from, delayUs } = event;
    return [{ message, outcome: 'received', from, to: node, sentUs: endUs - delayUs, endUs }];
  }
  if (event.kind !== 'message.dropped' && event.kind !== 'message.unanswered') return [];
  const outcome = event.kind === 'message.dropped' ? event.why : 'unanswered';
  return [{ message: event.message, outcome, from: node, to: event.to, sentUs: endUs, endUs }];
}
