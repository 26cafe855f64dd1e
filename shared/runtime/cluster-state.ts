/**
 * The state of the cluster after a part of its history: who runs, who is paused or unreachable, who follows whom, who
 * waits, who holds the lock, and which algorithms and link faults are active.
 *
 * `nextClusterState` replaces only the parts that an entry changes, and returns the same state if there are none. So a
 * reader finds a change by comparing a part before and after the entry with `===`.
 */
import { type NodeState, notedState } from '../core/node-state.ts';
import type { Incarnation, NodeId } from '../core/protocol.ts';
import type { TrueTime } from '../core/time.ts';
import { addLinkFault, type RecordedLinkFault, releaseLinkFaults } from './faults/active-link-faults.ts';
import { type EventHeader, type EventOf, endsRequest, type HistoryEvent, type Note } from './history.ts';
import { compareSetupVersions, type SetupVersion } from './node/setup.ts';

/** The event by which a node accepts a leader, possibly itself. */
export type Elected = EventOf<'election.elected'>;
export type Requested = EventOf<'mutex.requested'>;
export type Entered = EventOf<'mutex.entered'>;
export type Switched = EventOf<'node.switched'> & SetupVersion;
/** One node's failure detector state, for each peer that it knows. */
export type DetectorState = ReadonlyMap<NodeId, 'suspected' | 'trusted'>;

type Header = Pick<EventHeader, 'node' | 'incarnation' | 'trueUs'>;
export type HistoryEntry = HistoryEvent | (Header & { readonly kind: Note; readonly state?: unknown });

/** The latest process of a node. */
export interface Process {
  readonly incarnation: Incarnation;
  readonly state: Exclude<NodeState, 'starting'>;
  /** When it entered that state. */
  readonly sinceUs: TrueTime;
  /** `undefined` if the history begins later, or has a gap there. */
  readonly start: EventOf<'node.started'> | undefined;
  /** A killed process records no stop. It is then down only by the console's note, which may prove wrong. */
  readonly stop: EventOf<'node.stopped'> | undefined;
  /** For a process that is down: what it was doing. */
  readonly interrupted: Activities | undefined;
  readonly detector: DetectorState;
  /** Its latest switch. Without one, it runs the configured algorithms. */
  readonly switched: Switched | undefined;
  /** The newest switch that it has sent or received. Only the message has the term that orders a switch. */
  readonly announced: SetupVersion | undefined;
}

export interface Activities {
  readonly follows: Elected | undefined;
  readonly waiting: Requested | undefined;
  readonly inside: Entered | undefined;
}

/** A paused or unreachable node is up: it still leads, waits or holds the lock. A node that is down does none of these. */
export interface ClusterState {
  /** The one that started or stopped last is last. */
  readonly processes: ReadonlyMap<NodeId, Process>;
  readonly up: ReadonlyMap<NodeId, Incarnation>;
  readonly follows: ReadonlyMap<NodeId, Elected>;
  readonly waiting: ReadonlyMap<NodeId, Requested>;
  readonly inside: ReadonlyMap<NodeId, Entered>;
  /** A fault with a duration ends without an event, so some of these may have expired. */
  readonly linkFaults: readonly RecordedLinkFault[];
}

export const initialClusterState: ClusterState = {
  processes: new Map(),
  up: new Map(),
  follows: new Map(),
  waiting: new Map(),
  inside: new Map(),
  linkFaults: [],
};

/** The entries of each node must come in their order. */
export function nextClusterState(state: ClusterState, entry: HistoryEntry): ClusterState {
  switch (entry.kind) {
    case 'message.sent':
    case 'message.received':
      return entry.message.kind === 'node.switch' ? announce(state, entry.node, entry.message) : state;
    case 'node.started':
      return startProcess(state, entry, entry);
    case 'node.stopped':
      return stopProcess(endProcess(noteAlive(state, entry), entry), entry);
    case 'node.silent':
      return noteSilent(state, entry, notedState(entry) as Process['state']);
    case 'node.heard':
      return setState(noteAlive(state, entry, true), entry, 'running');
    case 'clock.line':
      return noteAlive(state, entry);
    case 'node.switched':
    case 'node.opened':
    case 'election.elected':
    case 'election.stepped-down':
    case 'heartbeat.suspected':
    case 'heartbeat.trusted':
    case 'mutex.requested':
    case 'mutex.entered':
    case 'mutex.exited':
    case 'link.shaped':
      return applyEvent(noteAlive(state, entry), entry);
    default:
      return state;
  }
}

export const clusterStateOf = (entries: readonly HistoryEntry[]): ClusterState =>
  entries.reduce(nextClusterState, initialClusterState);

/** A node is `starting` until its first entry. */
export const stateOf = ({ processes }: ClusterState, node: NodeId): NodeState =>
  processes.get(node)?.state ?? 'starting';

/** What a node is doing, or was doing when it went down. */
export const activitiesOf = ({ processes, follows, waiting, inside }: ClusterState, node: NodeId): Activities =>
  processes.get(node)?.interrupted ?? {
    follows: follows.get(node),
    waiting: waiting.get(node),
    inside: inside.get(node),
  };

/** The nodes that consider themselves leader. */
export const leadersOf = ({ follows }: ClusterState): readonly NodeId[] =>
  [...follows.values()].filter(({ node, leader }) => leader === node).map(({ node }) => node);

/** The latest switch that any node knows that is up. If there is none, all run their configured algorithms. */
export const latestSwitchOf = ({ up, processes }: ClusterState): Switched | undefined =>
  [...up.keys()]
    .flatMap((node) => processes.get(node)?.switched ?? [])
    .toSorted(compareSetupVersions)
    .at(-1);

function applyEvent(state: ClusterState, event: HistoryEvent): ClusterState {
  const { node } = event;
  switch (event.kind) {
    case 'election.elected':
      return setActivity(state, 'follows', node, event);
    case 'election.stepped-down':
      return setActivity(state, 'follows', node, undefined);
    case 'mutex.requested':
      return setActivity(state, 'waiting', node, event);
    case 'mutex.entered':
      return setActivity(setActivity(state, 'waiting', node, undefined), 'inside', node, event);
    case 'mutex.exited':
      return setActivity(state, 'inside', node, undefined);
    case 'node.switched':
      return applySwitch(leavesLock(state, event) ? setActivity(state, 'waiting', node, undefined) : state, event);
    case 'node.opened':
      return setActivity(state, 'waiting', node, undefined);
    case 'heartbeat.suspected':
    case 'heartbeat.trusted': {
      const detector = state.processes.get(node)?.detector;
      const status = event.kind === 'heartbeat.trusted' ? 'trusted' : 'suspected';
      if (detector?.get(event.peer) === status) return state;
      return updateProcess(state, node, { detector: new Map(detector).set(event.peer, status) });
    }
    case 'link.shaped':
      return { ...state, linkFaults: addLinkFault(state.linkFaults, event) };
    default:
      return state;
  }
}

/** A new lock knows nothing of a request. A start with `seq` 0 is only inferred, and does not show the node's lock. */
function leavesLock({ processes }: ClusterState, event: EventOf<'node.switched'>): boolean {
  const { switched, start } = processes.get(event.node) ?? {};
  if (switched !== undefined) return event.generation !== switched.generation;
  return start === undefined || start.seq === 0 ? endsRequest(event) : event.generation !== 0;
}

function applySwitch(state: ClusterState, event: EventOf<'node.switched'>): ClusterState {
  const { node, number } = event;
  const { announced, switched } = state.processes.get(node) ?? {};
  if (switched !== undefined && switched.number > number) return state;
  // A leader reports its own switch before it sends it.
  const term = announced?.number === number ? announced.term : (state.follows.get(node)?.term ?? null);
  return updateProcess(state, node, { switched: { ...event, term } });
}

function announce(state: ClusterState, node: NodeId, version: SetupVersion): ClusterState {
  const before = state.processes.get(node)?.announced;
  const isNewer = before === undefined || compareSetupVersions(version, before) > 0;
  return isNewer ? updateProcess(state, node, { announced: version }) : state;
}

/** A start of the same incarnation follows a gap in the history, so the process keeps its algorithms and its detector. */
function startProcess(state: ClusterState, { node, incarnation, trueUs }: Header, start?: Process['start']) {
  const before = state.processes.get(node);
  const same = before?.incarnation === incarnation ? before : undefined;
  const started: Process = {
    incarnation,
    state: 'running',
    sinceUs: trueUs,
    start,
    stop: undefined,
    interrupted: undefined,
    detector: same?.detector ?? new Map(),
    switched: same?.switched,
    announced: undefined,
  };
  return {
    ...setActivities(state, node, undefined),
    processes: withLast(state.processes, node, started),
    up: withEntry(state.up, node, incarnation),
    linkFaults: same === undefined ? releaseLinkFaults(state.linkFaults, node) : state.linkFaults,
  };
}

function stopProcess(state: ClusterState, stop: EventOf<'node.stopped'>): ClusterState {
  const ended = state.processes.get(stop.node) as Process;
  return { ...state, processes: withLast(state.processes, stop.node, { ...ended, stop }) };
}

function endProcess(state: ClusterState, { node, trueUs }: Header): ClusterState {
  if (!state.up.has(node)) return state;
  const interrupted = activitiesOf(state, node);
  return {
    ...updateProcess(setActivities(state, node, undefined), node, { state: 'down', sinceUs: trueUs, interrupted }),
    up: withEntry(state.up, node, undefined),
    linkFaults: releaseLinkFaults(state.linkFaults, node),
  };
}

/**
 * An event shows that its process exists, even if the start is missing or the console has taken it for dead. It does not
 * end a silence: a node that is cut off keeps recording events, and the last events before a pause arrive after it.
 */
function noteAlive(state: ClusterState, entry: Header, isHeard = false): ClusterState {
  const { node, incarnation, trueUs } = entry;
  const latest = state.processes.get(node);
  if (latest === undefined || incarnation > latest.incarnation) return startProcess(state, entry);
  if (latest.state !== 'down' || latest.stop !== undefined || incarnation < latest.incarnation) return state;
  if (!isHeard && trueUs <= latest.sinceUs) return state;
  const resumed = setActivities(state, node, latest.interrupted);
  return {
    ...updateProcess(resumed, node, { state: 'running', sinceUs: trueUs, interrupted: undefined }),
    up: withEntry(state.up, node, incarnation),
  };
}

function noteSilent(state: ClusterState, note: Header, noted: Process['state']): ClusterState {
  const known = state.processes.has(note.node) ? state : startProcess(state, note);
  return noted === 'down' ? endProcess(known, note) : setState(known, note, noted);
}

function setState(state: ClusterState, { node, trueUs }: Header, next: Process['state']): ClusterState {
  if (!state.up.has(node) || stateOf(state, node) === next) return state;
  return updateProcess(state, node, { state: next, sinceUs: trueUs });
}

function updateProcess(state: ClusterState, node: NodeId, changes: Partial<Process>): ClusterState {
  const before = state.processes.get(node);
  if (before === undefined) return state;
  return { ...state, processes: withEntry(state.processes, node, { ...before, ...changes }) };
}

/** The last events of a process may arrive after the note that it is down. */
function setActivity<K extends keyof Activities>(
  state: ClusterState,
  key: K,
  node: NodeId,
  event: Activities[K],
): ClusterState {
  const interrupted = state.processes.get(node)?.interrupted;
  if (interrupted !== undefined) return updateProcess(state, node, { interrupted: { ...interrupted, [key]: event } });
  const changed = withEntry<HistoryEvent>(state[key], node, event);
  return changed === state[key] ? state : { ...state, [key]: changed };
}

const setActivities = (state: ClusterState, node: NodeId, activities: Activities | undefined): ClusterState => ({
  ...state,
  follows: withEntry(state.follows, node, activities?.follows),
  waiting: withEntry(state.waiting, node, activities?.waiting),
  inside: withEntry(state.inside, node, activities?.inside),
});

const withLast = <V>(map: ReadonlyMap<NodeId, V>, node: NodeId, value: V): ReadonlyMap<NodeId, V> =>
  withEntry(withEntry(map, node, undefined), node, value);

/** `undefined` removes the entry. */
function withEntry<V>(map: ReadonlyMap<NodeId, V>, node: NodeId, value: V | undefined): ReadonlyMap<NodeId, V> {
  if (map.get(node) === value) return map;
  // A loop copies a small map faster than `new Map(map)` does.
  const copy = new Map<NodeId, V>();
  for (const [id, old] of map) if (id !== node || value !== undefined) copy.set(id, old);
  return value === undefined ? copy : copy.set(node, value);
}
