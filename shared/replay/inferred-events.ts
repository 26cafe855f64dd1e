/**
 * Infers events that the checkers need and that a recorded history may lack. A killed process cannot record its own stop, and a history that begins
 * in the middle of a run has no starts. All histories here are ordered by true time.
 */
import type { Switch } from '../formats/run-record.ts';
import type { EventBody, HistoryEvent } from '../history.ts';
import { type NodeId, parseTerm } from '../protocol.ts';
import type { TrueTime } from '../time.ts';

interface NamedNode {
  readonly id: number;
  readonly name: string;
  readonly role: string;
}

/** Creates an event with the node and timestamps of another event. */
function withStampsOf({ seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid }: HistoryEvent, payload: EventBody): HistoryEvent {
  return { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, ...payload };
}

/** The nodes from which the console had stopped receiving frames by the end of the history. */
export function silentNodes(history: readonly HistoryEvent[]): ReadonlySet<number> {
  const silent = new Set<number>();
  for (const { node, kind } of history as readonly { readonly node: number; readonly kind: string }[]) {
    if (kind === 'node.silent') silent.add(node);
    if (kind === 'node.heard' || kind === 'node.started') silent.delete(node);
  }
  return silent;
}

/** Adds a crash after the last event of an incarnation if the node started again later, or if the node is in `down`. */
export function addStops(history: readonly HistoryEvent[], down: ReadonlySet<number>): readonly HistoryEvent[] {
  const newest = new Map(history.map(({ node, incarnation }) => [node, incarnation]));
  const last = new Set(new Map(history.map((event) => [`${event.node}/${event.incarnation}`, event])).values());
  return history.flatMap((event) => {
    const isOver = last.has(event) && event.kind !== 'node.stopped' && (newest.get(event.node) !== event.incarnation || down.has(event.node));
    return isOver ? [event, withStampsOf(event, { kind: 'node.stopped', how: 'crashed' })] : [event];
  });
}

export const firstEvents = (history: readonly HistoryEvent[]): ReadonlyMap<number, HistoryEvent> =>
  new Map(history.toReversed().map((event) => [event.node, event]));

/** Whether the history has the start of every member, and of every other node that it mentions. `seq` 0 marks an inferred event. */
export function beginsAtStart(history: readonly HistoryEvent[], nodes: readonly NamedNode[]): boolean {
  const first = firstEvents(history);
  const hasAllMembers = nodes.every(({ id, role }) => role !== 'member' || first.has(id));
  return hasAllMembers && [...first.values()].every(({ kind, seq }) => kind === 'node.started' && seq > 0);
}

/**
 * Adds events for each node that was already running when the history begins, all at the time of the history's first event. They give the node's
 * start, its algorithms and its leader. The algorithms come from the last of `switches` before that time, and the leader from the node's first
 * `clock.line` event.
 */
export function addStarts(history: readonly HistoryEvent[], nodes: readonly NamedNode[], switches: readonly Switch[] = []): readonly HistoryEvent[] {
  const trueUs = history[0]?.trueUs ?? (0 as TrueTime);
  const first = firstEvents(history);
  const switched = switches.findLast((one) => one.trueUs < trueUs);
  const added = nodes.flatMap(({ id, name, role }) => {
    const firstEvent = first.get(id);
    if (firstEvent === undefined || firstEvent.kind === 'node.started') return [];
    const payloads: readonly EventBody[] = [
      { kind: 'node.started', name, role },
      ...(switched !== undefined && role === 'member' ? switchEvents(switched) : []),
      ...firstLeader(history, firstEvent.node),
    ];
    return payloads.map((payload) => ({ ...withStampsOf(firstEvent, payload), seq: 0, trueUs }));
  });
  return added.length === 0 ? history : [...added, ...history];
}

const switchEvents = ({ trueUs, ...choice }: Switch): readonly EventBody[] => [
  { kind: 'node.switched', ...choice },
  { kind: 'node.opened', number: choice.number },
];

function firstLeader(history: readonly HistoryEvent[], node: NodeId): readonly EventBody[] {
  const first = history.find((event) => event.node === node && (event.kind === 'clock.line' || event.kind === 'election.elected'));
  if (first?.kind !== 'clock.line' || first.leader === null) return [];
  const term = parseTerm(first.term ?? '');
  return term === undefined ? [] : [{ kind: 'election.elected', leader: first.leader, term }];
}
