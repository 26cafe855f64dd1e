/**
 * What could have caused a message, and what it could have caused (Lamport 1978). The events around it are
 * fetched, since the page does not keep how single messages follow each other.
 */
import type { HistoryEvent } from '../../../shared/history.ts';
import { isNote } from '../../../shared/history.ts';
import { coneByVectors, coneOf, sendings } from '../../../shared/sim/causality.ts';
import type { ConsoleEvent } from '../../console/protocol/live-frames.ts';
import type { Message } from '../history/messages.ts';

export interface Cone {
  readonly of: Message;
  /** By the number of the event that tells of a message. */
  readonly past: ReadonlySet<number>;
  readonly future: ReadonlySet<number>;
  /**
   * Where the cone reaches a lane by a frame that is not drawn: the first event after such a frame, or the last before it. `undefined` where
   * only drawn messages were followed.
   */
  readonly ghosts: readonly Pick<HistoryEvent, 'node' | 'trueUs'>[] | undefined;
  /** The instants of the first and the last event that were compared with it. */
  readonly span: readonly [fromUs: number, toUs: number];
  /** How many events of the span stand in which relation to it. */
  readonly counts: { readonly past: number; readonly future: number; readonly concurrent: number };
}

/** `undefined` where the message's own events are not among those told. */
export function coneAround(of: Message, told: readonly ConsoleEvent[], drawnOnly = false): Cone | undefined {
  const events = told.filter(({ kind }) => kind !== 'clock.line' && !isNote(kind)) as HistoryEvent[];
  const sendingOf = sendings(events);
  const last = events.find(({ seq }) => seq === of.id);
  const first = last === undefined ? undefined : (sendingOf(last) ?? last);
  if (first === undefined || last === undefined) return undefined;
  const whole = drawnOnly ? undefined : coneByVectors(events, first, last);
  const { past, future } = whole ?? coneOf(events, first, last, sendingOf);
  const receipts = events.filter(({ kind }) => kind === 'message.received');
  const causes = receipts.filter((receipt) => past.has(receipt));
  const effects = receipts.filter((receipt) => future.has(sendingOf(receipt) ?? receipt));
  const drawn = new Set([first, last, ...causes.map(sendingOf), ...effects]);
  return {
    of,
    past: new Set(causes.map(({ seq }) => seq)),
    future: new Set(effects.map(({ seq }) => seq)),
    ghosts: whole && [[...past], [...future].reverse()].flatMap(lastOfEachNode).filter((event) => !drawn.has(event)),
    span: [events[0]?.trueUs ?? 0, events.at(-1)?.trueUs ?? 0],
    counts: { past: past.size - 1, future: future.size - 1, concurrent: events.length - new Set([...past, ...future, first, last]).size },
  };
}

const lastOfEachNode = (events: readonly HistoryEvent[]): readonly HistoryEvent[] => [
  ...new Map(events.map((event) => [event.node, event])).values(),
];
