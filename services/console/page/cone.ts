/**
 * What could have caused a message, and what it could have caused, as far as messages can tell (Lamport 1978). The events around it are
 * fetched, since the page does not keep how single messages follow each other.
 */
import type { HistoryEvent } from '../../../shared/history.ts';
import { coneOf, sendings } from '../../../shared/sim/causality.ts';
import type { HistoryEvent as Told } from '../live-frames.ts';
import { isNote } from '../notes.ts';
import type { Message } from './time/messages.ts';

export interface Cone {
  readonly of: Message;
  /** By the number of the event that tells of a message. */
  readonly past: ReadonlySet<number>;
  readonly future: ReadonlySet<number>;
  /** How many events of the span stand in which relation to it. */
  readonly counts: { readonly past: number; readonly future: number; readonly concurrent: number };
}

/** `undefined` where the message's own events are not among those told. */
export function coneAround(of: Message, told: readonly Told[]): Cone | undefined {
  const events = told.filter(({ kind }) => kind !== 'clock.line' && !isNote(kind)) as unknown as readonly HistoryEvent[];
  const sendingOf = sendings(events);
  const last = events.find(({ seq }) => seq === of.id);
  const first = last === undefined ? undefined : (sendingOf(last) ?? last);
  if (first === undefined || last === undefined) return undefined;
  const { past, future } = coneOf(events, first, last, sendingOf);
  const receipts = events.filter(({ kind }) => kind === 'message.received');
  return {
    of,
    past: new Set(receipts.filter((receipt) => past.has(receipt)).map(({ seq }) => seq)),
    future: new Set(receipts.filter((receipt) => future.has(sendingOf(receipt) ?? receipt)).map(({ seq }) => seq)),
    counts: { past: past.size - 1, future: future.size - 1, concurrent: events.length - new Set([...past, ...future, first, last]).size },
  };
}
