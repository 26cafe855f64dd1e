/**
 * Which events could have caused which, by the messages that a history holds.
 *
 * The lab's own vectors count heartbeats as well, which no history holds, and those of others keep the count of a start that is over.
 * So the vectors are counted anew, over the events that are there: an event follows the one before it in its process, and a receipt
 * follows the sending of the frame (Lamport 1978; Fidge 1988; Mattern 1989). What only a heartbeat could have told is no edge of the
 * picture. Each start of a node is a process of its own: `kmc`, `kmc#2`.
 */
import type { HistoryEvent } from '../history.ts';
import type { Incarnation, NodeId } from '../protocol.ts';
import { type Names, nameOf } from '../report/transcript.ts';

export type Vector = Readonly<Record<string, number>>;
type Sent = Extract<HistoryEvent, { kind: 'message.sent' }>;

/** What a start is called: its node's name, and which start of it this is from the second on. */
export function hosts(events: readonly HistoryEvent[], names: Names): (event: HistoryEvent) => string {
  const starts = new Map<NodeId, Set<Incarnation>>();
  for (const { node, incarnation } of events) starts.set(node, (starts.get(node) ?? new Set()).add(incarnation));
  return ({ node, incarnation }) => {
    const nth = [...(starts.get(node) ?? [])].indexOf(incarnation) + 1;
    const name = nameOf(names, node);
    return nth > 1 ? `${name}#${nth}` : name;
  };
}

/** The vector of every event. In the order of Lamport time, each comes after all that it follows, whatever the machines' clocks say. */
export function counted(events: readonly HistoryEvent[], hostOf: (event: HistoryEvent) => string): ReadonlyMap<HistoryEvent, Vector> {
  const sendingOf = sendings(events);
  const vectors = new Map<HistoryEvent, Vector>();
  const last = new Map<string, Vector>();
  for (const event of events.toSorted((a, b) => a.lamport - b.lamport)) {
    const host = hostOf(event);
    const vector: Record<string, number> = { ...last.get(host) };
    const sending = sendingOf(event);
    const heard = sending === undefined ? {} : (vectors.get(sending) ?? {});
    for (const [other, n] of Object.entries(heard)) vector[other] = Math.max(vector[other] ?? 0, n);
    vector[host] = (vector[host] ?? 0) + 1;
    last.set(host, vector);
    vectors.set(event, vector);
  }
  return vectors;
}

/** Finds the sending of what an event receives. No two events of one start share a Lamport time, but those of two starts may. */
export function sendings(events: readonly HistoryEvent[]): (event: HistoryEvent) => Sent | undefined {
  const name = (from: NodeId, to: NodeId, lamport: number): string => `${from}/${to}/${lamport}`;
  const all = new Map<string, Sent[]>();
  for (const event of events) {
    if (event.kind !== 'message.sent') continue;
    const at = name(event.node, event.to, event.lamport);
    all.set(at, [...(all.get(at) ?? []), event]);
  }
  return (event) => {
    if (event.kind !== 'message.received') return undefined;
    const sent = all.get(name(event.from, event.node, event.sentLamport)) ?? [];
    return sent.findLast(({ trueUs }) => trueUs <= event.trueUs) ?? sent[0];
  };
}

export interface Cone {
  /** Events that could have caused it, and those that it could have caused: itself is in both. */
  readonly past: ReadonlySet<HistoryEvent>;
  readonly future: ReadonlySet<HistoryEvent>;
}

/** What could have caused `first`, and what `last` could have caused: of a message, its sending and its receipt. */
export function coneOf(events: readonly HistoryEvent[], first: HistoryEvent, last: HistoryEvent, sendingOf = sendings(events)): Cone {
  const ordered = events.toSorted((a, b) => a.lamport - b.lamport);
  const [past, future] = [new Set([first]), new Set([last])];
  const [behind, ahead] = [new Starts(), new Starts()];
  // Forwards, a start is in the future from its first event that is; backwards, it is in the past from its last one.
  for (const event of ordered) {
    if (!ahead.has(event) && !future.has(event) && !future.has(sendingOf(event) ?? event)) continue;
    ahead.add(event);
    future.add(event);
  }
  for (const event of ordered.reverse()) {
    if (!behind.has(event) && !past.has(event)) continue;
    behind.add(event);
    past.add(event).add(sendingOf(event) ?? event);
  }
  return { past, future };
}

/**
 * The same by the nodes' own vectors, which count heartbeats too. `events` are in the order of true time. `undefined` where there are no
 * vectors, or where a node counts below what others know of it: it has started anew, and its entry stands for two processes.
 */
export function coneByVectors(events: readonly HistoryEvent[], first: HistoryEvent, last: HistoryEvent): Cone | undefined {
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
  return { past: new Set(events.filter((event) => precedes(event, first))), future: new Set(events.filter((event) => precedes(last, event))) };
}

/** A set of starts of processes, each named by any of its events. */
class Starts {
  readonly #of = new Map<NodeId, Set<Incarnation>>();

  has({ node, incarnation }: HistoryEvent): boolean {
    return this.#of.get(node)?.has(incarnation) === true;
  }
  add({ node, incarnation }: HistoryEvent): void {
    this.#of.set(node, (this.#of.get(node) ?? new Set()).add(incarnation));
  }
}
