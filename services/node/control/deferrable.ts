/**
 * Decides which events may wait for the next tick before they are sent to the console.
 *
 * A killed node loses the events that it has not sent, and a paused node withholds them. The checkers would draw wrong conclusions from that: without
 * `mutex.exited`, the next entry looks like an overlap. So only the steps of a clock reading may wait. They change nothing until the reading ends, and
 * the event that ends it takes all earlier events with it. A leader's command never waits, because sending it can violate `election.one-lease`.
 */
import { clockAlgorithms } from '../../../shared/clocks/index.ts';
import type { HistoryEvent } from '../../../shared/history.ts';

const descriptors = Object.values(clockAlgorithms);
const readingKinds: ReadonlySet<string> = new Set(
  descriptors.flatMap(({ purposes }) =>
    Object.entries(purposes).flatMap(([kind, purpose]) => (purpose === 'request' || purpose === 'reply' ? [kind] : [])),
  ),
);
const commandKinds: ReadonlySet<string> = new Set(descriptors.flatMap(({ commands }): readonly string[] => commands ?? []));

export function isDeferrable(event: HistoryEvent): boolean {
  switch (event.kind) {
    case 'message.sent':
      return readingKinds.has(event.message.kind) && !commandKinds.has(event.message.kind);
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
