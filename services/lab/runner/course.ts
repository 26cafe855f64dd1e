/** Prepares the events that a console has collected for the checkers. */
import type { Switch } from '../../../shared/formats/run-record.ts';
import { type HistoryEvent, isNote } from '../../../shared/history.ts';
import { addStarts, addStops, firstEvents } from '../../../shared/replay/inferred-events.ts';
import { leftBy } from '../../console/monitor/background.ts';
import type { NodeView } from '../../console/protocol/live-frames.ts';

/** In the order of true time, without the console's notes; `killed` are the nodes that do not run any more. */
export function courseOf(collected: readonly HistoryEvent[], killed: ReadonlySet<number>): readonly HistoryEvent[] {
  const ordered = collected.filter(({ kind }) => !isNote(kind)).toSorted((a, b) => a.trueUs - b.trueUs);
  return addStops(ordered, killed);
}

/**
 * The console retains only the newest part of a long history, which begins earlier for one node than for another. This returns the span that
 * it has for every node, opened by the state of the cluster at that time. A history that has every start is returned whole.
 */
export function commonSpan(
  history: readonly HistoryEvent[],
  nodes: readonly Pick<NodeView, 'id' | 'name' | 'role'>[],
  switches: readonly Switch[] = [],
): readonly HistoryEvent[] {
  const first = [...firstEvents(history).values()];
  const since = Math.max(0, ...first.map(({ kind, trueUs }) => (kind === 'node.started' ? 0 : trueUs)));
  const before = history.filter(({ trueUs }) => trueUs < since);
  return addStarts([...leftBy(before, since), ...history.slice(before.length)], nodes, switches);
}
