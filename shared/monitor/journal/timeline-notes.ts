/** A console notes each command, and the silence of a paused process. In a scenario's run, the recorded timeline says both. */

import type { NodeId } from '../../core/protocol.ts';
import { expandTimeline, nodeOf } from '../../runtime/faults/intervals.ts';
import { suspends, takesDown } from '../../runtime/faults/overlap.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import type { RunStart } from '../../scenarios/scenario.ts';
import { groupAt, toGivenCommand } from './given-command.ts';

type PauseNote = { readonly node: NodeId; readonly trueUs: number } & (
  | { readonly kind: 'node.silent'; readonly state: 'paused' }
  | { readonly kind: 'node.heard' }
);
export type TimelineNote = PauseNote | HistoryEvent;

/** In the order in which they are due. */
export const listTimelineNotes = (run: RunStart): readonly TimelineNote[] =>
  [...listCommandNotes(run), ...listPauses(run)].sort((a, b) => dueTimeOf(a) - dueTimeOf(b));

export function listCommandNotes({ scenario, from, hasUnknownFaults }: RunStart): readonly HistoryEvent[] {
  const { timeline, nodes } = scenario;
  return (hasUnknownFaults ? [] : timeline).map((entry) => {
    const command = { ...toGivenCommand(entry, nodes), group: groupAt(entry.at) };
    const header = { node: command.nodes[0] ?? nodes[0]?.id, trueUs: from + entry.at, clockUs: null };
    return { kind: 'command.given', ...header, afterUs: 0, ...command } as unknown as HistoryEvent;
  });
}

/** Pauses that overlap are one, and a node that is killed or restarted in a pause is not heard again. */
function listPauses({ scenario, from: startUs, hasUnknownFaults }: RunStart): readonly PauseNote[] {
  const timelines = Map.groupBy(expandTimeline(hasUnknownFaults ? [] : scenario.timeline), ({ action }) =>
    nodeOf(action),
  );
  const notes = scenario.nodes.flatMap(({ id: node, name }) => {
    const intervals = timelines.get(name) ?? [];
    const pauses: { from: number; until: number }[] = [];
    for (const { action, from, until } of intervals) {
      if (!suspends(action) || until === from) continue;
      const last = pauses.at(-1);
      if (last !== undefined && from < last.until) last.until = Math.max(last.until, until);
      else pauses.push({ from, until });
    }
    const exits = new Set(
      intervals.filter(({ action }) => takesDown(action) || action.verb === 'restart').map(({ from }) => from),
    );
    return pauses.flatMap(({ from, until }): readonly PauseNote[] => [
      { kind: 'node.silent', state: 'paused', node, trueUs: startUs + from },
      ...(exits.has(until) ? [] : [{ kind: 'node.heard', node, trueUs: startUs + until } as const]),
    ]);
  });
  return notes.filter(({ trueUs }) => Number.isFinite(trueUs));
}

/** A note comes before the events from this time on: a node takes its steps of an instant before it is paused. */
export const dueTimeOf = ({ kind, trueUs }: TimelineNote): number => (kind === 'node.silent' ? trueUs + 1 : trueUs);
