/**
 * Merges the events of all nodes into the order of true time, and delivers them to the checkers, which require that
 * order.
 *
 * An event is buffered until the snapshot (the console's view of the whole cluster at one instant) has reached the
 * event's time. While a node is silent, delivery lags a little, so that the events of a late or restarted node can
 * still be put in order.
 *
 * At the start, each node sends its backlog: its events from before the console connected. The backlogs arrive one
 * after another, so nothing is delivered until all have arrived or a timeout expires. Nodes drop their oldest events,
 * so the backlogs begin at different times. The period for which some node's events are missing is delivered only as a
 * summary (`shared/replay/history-summary.ts`).
 *
 * A killed node cannot report its own crash. The console detects that the node is gone, and inserts a crash event after
 * the node's last event. If a node's events arrive too late or are lost, the history is incomplete.
 *
 * A clock segment also names the node's leader.
 */

import { isDeferrable } from '../../../shared/checkers/deferrable.ts';
import {
  type EventBody,
  type HistoryEvent,
  isClockEvent,
  isElectionEvent,
  isMessageEvent,
  isNote,
} from '../../../shared/history.ts';
import type { ClockSegment } from '../../../shared/oracle.ts';
import { type NodeId, parseTerm } from '../../../shared/protocol.ts';
import { summariseHistory } from '../../../shared/replay/history-summary.ts';
import type { TrueTime } from '../../../shared/time.ts';
import { clockSegmentAt, type NodeRecord } from './node-record.ts';
import { clockSegmentOf } from './types.ts';

/** How long to wait at the start for nodes that do not respond. */
const startupTimeoutUs = 5_000_000;
/** How far delivery lags while a node is silent. A restart on a busy machine takes less than this. */
const lagUs = 2_000_000;

/**
 * A gap in a node's events. `missing` is the number of lost events. They happened after the time `since` and before the
 * event `before`.
 */
interface Gap {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly since: TrueTime;
  readonly before: HistoryEvent;
  readonly missing: number;
}

/** Reports that events of the nodes `of` were lost or arrived too late, between `from` and `until`. */
type OnMissed = (
  assumption: 'complete-history' | 'awake-observer',
  of: readonly NodeId[],
  why: string,
  from: TrueTime,
  until: TrueTime,
) => void;

export class EventMerger {
  readonly #observe: (event: HistoryEvent) => void;
  readonly #onMissed: OnMissed;
  #buffer: HistoryEvent[] = [];
  readonly #lastReceived = new Map<NodeId, HistoryEvent>();
  /** The current incarnation of each node that has started and has not stopped since. */
  readonly #starts = new Map<NodeId, number>();
  /** The gaps in the buffered events that are not yet handled. */
  #gaps: Gap[] = [];
  #up = new Map<NodeId, number>();
  #firstSnapshotAt: TrueTime | undefined;
  #begun = false;
  /** The snapshot's time when delivery began. */
  #beganAt = 0 as TrueTime;
  #at = 0 as TrueTime;

  /** `onMissed` is called for lost or late events, before any event that may depend on them is delivered. */
  constructor(observe: (event: HistoryEvent) => void, onMissed: OnMissed) {
    this.#observe = observe;
    this.#onMissed = onMissed;
  }

  /** All events up to this time have been delivered. */
  get at(): TrueTime {
    return this.#at;
  }

  add(event: HistoryEvent): void {
    if (isNote(event.kind)) return;
    const { node, incarnation, seq } = event;
    const before = this.#lastReceived.get(node);
    if (before?.incarnation === incarnation && seq > before.seq + 1)
      this.#gaps.push({ node, incarnation, since: before.trueUs, before: event, missing: seq - before.seq - 1 });
    this.#lastReceived.set(node, event);
    if (event.kind === 'node.started') this.#starts.set(node, incarnation);
    this.#buffer.push(event);
  }

  /** Adds a synthetic event: one that no node emitted. */
  insert(event: HistoryEvent): void {
    this.#buffer.push(event);
  }

  /**
   * Delivers the events that are due at the snapshot time `at`. `up` holds the nodes that are reporting. `living` holds
   * these nodes too, and also the silent nodes that are not known to have crashed.
   */
  advanceTo(
    nodes: readonly NodeRecord[],
    at: TrueTime,
    up: ReadonlySet<NodeId>,
    living: ReadonlySet<NodeId> = up,
  ): void {
    const members = nodes.filter(({ role }) => role !== 'device');
    const allUp = members.every((node) => up.has(node.id) && this.#isKnown(node, at));
    if (!this.#begun && !this.#tryBegin(members, at, up, allUp)) return;
    const incarnations = new Map(
      members.flatMap((node) =>
        living.has(node.id) && this.#isKnown(node, at) ? [[node.id, node.incarnation as number]] : [],
      ),
    );
    for (const node of members) {
      const before = this.#up.get(node.id);
      const now = incarnations.get(node.id);
      if (before === now) continue;
      if (before !== undefined) this.#insertCrash(node, before);
      if (now !== undefined) this.#insertStart(node, now, at);
    }
    this.#up = incarnations;
    for (const gap of this.#gaps.splice(0)) this.#handleGap(nodes, gap);
    this.#deliverUpTo(nodes, allUp ? at : (Math.max(this.#at, at - lagUs) as TrueTime));
  }

  /**
   * Whether the console knows which leader the node follows. It knows this once the node has reported its start or a
   * clock segment.
   */
  #isKnown({ id, incarnation, segments }: NodeRecord, at: TrueTime): boolean {
    return (
      incarnation !== undefined && (this.#starts.get(id) === incarnation || segments.some(({ trueUs }) => trueUs <= at))
    );
  }

  #tryBegin(members: readonly NodeRecord[], at: TrueTime, up: ReadonlySet<NodeId>, allUp: boolean): boolean {
    if (up.size === 0) return false;
    this.#firstSnapshotAt ??= at;
    if (!allUp && at - this.#firstSnapshotAt < startupTimeoutUs) return false;
    this.#begun = true;
    this.#beganAt = at;
    const events = sortByTime(this.#buffer);
    // The first event of each node. If its number is above 1, the node no longer retains its whole history.
    const firstEvents = new Map(events.toReversed().map((event) => [event.node, event]));
    const since = Math.max(0, ...[...firstEvents.values()].map(({ seq, trueUs }) => (seq > 1 ? trueUs : 0)));
    const [before, rest] = [
      events.filter(({ trueUs }) => trueUs < since),
      events.filter(({ trueUs }) => trueUs >= since),
    ];
    // A configured node that is down still belongs to the cluster.
    const absent = members.filter(
      (node) => !(up.has(node.id) && this.#isKnown(node, at)) && !this.#starts.has(node.id),
    );
    this.#buffer = [
      ...absent.map((node) =>
        syntheticEvent(node, 0, since, { kind: 'node.started', name: node.name, role: node.role }),
      ),
      ...absent.map((node) => syntheticEvent(node, 0, since, { kind: 'node.stopped', how: 'crashed' })),
      ...summariseHistory(before, since),
      ...rest,
    ];
    return true;
  }

  #deliverUpTo(nodes: readonly NodeRecord[], to: TrueTime): void {
    const due = sortByTime(this.#buffer.filter(({ trueUs }) => trueUs <= to));
    this.#buffer = this.#buffer.filter(({ trueUs }) => trueUs > to);
    const tooLate = new Set(due.filter((event) => this.#isTooLate(event, nodes)).map(({ node }) => node));
    const isMissed = (event: HistoryEvent): boolean => tooLate.has(event.node) && this.#isLate(event);
    if (tooLate.size > 0) this.#handleLateEvents(nodes, due.filter(isMissed));
    for (const event of due)
      if (!isMissed(event)) this.#observe(event.trueUs < this.#at ? { ...event, trueUs: this.#at } : event);
    this.#at = to;
  }

  /**
   * Whether delivery has already passed the event's time. Clock events never count as late, because a clock segment is
   * valid whenever it arrives.
   */
  #isLate({ trueUs, kind }: HistoryEvent): boolean {
    return trueUs < this.#at && !isClockEvent(kind);
  }

  /**
   * Whether the event is late, and a checker needed it in time. A node that is paused between two ticks withholds its
   * deferrable events. These alone must not count as a restart, which would end the node's critical section and its
   * lease.
   */
  #isTooLate(event: HistoryEvent, nodes: readonly NodeRecord[]): boolean {
    return this.#isLate(event) && !isDeferrable(event, nodes.find(({ id }) => id === event.node)?.setup?.mode);
  }

  /**
   * Handles all late events of the nodes that have an event that is too late. For a member, the checkers are told that
   * it restarted, and they get a summary in place of its late events. The late events of a device or the ledger are
   * delivered with the time `#at`, before the events that are on time.
   */
  #handleLateEvents(nodes: readonly NodeRecord[], late: readonly HistoryEvent[]): void {
    const isDevice = (id: NodeId): boolean => nodes.some((node) => node.id === id && node.role === 'device');
    // Delivery begins without waiting for devices. So their earlier events are late, but no checker needs them.
    const relevant = late.filter(
      ({ node, kind, trueUs }) => !(isDevice(node) && (isStartOrMessage(kind) || trueUs <= this.#beganAt)),
    );
    // Each node gets its own report, because a checker accepts a report as the cause of a violation only if the
    // violation involves every node of the report.
    for (const { id, name } of nodes) {
      const own = relevant.filter(({ node }) => node === id);
      const [first, latest] = [own[0], own.at(-1)];
      if (first === undefined || latest === undefined) continue;
      const why = `events of ${name} arrived ${((this.#at - latest.trueUs) / 1e3).toFixed(1)} ms too late`;
      this.#onMissed('awake-observer', [id], why, first.trueUs, this.#at);
    }
    for (const node of nodes) {
      const own = late.filter((event) => event.node === node.id);
      const last = own.at(-1);
      if (last === undefined) continue;
      if (node.role !== 'member') for (const event of own) this.#observe({ ...event, trueUs: this.#at });
      else {
        const summary = summariseHistory(own, this.#at);
        if (last.kind !== 'node.stopped')
          this.#observe(syntheticEvent(node, last.incarnation, this.#at, { kind: 'node.stopped', how: 'crashed' }));
        if (!summary.some(({ kind }) => kind === 'node.started' || kind === 'node.stopped'))
          this.#observe(
            syntheticEvent(node, last.incarnation, this.#at, {
              kind: 'node.started',
              name: node.name,
              role: node.role,
            }),
          );
        const leaderEvents = summary.some(({ kind }) => isElectionEvent(kind))
          ? undefined
          : this.#leaderEvents(node, last.incarnation, this.#at, segmentAtOrFirst(node, this.#at), []);
        for (const event of [...summary, ...(leaderEvents ?? [])]) this.#observe(event);
      }
    }
  }

  /**
   * After lost events, a node's state is unknown. So the checkers are told that the node restarted and follows the
   * leader that its clock segment names.
   */
  #handleGap(nodes: readonly NodeRecord[], { node: id, incarnation, since, before, missing }: Gap): void {
    const node = nodes.find((one) => one.id === id);
    if (node === undefined) return;
    const at = Math.max(this.#at, before.trueUs) as TrueTime;
    this.#onMissed(
      'complete-history',
      [id],
      `${missing === 1 ? 'one event' : `${missing} events`} of ${node.name} ${missing === 1 ? 'was' : 'were'} never received`,
      since,
      at,
    );
    const index = this.#buffer.indexOf(before);
    if (node.role !== 'member' || index === -1) return;
    this.#buffer = this.#buffer.toSpliced(
      index,
      0,
      syntheticEvent(node, incarnation, at, { kind: 'node.stopped', how: 'crashed' }),
      syntheticEvent(node, incarnation, at, { kind: 'node.started', name: node.name, role: node.role }),
      ...this.#leaderEvents(node, incarnation, at, segmentAtOrFirst(node, at), []),
    );
  }

  #insertCrash(node: NodeRecord, incarnation: number): void {
    const last = this.#buffer.findLast((e) => e.node === node.id && e.incarnation === incarnation);
    if (this.#starts.get(node.id) === incarnation) this.#starts.delete(node.id);
    // The crash goes after the node's last buffered event, or before all buffered events if it has none.
    const end = syntheticEvent(node, incarnation, last?.trueUs ?? this.#at, { kind: 'node.stopped', how: 'crashed' });
    this.#buffer =
      last === undefined ? [end, ...this.#buffer] : this.#buffer.toSpliced(this.#buffer.indexOf(last) + 1, 0, end);
  }

  /**
   * Inserts a start event for a node that is up but has reported no start. That happens if the node was only silent for
   * a while, or started long ago.
   */
  #insertStart(node: NodeRecord, incarnation: number, at: TrueTime): void {
    // If the inserted crash event of this node is still in the buffer, remove it. Otherwise the start could be sorted
    // before the crash, and the checkers would consider the node down for ever.
    const isEnd = (e: HistoryEvent): boolean =>
      e.kind === 'node.stopped' && e.seq === 0 && e.node === node.id && e.incarnation === incarnation;
    if (this.#buffer.some(isEnd)) {
      this.#buffer = this.#buffer.filter((e) => !isEnd(e));
      this.#starts.set(node.id, incarnation);
      return;
    }
    const own = this.#buffer.filter((e) => e.node === node.id && e.incarnation === incarnation);
    const [first] = own;
    // If an event is too late, the start is inserted on delivery.
    if (this.#starts.get(node.id) === incarnation || own.some((event) => this.#isTooLate(event, [node]))) return;
    this.#starts.set(node.id, incarnation);
    const since = Math.max(this.#at, first?.trueUs ?? at);
    const start = syntheticEvent(node, incarnation, since, { kind: 'node.started', name: node.name, role: node.role });
    const index = first === undefined ? this.#buffer.length : this.#buffer.indexOf(first);
    this.#buffer = this.#buffer.toSpliced(
      index,
      0,
      start,
      ...this.#leaderEvents(node, incarnation, since, segmentAtOrFirst(node, at), own),
    );
  }

  /**
   * Returns an `election.elected` event for the node's first leader, which is taken from its clock segment. Returns
   * nothing if the node reported such an event itself.
   */
  #leaderEvents(
    node: NodeRecord,
    incarnation: number,
    since: number,
    newest: ClockSegment | undefined,
    own: readonly HistoryEvent[],
  ): readonly HistoryEvent[] {
    const first = own.find(({ kind }) => kind === 'election.elected' || kind === 'clock.line');
    if (first?.kind === 'election.elected') return [];
    const segment = first === undefined ? newest : clockSegmentOf(first);
    const term = segment?.term == null ? undefined : parseTerm(segment.term);
    return segment?.leader == null || term === undefined
      ? []
      : [syntheticEvent(node, incarnation, since, { kind: 'election.elected', leader: segment.leader, term })];
  }
}

/**
 * Returns the clock segment at `at`, or the oldest retained one. After a long silence, the older segments have been
 * dropped.
 */
const segmentAtOrFirst = (node: NodeRecord, at: TrueTime): ClockSegment | undefined =>
  clockSegmentAt(node, at) ?? node.segments[0];

/**
 * Only the clock segments of a device are checked. No checker needs its start event or its messages, so they may arrive
 * late.
 */
const isStartOrMessage = (kind: HistoryEvent['kind']): boolean => kind === 'node.started' || isMessageEvent(kind);

const sortByTime = (events: readonly HistoryEvent[]): readonly HistoryEvent[] =>
  events.toSorted((a, b) => a.trueUs - b.trueUs);

/** Creates an event that the node did not emit. Such events have `seq` 0. */
const syntheticEvent = ({ id }: NodeRecord, incarnation: number, trueUs: number, fields: EventBody): HistoryEvent =>
  ({
    seq: 0,
    node: id,
    incarnation,
    trueUs,
    clockUs: trueUs,
    lamport: 0,
    vector: {},
    hybrid: { l: trueUs, c: 0 },
    ...fields,
  }) as HistoryEvent;
