/**
 * Computes the happened-before relation from the messages in a history.
 *
 * The nodes' own vector clocks also count heartbeats, which a history does not record, and they retain the counts of
 * earlier incarnations. So this file recomputes the vectors from the recorded events: an event follows the previous
 * event of its process, and a receive follows its send (Lamport 1978; Fidge 1988; Mattern 1989). Heartbeats add no
 * edges. Each incarnation of a node is a separate process: `kmc`, `kmc#2`.
 */

import type { Incarnation, NodeId } from '../core/protocol.ts';
import { type Names, nameOf } from '../formats/transcript.ts';
import type { HistoryEvent } from '../runtime/history.ts';

export type Vector = Readonly<Record<string, number>>;
type SendEvent = Extract<HistoryEvent, { kind: 'message.sent' }>;

/**
 * Returns a function that names the incarnation of an event: the node's name, with a number from the second incarnation
 * on.
 */
export function createHostNamer(events: readonly HistoryEvent[], names: Names): (event: HistoryEvent) => string {
  const incarnations = new Map<NodeId, Set<Incarnation>>();
  for (const { node, incarnation } of events)
    incarnations.set(node, (incarnations.get(node) ?? new Set()).add(incarnation));
  return ({ node, incarnation }) => {
    const nth = [...(incarnations.get(node) ?? [])].indexOf(incarnation) + 1;
    const name = nameOf(names, node);
    return nth > 1 ? `${name}#${nth}` : name;
  };
}

/**
 * The vector of every event. Events are processed in Lamport order, which respects causality whatever the physical
 * clocks show.
 */
export function computeVectors(
  events: readonly HistoryEvent[],
  hostOf: (event: HistoryEvent) => string,
): ReadonlyMap<HistoryEvent, Vector> {
  const findSend = createSendFinder(events);
  const vectors = new Map<HistoryEvent, Vector>();
  const last = new Map<string, Vector>();
  for (const event of events.toSorted((a, b) => a.lamport - b.lamport)) {
    const host = hostOf(event);
    const vector: Record<string, number> = { ...last.get(host) };
    const send = findSend(event);
    const sendVector = send === undefined ? {} : (vectors.get(send) ?? {});
    for (const [other, n] of Object.entries(sendVector)) vector[other] = Math.max(vector[other] ?? 0, n);
    vector[host] = (vector[host] ?? 0) + 1;
    last.set(host, vector);
    vectors.set(event, vector);
  }
  return vectors;
}

/**
 * Returns a function that finds the send event of a receive event. Lamport times are unique within an incarnation, but
 * not across incarnations.
 */
export function createSendFinder(events: readonly HistoryEvent[]): (event: HistoryEvent) => SendEvent | undefined {
  const keyOf = (from: NodeId, to: NodeId, lamport: number): string => `${from}/${to}/${lamport}`;
  const sendsByKey = new Map<string, SendEvent[]>();
  for (const event of events) {
    if (event.kind !== 'message.sent') continue;
    const key = keyOf(event.node, event.to, event.lamport);
    sendsByKey.set(key, [...(sendsByKey.get(key) ?? []), event]);
  }
  return (event) => {
    if (event.kind !== 'message.received') return undefined;
    const sent = sendsByKey.get(keyOf(event.from, event.node, event.sentLamport)) ?? [];
    return sent.findLast(({ trueUs }) => trueUs <= event.trueUs) ?? sent[0];
  };
}

export interface Cone {
  /** The causal past and the causal future. Each set includes the event that it was computed from. */
  readonly past: ReadonlySet<HistoryEvent>;
  readonly future: ReadonlySet<HistoryEvent>;
}

/**
 * The causal past of `first` and the causal future of `last`. For a message, pass its send event and its receive event.
 */
export function coneOf(
  events: readonly HistoryEvent[],
  first: HistoryEvent,
  last: HistoryEvent,
  findSend = createSendFinder(events),
): Cone {
  const ordered = events.toSorted((a, b) => a.lamport - b.lamport);
  const past = new Set([first]);
  const future = new Set([last]);
  const pastIncarnations = new IncarnationSet();
  const futureIncarnations = new IncarnationSet();
  // Once an event is in the causal future, so are all later events of its incarnation. The same holds for earlier
  // events and the causal past.
  for (const event of ordered) {
    if (!futureIncarnations.has(event) && !future.has(event) && !future.has(findSend(event) ?? event)) continue;
    futureIncarnations.add(event);
    future.add(event);
  }
  for (const event of ordered.reverse()) {
    if (!pastIncarnations.has(event) && !past.has(event)) continue;
    pastIncarnations.add(event);
    past.add(event).add(findSend(event) ?? event);
  }
  return { past, future };
}

/**
 * Like `coneOf`, but uses the nodes' own vectors, which also count heartbeats. `events` must be ordered by true time.
 * Returns `undefined` if there are no vectors, or if a node's count of its own events is lower than another node's
 * count of them. That node has then restarted, so its vector entry mixes two incarnations.
 */
export function coneByVectors(
  events: readonly HistoryEvent[],
  first: HistoryEvent,
  last: HistoryEvent,
): Cone | undefined {
  const own = ({ vector, node }: HistoryEvent): number => vector[node] ?? 0;
  for (const node of new Set(events.map((event) => event.node))) {
    let known = 0;
    for (const event of events) {
      if (event.node !== node) known = Math.max(known, event.vector[node] ?? 0);
      else if (own(event) < known) return undefined;
    }
  }
  if (own(first) === 0) return undefined;
  const precedes = (a: HistoryEvent, b: HistoryEvent): boolean => (b.vector[a.node] ?? -1) >= own(a);
  return {
    past: new Set(events.filter((event) => precedes(event, first))),
    future: new Set(events.filter((event) => precedes(last, event))),
  };
}

/** A set of incarnations, each identified by any of its events. */
class IncarnationSet {
  readonly #byNode = new Map<NodeId, Set<Incarnation>>();

  has({ node, incarnation }: HistoryEvent): boolean {
    return this.#byNode.get(node)?.has(incarnation) === true;
  }
  add({ node, incarnation }: HistoryEvent): void {
    this.#byNode.set(node, (this.#byNode.get(node) ?? new Set()).add(incarnation));
  }
}
