/**
 * Decides which events a node may hold back until its next tick. The console accepts the same events when they arrive
 * late.
 *
 * A killed node loses the events that it has not sent, and a paused node withholds them. The checkers would draw wrong
 * conclusions from that: without `mutex.exited`, the next entry looks like an overlap. So an event may wait only if no
 * checker checks it and none needs it to explain another node's events. These are the steps of a clock reading. The
 * event that ends a reading takes all earlier events with it.
 *
 * A sent command, such as a poll, waits only in classic mode. In safe mode, `election.one-lease` checks it against the
 * lease that its sender held at that instant.
 */
import type { Mode } from '../algorithms/elections/config.ts';
import type { HistoryEvent } from '../runtime/history.ts';
import { isCommandKind } from './election/terms.ts';

const readingKinds: ReadonlySet<string> = new Set([
  'berkeley.poll',
  'berkeley.report',
  'cristian.request',
  'cristian.reply',
]);

/** `mode` is that of the election that the event's node runs, if it is known. */
export function isDeferrable(event: HistoryEvent, mode: Mode | undefined): boolean {
  switch (event.kind) {
    case 'message.sent':
      return readingKinds.has(event.message.kind) && (mode === 'classic' || !isCommandKind(event.message.kind));
    case 'message.received':
      return readingKinds.has(event.message.kind);
    case 'berkeley.sampled':
    case 'cristian.sampled':
    case 'marzullo.sampled':
      return true;
    default:
      return false;
  }
}
