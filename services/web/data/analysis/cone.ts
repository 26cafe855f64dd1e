/**
 * The causal cone of a message: the events that could have caused the message, and the events that the message could
 * have caused (Lamport 1978). The events around the message must be fetched, because the web UI does not store the
 * causal order of individual messages.
 */

import { coneByVectors, coneOf, createSendFinder } from '../../../../shared/histories/causality.ts';
import type { ConsoleEvent } from '../../../../shared/monitor/frames/live-frames.ts';
import type { HistoryEvent } from '../../../../shared/runtime/history.ts';
import { isNote } from '../../../../shared/runtime/history.ts';
import type { Message } from '../history/messages.ts';

export interface Cone {
  readonly of: Message;
  /** Messages, identified by the number of their history event. */
  readonly past: ReadonlySet<number>;
  readonly future: ReadonlySet<number>;
  /**
   * The cone can reach a node through a message that the diagram does not draw, such as a heartbeat. These are the
   * points where that happens: in the future, the node's first event after it receives such a message; in the past, its
   * last event before it sends one. `undefined` if the cone was computed from drawn messages only.
   */
  readonly hiddenEntries: readonly Pick<HistoryEvent, 'node' | 'trueUs'>[] | undefined;
  /** The times of the first and the last event that were compared with the message. */
  readonly span: readonly [fromUs: number, toUs: number];
  /** The number of events in the span that are before, after and concurrent with the message. */
  readonly counts: { readonly past: number; readonly future: number; readonly concurrent: number };
}

/** Returns `undefined` if `history` does not contain the message's own events. */
export function coneAround(of: Message, history: readonly ConsoleEvent[], drawnOnly = false): Cone | undefined {
  const events = history.filter(({ kind }) => kind !== 'clock.line' && !isNote(kind)) as HistoryEvent[];
  const sendEventOf = createSendFinder(events);
  const last = events.find(({ seq }) => seq === of.id);
  const first = last === undefined ? undefined : (sendEventOf(last) ?? last);
  if (first === undefined || last === undefined) return undefined;
  const byVectors = drawnOnly ? undefined : coneByVectors(events, first, last);
  const { past, future } = byVectors ?? coneOf(events, first, last, sendEventOf);
  const receipts = events.filter(({ kind }) => kind === 'message.received');
  const causes = receipts.filter((receipt) => past.has(receipt));
  const effects = receipts.filter((receipt) => future.has(sendEventOf(receipt) ?? receipt));
  const drawn = new Set([first, last, ...causes.map(sendEventOf), ...effects]);
  return {
    of,
    past: new Set(causes.map(({ seq }) => seq)),
    future: new Set(effects.map(({ seq }) => seq)),
    hiddenEntries:
      byVectors && [[...past], [...future].reverse()].flatMap(lastOfEachNode).filter((event) => !drawn.has(event)),
    span: [events[0]?.trueUs ?? 0, events.at(-1)?.trueUs ?? 0],
    counts: {
      past: past.size - 1,
      future: future.size - 1,
      concurrent: events.length - new Set([...past, ...future, first, last]).size,
    },
  };
}

const lastOfEachNode = (events: readonly HistoryEvent[]): readonly HistoryEvent[] => [
  ...new Map(events.map((event) => [event.node, event])).values(),
];
