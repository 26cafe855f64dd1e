/** Prepares the events that a console has collected for the checkers. */

import { addStops } from '../../shared/histories/replay/inferred-events.ts';
import { type HistoryEvent, isNote } from '../../shared/runtime/history.ts';

/**
 * Returns the events ordered by true time, without those that the console itself added ("notes"). `killed` are the
 * nodes that are down at the end.
 */
export function prepareHistory(
  collected: readonly HistoryEvent[],
  killed: ReadonlySet<number>,
): readonly HistoryEvent[] {
  const ordered = collected.filter(({ kind }) => !isNote(kind)).toSorted((a, b) => a.trueUs - b.trueUs);
  return addStops(ordered, killed);
}
