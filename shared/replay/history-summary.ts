/**
 * Summarises a part of the history that cannot be checked, because events are missing or because a different lock
 * algorithm ran at that time.
 *
 * A checker that starts in the middle of a run needs only the resulting state: which nodes are up, which leader each
 * follows, which peers each suspects, and which algorithms run.
 */
import type { HistoryEvent } from '../history.ts';

class HistorySummary {
  /**
   * The newest event of each topic, in order of true time. A topic is one fact about one node, such as the leader that
   * it follows.
   */
  readonly #newest = new Map<string, HistoryEvent>();

  observe(event: HistoryEvent): void {
    const topic = topicOf(event);
    if (topic === undefined) return;
    if (event.kind === 'node.started' || event.kind === 'node.stopped') this.#forgetNode(event);
    this.#newest.delete(topic);
    this.#newest.set(topic, event);
  }

  /** Returns the summary as events at the time `at`. They have `seq` 0, because no node emitted them at that time. */
  eventsAt(at: number): readonly HistoryEvent[] {
    return [...this.#newest.values()].map((event) => ({ ...event, seq: 0, trueUs: at }) as HistoryEvent);
  }

  /**
   * Forgets the state of a node that started or stopped. A stopped node keeps its `node.started`, which shows that it
   * belongs to the cluster.
   */
  #forgetNode({ kind, node: nodeId }: HistoryEvent): void {
    for (const [topic, { node, kind: earlierKind }] of this.#newest)
      if (node === nodeId && !(kind === 'node.stopped' && earlierKind === 'node.started')) this.#newest.delete(topic);
  }
}

/** Summarises `events`, which must be in order of true time. */
export function summariseHistory(events: readonly HistoryEvent[], at: number): readonly HistoryEvent[] {
  const summary = new HistorySummary();
  for (const event of events) summary.observe(event);
  return summary.eventsAt(at);
}

function topicOf(event: HistoryEvent): string | undefined {
  switch (event.kind) {
    case 'node.started':
    case 'node.stopped':
    case 'node.switched':
    case 'node.opened':
      return `${event.node} ${event.kind}`;
    case 'election.elected':
    case 'election.stepped-down':
      return `${event.node} follows`;
    case 'heartbeat.suspected':
    case 'heartbeat.trusted':
      return `${event.node} opinion of ${event.peer}`;
    default:
      return undefined;
  }
}
