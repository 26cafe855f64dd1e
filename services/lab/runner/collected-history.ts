/** Takes the events that a console has collected, and prepares them for the checkers. */

import type { Switch } from '../../../shared/histories/file/run-record.ts';
import { summariseHistory } from '../../../shared/histories/replay/history-summary.ts';
import { addStarts, firstEvents } from '../../../shared/histories/replay/inferred-events.ts';
import type { NodeView } from '../../../shared/monitor/frames/live-frames.ts';
import { type HistoryEvent, isCommandNote } from '../../../shared/runtime/history.ts';

/**
 * The console retains only the newest part of a long history, and that part begins at a different time for each node.
 * This function returns the period that is complete for every node. It first adds events that describe the cluster's
 * state at the start of that period. A history that contains every node's start is returned whole.
 */
export function commonSpan(
  history: readonly HistoryEvent[],
  nodes: readonly Pick<NodeView, 'id' | 'name' | 'role'>[],
  switches: readonly Switch[] = [],
): readonly HistoryEvent[] {
  const first = [...firstEvents(history).values()];
  const since = Math.max(0, ...first.map(({ kind, trueUs }) => (kind === 'node.started' ? 0 : trueUs)));
  const before = history.filter(({ trueUs }) => trueUs < since);
  return addStarts([...summariseHistory(before, since), ...history.slice(before.length)], nodes, switches);
}

/** Adds the commands of `collected` that were given during `span`. Each is before the events of its instant. */
export function withCommands(
  span: readonly HistoryEvent[],
  collected: readonly HistoryEvent[],
): readonly HistoryEvent[] {
  const sinceUs = span[0]?.trueUs ?? 0;
  const commands = collected.filter(({ kind, trueUs }) => isCommandNote(kind) && trueUs >= sinceUs);
  return [...commands, ...span].sort((a, b) => a.trueUs - b.trueUs);
}
