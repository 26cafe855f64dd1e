/**
 * Infers events that the checkers need and that a recorded history may lack. A killed process cannot record its own
 * stop, and a history that begins in the middle of a run has no starts. All histories here are ordered by true time.
 */

import { isSilent, notedState } from '../../core/node-state.ts';
import { type NodeId, parseTerm } from '../../core/protocol.ts';
import type { NamedNode } from '../../core/text/names.ts';
import type { TrueTime } from '../../core/time.ts';
import { type EventBody, type EventOf, type HistoryEvent, isNote } from '../../runtime/history.ts';
import type { Switch } from '../file/run-record.ts';

type Nodes = readonly Required<NamedNode>[];

/** Creates an event with the node and timestamps of another event. */
function withStampsOf(
  { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid }: HistoryEvent,
  payload: EventBody,
): HistoryEvent {
  return { seq, node, incarnation, trueUs, clockUs, lamport, vector, hybrid, ...payload };
}

/** Adds the crashes that a history implies, and keeps its notes. `down` are nodes that are known to be down at its end. */
export function addStops(history: readonly HistoryEvent[], down?: ReadonlySet<number>): readonly HistoryEvent[] {
  const incarnations = new Incarnations();
  for (const event of history) incarnations.observe(event);
  return history.flatMap(incarnations.createStopInserter(down));
}

interface Incarnation {
  last: HistoryEvent;
  /** The position of its last event, or of a later note on its state. */
  end: number;
  isDown: boolean;
}

/**
 * Finds the end of each incarnation, in a first pass over a history. It has crashed if the console's last note says that it
 * is down, or if the node started again. A node that is paused or unreachable has not crashed.
 */
export class Incarnations {
  readonly #byNode = new Map<NodeId, { newest: number; readonly all: Map<number, Incarnation> }>();
  #count = 0;

  observe(event: HistoryEvent): void {
    const { node, incarnation, kind } = event;
    const position = this.#count++;
    const known = this.#byNode.get(node) ?? { newest: incarnation, all: new Map<number, Incarnation>() };
    const current = known.all.get(incarnation);
    const state = notedState(event);
    if (!isNote(kind)) {
      this.#byNode.set(node, known);
      known.newest = incarnation;
      known.all.set(incarnation, { last: event, end: position, isDown: current?.isDown ?? false });
    } else if (state !== undefined && current !== undefined && incarnation === known.newest) {
      current.isDown = state === 'down';
      current.end = position;
    }
  }

  /** Returns a function for a second pass. It takes the same entries in order, and returns each with its crash, if any. */
  createStopInserter(down?: ReadonlySet<number>): (event: HistoryEvent) => readonly HistoryEvent[] {
    const lastEvents = new Map<number, HistoryEvent>();
    for (const { newest, all } of this.#byNode.values())
      for (const [incarnation, { last, end, isDown }] of all)
        if ((incarnation !== newest || isDown || down?.has(last.node)) && last.kind !== 'node.stopped')
          lastEvents.set(end, last);
    let position = 0;
    return (event) => {
      const last = lastEvents.get(position++);
      if (last === undefined) return [event];
      const { seq, trueUs } = event;
      return [event, withStampsOf({ ...last, seq, trueUs }, { kind: 'node.stopped', how: 'crashed' })];
    };
  }
}

/** Returns a filter for the entries that the checkers get: the nodes' events, and the notes that begin or end a silence. */
export function createCheckedFilter(): (entry: HistoryEvent) => boolean {
  const silent = new Set<NodeId>();
  return (entry) => {
    const state = notedState(entry);
    if (isSilent(state)) silent.add(entry.node);
    if (entry.kind === 'node.stopped') silent.delete(entry.node);
    return !isNote(entry.kind) || isSilent(state) || (state === 'running' && silent.delete(entry.node));
  };
}

/** The history as the checkers get it. */
export const checkedEntries = (history: readonly HistoryEvent[]): readonly HistoryEvent[] =>
  addStops(history).filter(createCheckedFilter());

export const firstEvents = (history: readonly HistoryEvent[]): ReadonlyMap<number, HistoryEvent> =>
  new Map(
    history
      .filter(({ kind }) => !isNote(kind))
      .reverse()
      .map((event) => [event.node, event]),
  );

/**
 * Whether the history has the start of every member, and of every other node that it mentions. `seq` 0 marks an
 * inferred event.
 */
export function beginsAtStart(history: readonly HistoryEvent[], nodes: Nodes): boolean {
  const first = firstEvents(history);
  const hasAllMembers = nodes.every(({ id, role }) => role !== 'member' || first.has(id));
  return hasAllMembers && [...first.values()].every(({ kind, seq }) => kind === 'node.started' && seq > 0);
}

/**
 * Adds events for each node that was already running when the history begins, all at the time of the history's first
 * event. They give the node's start, its algorithms and its leader. The algorithms come from the last of `switches`
 * before that time, and the leader from the node's first `clock.line` event.
 */
export function addStarts(
  history: readonly HistoryEvent[],
  nodes: Nodes,
  switches: readonly Switch[] = [],
): readonly HistoryEvent[] {
  const added = inferStarts(history, nodes, switches);
  return added.length === 0 ? history : [...added, ...history];
}

/** The events that `addStarts` adds. */
export function inferStarts(
  history: readonly HistoryEvent[],
  nodes: Nodes,
  switches: readonly Switch[] = [],
): readonly HistoryEvent[] {
  const trueUs = history[0]?.trueUs ?? (0 as TrueTime);
  const first = firstEvents(history);
  const switched = switches.findLast((one) => one.trueUs < trueUs);
  return nodes.flatMap(({ id, name, role }) => {
    const firstEvent = first.get(id);
    if (firstEvent === undefined || firstEvent.kind === 'node.started') return [];
    const payloads: readonly EventBody[] = [
      { kind: 'node.started', name, role },
      ...(switched !== undefined && role === 'member' ? switchEvents(switched) : []),
      ...firstLeader(history, firstEvent.node),
    ];
    return payloads.map((payload) => ({ ...withStampsOf(firstEvent, payload), seq: 0, trueUs }));
  });
}

const switchEvents = ({ trueUs, ...choice }: Switch): readonly EventBody[] => [
  { kind: 'node.switched', ...choice },
  { kind: 'node.opened', number: choice.number },
];

function firstLeader(history: readonly HistoryEvent[], node: NodeId): readonly EventBody[] {
  const first = history.find(
    (event) => event.node === node && (event.kind === 'clock.line' || event.kind === 'election.elected'),
  );
  return first?.kind === 'clock.line' ? leaderIn(first) : [];
}

/** A clock segment names the node's leader too. */
export function leaderIn(segment: EventOf<'clock.line'> | undefined): readonly EventBody[] {
  const { leader = null, term: text } = segment ?? {};
  const term = parseTerm(text ?? '');
  return leader === null || term === undefined ? [] : [{ kind: 'election.elected', leader, term }];
}
