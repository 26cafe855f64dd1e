/**
 * Hands events on in the order of true time over all nodes, as checkers want them.
 *
 * They wait here until the picture's instant has passed them. Nothing is handed on before everybody has told what it keeps,
 * or is given up: a control room that comes to a cluster at work hears one node after the other. What lies before the
 * instant from which all of them tell is handed on in short (`background.ts`). While somebody is not heard, we stay a
 * little behind, so that one who is late, or who starts anew, can still be put in order.
 *
 * A real node that is killed says nothing: the control room sees that it is gone, and puts its end where it was last heard
 * of. Of a node that tells even later than that, or of whom events were lost, the history is not complete.
 */

import { type Happening, type HistoryEvent, isClockEvent, isElectionEvent, isMessageEvent, isNote } from '../../../shared/history.ts';
import type { ClockLine } from '../../../shared/oracle.ts';
import { type NodeId, parseTerm } from '../../../shared/protocol.ts';
import type { TrueTime } from '../../../shared/time.ts';
import { leftBy } from './background.ts';
import { lineOf } from './told.ts';
import { lineAt, type Watched } from './watched.ts';

/** For so long we wait at first for nodes that do not answer. */
const longestWaitUs = 5_000_000;
/** Longer than a node that starts anew, on a machine that is busy, goes unheard. */
const behindUs = 2_000_000;

/** Of `node`, so many events were lost, `before` the next that was heard. */
interface Gap {
  readonly node: NodeId;
  readonly incarnation: number;
  readonly before: HistoryEvent;
  readonly missing: number;
}

/** What is not known of whom, and from when to when: events that were never heard, or not in time. */
type Missed = (what: 'complete-history' | 'awake-observer', of: readonly NodeId[], why: string, from: TrueTime, until: TrueTime) => void;

export class InOrder {
  readonly #observe: (event: HistoryEvent) => void;
  readonly #missed: Missed;
  #waiting: HistoryEvent[] = [];
  readonly #heard = new Map<NodeId, { readonly incarnation: number; readonly seq: number }>();
  /** Starts that were told of, or noticed, and whose end was not. */
  readonly #starts = new Map<NodeId, number>();
  /** Of whom events were lost, before which of those that wait. */
  #gaps: Gap[] = [];
  #up = new Map<NodeId, number>();
  #first: TrueTime | undefined;
  #begun = false;
  /** Up to here had happened what members told before anything was handed on. */
  #beganAt = 0 as TrueTime;
  #at = 0 as TrueTime;

  /** `missed` is told of whom something was missed, or heard too late, before anything is handed on that may rest on that. */
  constructor(observe: (event: HistoryEvent) => void, missed: Missed) {
    this.#observe = observe;
    this.#missed = missed;
  }

  /** Everything up to here has been handed on. */
  get at(): TrueTime {
    return this.#at;
  }

  happened(event: HistoryEvent): void {
    if (isNote(event.kind)) return;
    const { node, incarnation, seq } = event;
    const before = this.#heard.get(node);
    if (before?.incarnation === incarnation && seq > before.seq + 1)
      this.#gaps.push({ node, incarnation, before: event, missing: seq - before.seq - 1 });
    this.#heard.set(node, { incarnation, seq });
    if (event.kind === 'node.started') this.#starts.set(node, incarnation);
    this.#waiting.push(event);
  }

  /** Something that no node told. */
  insert(event: HistoryEvent): void {
    this.#waiting.push(event);
  }

  /** Hands on what is due at `at`, the instant of a picture on which the nodes `up` are up; those `living` may only be silent. */
  moveTo(nodes: readonly Watched[], at: TrueTime, up: ReadonlySet<NodeId>, living: ReadonlySet<NodeId> = up): void {
    const members = nodes.filter(({ role }) => role !== 'device');
    const all = members.every((node) => up.has(node.id) && this.#isKnown(node, at));
    if (!this.#begun && !this.#begins(members, at, up, all)) return;
    const lives = new Map(members.flatMap((node) => (living.has(node.id) && this.#isKnown(node, at) ? [[node.id, node.incarnation as number]] : [])));
    for (const node of members) {
      const before = this.#up.get(node.id);
      const now = lives.get(node.id);
      if (before === now) continue;
      if (before !== undefined) this.#ended(node, before);
      if (now !== undefined) this.#began(node, now, at);
    }
    this.#up = lives;
    for (const gap of this.#gaps.splice(0)) this.#bridge(nodes, gap);
    this.#handOn(nodes, all ? at : (Math.max(this.#at, at - behindUs) as TrueTime));
  }

  /** Of one that tells neither of its start nor of its clock, nobody can say yet whom it follows. */
  #isKnown({ id, incarnation, lines }: Watched, at: TrueTime): boolean {
    return incarnation !== undefined && (this.#starts.get(id) === incarnation || lines.some(({ trueUs }) => trueUs <= at));
  }

  #begins(members: readonly Watched[], at: TrueTime, up: ReadonlySet<NodeId>, all: boolean): boolean {
    if (up.size === 0) return false;
    this.#first ??= at;
    if (!all && at - this.#first < longestWaitUs) return false;
    this.#begun = true;
    this.#beganAt = at;
    const told = ordered(this.#waiting);
    // Of a node that does not keep its whole history any more, this is the first that it tells.
    const cut = new Map(told.toReversed().map((event) => [event.node, event]));
    const since = Math.max(0, ...[...cut.values()].map(({ seq, trueUs }) => (seq > 1 ? trueUs : 0)));
    const [before, rest] = [told.filter(({ trueUs }) => trueUs < since), told.filter(({ trueUs }) => trueUs >= since)];
    // A node that is configured and down belongs to the cluster.
    const absent = members.filter((node) => !(up.has(node.id) && this.#isKnown(node, at)) && !this.#starts.has(node.id));
    this.#waiting = [
      ...absent.map((node) => notice(node, 0, since, { kind: 'node.started', name: node.name, role: node.role })),
      ...absent.map((node) => notice(node, 0, since, { kind: 'node.stopped', how: 'crashed' })),
      ...leftBy(before, since),
      ...rest,
    ];
    return true;
  }

  #handOn(nodes: readonly Watched[], to: TrueTime): void {
    const due = ordered(this.#waiting.filter(({ trueUs }) => trueUs <= to));
    this.#waiting = this.#waiting.filter(({ trueUs }) => trueUs > to);
    const late = due.filter((event) => this.#isLate(event));
    if (late.length > 0) this.#setRight(nodes, late);
    for (const event of due) if (!this.#isLate(event)) this.#observe(event.trueUs < this.#at ? { ...event, trueUs: this.#at } : event);
    this.#at = to;
  }

  /** The line of a clock is known whenever it is told. */
  #isLate({ trueUs, kind }: HistoryEvent): boolean {
    return trueUs < this.#at && !isClockEvent(kind);
  }

  /** A member that tells so late counts as started anew, with what all that has led to; what others tell goes before the rest. */
  #setRight(nodes: readonly Watched[], late: readonly HistoryEvent[]): void {
    const isDevice = (id: NodeId): boolean => nodes.some((node) => node.id === id && node.role === 'device');
    // Nor does anybody wait for devices at the beginning: what they did before it is told late, and missed by nobody.
    const amiss = late.filter(({ node, kind, trueUs }) => !(isDevice(node) && (isCourse(kind) || trueUs <= this.#beganAt)));
    const [first, latest] = [amiss[0], amiss.at(-1)];
    if (first !== undefined && latest !== undefined) {
      const name = nodes.find(({ id }) => id === latest.node)?.name ?? `node ${latest.node}`;
      const why = `${name} told ${((this.#at - latest.trueUs) / 1e3).toFixed(1)} ms too late what it did`;
      this.#missed('awake-observer', [...new Set(amiss.map(({ node }) => node))], why, first.trueUs, this.#at);
    }
    for (const node of nodes) {
      const own = late.filter((event) => event.node === node.id);
      const last = own.at(-1);
      if (last === undefined) continue;
      if (node.role !== 'member') for (const event of own) this.#observe({ ...event, trueUs: this.#at });
      else {
        const left = leftBy(own, this.#at);
        if (last.kind !== 'node.stopped') this.#observe(notice(node, last.incarnation, this.#at, { kind: 'node.stopped', how: 'crashed' }));
        if (!left.some(({ kind }) => kind === 'node.started' || kind === 'node.stopped'))
          this.#observe(notice(node, last.incarnation, this.#at, { kind: 'node.started', name: node.name, role: node.role }));
        const led = left.some(({ kind }) => isElectionEvent(kind))
          ? undefined
          : this.#leads(node, last.incarnation, this.#at, firstLine(node, this.#at), []);
        for (const event of [...left, ...(led ?? [])]) this.#observe(event);
      }
    }
  }

  /** Of whom events were lost, nobody knows any more what it is about: it begins anew, with what its clock tells. */
  #bridge(nodes: readonly Watched[], { node: id, incarnation, before, missing }: Gap): void {
    const node = nodes.find((one) => one.id === id);
    if (node === undefined) return;
    const at = Math.max(this.#at, before.trueUs) as TrueTime;
    this.#missed(
      'complete-history',
      [id],
      `${missing === 1 ? 'one event' : `${missing} events`} of ${node.name} ${missing === 1 ? 'was' : 'were'} never heard`,
      at,
      at,
    );
    const place = this.#waiting.indexOf(before);
    if (node.role !== 'member' || place === -1) return;
    this.#waiting = this.#waiting.toSpliced(
      place,
      0,
      notice(node, incarnation, at, { kind: 'node.stopped', how: 'crashed' }),
      notice(node, incarnation, at, { kind: 'node.started', name: node.name, role: node.role }),
      ...this.#leads(node, incarnation, at, firstLine(node, at), []),
    );
  }

  #ended(node: Watched, incarnation: number): void {
    const last = this.#waiting.findLast((e) => e.node === node.id && e.incarnation === incarnation);
    if (this.#starts.get(node.id) === incarnation) this.#starts.delete(node.id);
    // It stands behind what the node did tell of that instant, or before all that is new.
    const end = notice(node, incarnation, last?.trueUs ?? this.#at, { kind: 'node.stopped', how: 'crashed' });
    this.#waiting = last === undefined ? [end, ...this.#waiting] : [...this.#waiting, end];
  }

  /** A start tells of itself, but one that was only silent for a while, or began long ago, goes on where it was. */
  #began(node: Watched, incarnation: number, at: TrueTime): void {
    // One whose end still waits has not ended: a start before that end would leave it down for ever.
    const isEnd = (e: HistoryEvent): boolean => e.kind === 'node.stopped' && e.seq === 0 && e.node === node.id && e.incarnation === incarnation;
    if (this.#waiting.some(isEnd)) {
      this.#waiting = this.#waiting.filter((e) => !isEnd(e));
      this.#starts.set(node.id, incarnation);
      return;
    }
    const own = this.#waiting.filter((e) => e.node === node.id && e.incarnation === incarnation);
    const [first] = own;
    // What is late is set right when it is handed on.
    if (this.#starts.get(node.id) === incarnation || own.some((event) => this.#isLate(event))) return;
    this.#starts.set(node.id, incarnation);
    const since = Math.max(this.#at, first?.trueUs ?? at);
    const start = notice(node, incarnation, since, { kind: 'node.started', name: node.name, role: node.role });
    const place = first === undefined ? this.#waiting.length : this.#waiting.indexOf(first);
    this.#waiting = this.#waiting.toSpliced(place, 0, start, ...this.#leads(node, incarnation, since, firstLine(node, at), own));
  }

  /** Whom it followed at first, of which its clock tells where nothing else does. */
  #leads(node: Watched, incarnation: number, since: number, newest: ClockLine | undefined, own: readonly HistoryEvent[]): readonly HistoryEvent[] {
    const first = own.find(({ kind }) => kind === 'election.elected' || kind === 'clock.line');
    if (first?.kind === 'election.elected') return [];
    const line = first === undefined ? newest : lineOf(first);
    const term = line?.term == null ? undefined : parseTerm(line.term);
    return line?.leader == null || term === undefined
      ? []
      : [notice(node, incarnation, since, { kind: 'election.elected', leader: line.leader, term })];
  }
}

/** The line in force at `at`, or the first that is kept: of one that was not heard for long, older ones are forgotten. */
const firstLine = (node: Watched, at: TrueTime): ClockLine | undefined => lineAt(node, at) ?? node.lines[0];

/** Nobody waits for a device that starts. Only its clock is judged, of which its lines tell: when it began, or what it sent, proves nothing. */
const isCourse = (kind: HistoryEvent['kind']): boolean => kind === 'node.started' || isMessageEvent(kind);

const ordered = (events: readonly HistoryEvent[]): readonly HistoryEvent[] => events.toSorted((a, b) => a.trueUs - b.trueUs);

/** Something that the node itself did not tell. */
const notice = ({ id }: Watched, incarnation: number, trueUs: number, fields: Happening): HistoryEvent =>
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
