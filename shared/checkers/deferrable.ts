/**
 * Decides which events a node may hold back until its next tick. The console accepts the same events when they arrive late.
 *
 * A killed node loses the events that it has not sent, and a paused node withholds them. The checkers would draw wrong conclusions from that: without
 * `mutex.exited`, the next entry looks like an overlap. So an event may wait only if no checker needs it to explain another node's events: the
 * steps of a clock reading, and the clock segments of a node that does not lead. The event that ends a reading takes all earlier events with it.
 *
 * A sent command, such as a poll, never waits. `election.one-lease` checks it against the lease that its sender held at that instant.
 */
import type { HistoryEvent } from '../history.ts';
import { isCommandKind } from './election/terms.ts';

const readingKinds: ReadonlySet<string> = new Set(['berkeley.poll', 'berkeley.report', 'cristian.request', 'cristian.reply']);

export function isDeferrable(event: HistoryEvent): boolean {
  switch (event.kind) {
    case 'message.sent':
      return readingKinds.has(event.message.kind) && !isCommandKind(event.message.kind);
    case 'message.received':
      return readingKinds.has(event.message.kind);
    case 'clock.line':
      return event.leader !== event.node;
    case 'berkeley.sampled':
    case 'cristian.sampled':
    case 'marzullo.sampled':
      return true;
    default:
      return false;
  }
}
