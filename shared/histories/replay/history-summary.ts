/**
 * Summarises a part of the history that cannot be checked, because events are missing.
 *
 * A checker that starts in the middle of a run needs only the resulting state: which nodes are up, which leader each
 * follows, which peers each suspects, which algorithms run, and which faults still last.
 */

import { elapsed, minus, type TrueTime } from '../../core/time.ts';
import type { HistoryEvent } from '../../runtime/history.ts';

export class HistorySummary {
  /**
   * The newest event of each topic, in order of true time. A topic is one fact about one node, such as the leader that
   * it follows.
   */
  readonly #newest = new Map<string, HistoryEvent>();

  observe(event: HistoryEvent): void {
    const topic = topicOf(event);
    if (topic === undefined) return;
    for (const [earlierTopic, earlier] of this.#newest)
      if (earlierTopic === topic || isEndedBy(earlier, event)) this.#newest.delete(earlierTopic);
    this.#newest.set(topic, event);
  }

  /** Returns the summary as events at the time `at`. They have `seq` 0, because no node emitted them at that time. */
  eventsAt(at: number): readonly HistoryEvent[] {
    return [...this.#newest.values()].flatMap((event) => moveTo(event, at as TrueTime) ?? []);
  }
}

/** Summarises `events`, which must be in order of true time. */
export function summariseHistory(events: readonly HistoryEvent[], at: number): readonly HistoryEvent[] {
  const summary = new HistorySummary();
  for (const event of events) summary.observe(event);
  return summary.eventsAt(at);
}

/** Returns `undefined` for a link fault that has expired by `at`. */
function moveTo(event: HistoryEvent, at: TrueTime): HistoryEvent | undefined {
  const moved = { ...event, seq: 0, trueUs: at };
  if (moved.kind !== 'link.shaped' || moved.lasts === null) return moved;
  const lasts = minus(moved.lasts, elapsed(event.trueUs, at));
  return lasts > 0 ? { ...moved, lasts } : undefined;
}

function isEndedBy(earlier: HistoryEvent, event: HistoryEvent): boolean {
  if (moveTo(earlier, event.trueUs) === undefined) return true;
  if (earlier.node !== event.node) return false;
  if (event.kind === 'link.shaped') return event.verb === 'heal' && earlier.kind === 'link.shaped';
  // A stopped node keeps its start, which shows that it belongs to the cluster.
  return event.kind === 'node.started' || (event.kind === 'node.stopped' && earlier.kind !== 'node.started');
}

/** Returns `undefined` if the event is no part of a summary. */
export function topicOf(event: HistoryEvent): string | undefined {
  switch (event.kind) {
    case 'node.started':
    case 'node.stopped':
    case 'node.switched':
    case 'node.opened':
    case 'node.lies':
      return `${event.node} ${event.kind}`;
    case 'election.elected':
    case 'election.stepped-down':
      return `${event.node} follows`;
    case 'heartbeat.suspected':
    case 'heartbeat.trusted':
      return `${event.node} opinion of ${event.peer}`;
    case 'link.shaped':
      return event.verb === 'break' ? undefined : `${event.node} ${event.verb} ${event.to} ${event.how}`;
    default:
      return undefined;
  }
}
