/**
 * Each node's activities over time, from the events of a history. A bar is the time span of one activity. The events of
 * each node must be added in their order.
 */

import { lastUpTo } from '../core/binary-search.ts';
import { isSilent, type NodeState, notedState, type SilentState } from '../core/node-state.ts';
import { describeToken, type FencingToken, formatTerm, type Term } from '../core/protocol.ts';
import { endsRequest, type HistoryEvent, isNote, type Note } from '../runtime/history.ts';

const barKinds = ['up', 'leads', 'election', 'round', 'wanted', 'held', 'lapsed', 'stalled'] as const;
export type BarKind = (typeof barKinds)[number];

export interface Bar {
  readonly kind: BarKind;
  readonly node: number;
  readonly fromUs: number;
  /** Infinite while the activity lasts. */
  toUs: number;
  readonly label: string;
  /** For a `leads` bar: the full term, with its node and incarnation. */
  readonly term?: string | null | undefined;
  /** For a `wanted` bar: the Lamport time of the request. */
  readonly timestamp?: number | undefined;
  /** For an `up` bar: the process that ran. */
  readonly incarnation?: number | null;
  /** For an `up` bar that begins with the start of its process, and not with the first sign of it. */
  readonly hasStart?: boolean;
  /** For an `up` bar that has ended: the node's state after it. */
  stateAfter?: NodeState | undefined;
  /** For an `up` bar after which the node was paused or unreachable, and went down at `toUs`. */
  silence?: { readonly state: SilentState; readonly toUs: number };
  /** For an `up` bar that has ended: the kinds of bar that ended with it, and go on if the process runs again. */
  interrupted?: readonly BarKind[];
  /** For a bar that ends only because the node's next events are missing. */
  isEndUnknown?: boolean;
}

/** The state of `Bars` as JSON, in which `null` is the end of a bar that lasts. */
export interface SavedBars {
  /** The bars of one node and one kind are oldest first. */
  readonly bars: readonly (Omit<Bar, 'toUs'> & { readonly toUs: number | null })[];
  readonly silences: readonly (readonly [node: number, spans: readonly Span[]])[];
}

/** An event of a node, or a note of the console. */
interface BarEvent
  extends Partial<Readonly<Record<'gap' | 'leader' | 'term' | 'round' | 'token' | 'state' | 'timestamp', unknown>>> {
  readonly kind: HistoryEvent['kind'] | Note;
  readonly node: number;
  readonly incarnation: number;
  readonly trueUs: number;
}

type Span = Pick<Bar, 'fromUs' | 'toUs'>;

/** A paused or unreachable node still waits for the lock, or is still inside, as it is for the checkers. */
const lockKinds: ReadonlySet<BarKind> = new Set(['wanted', 'held', 'lapsed']);

/** Even a busy node reports an event within this time. */
const maxReportLagUs = 1_000_000;
const droppedAtOnce = 50;

export const startOf = (bar: Bar): number => bar.fromUs;

const lengthOf = ({ fromUs, toUs }: Span): number => toUs - fromUs;

export class Bars {
  readonly #bars = new Map<number, Map<BarKind, Bar[]>>();
  /** The times between a node's events. Only those are kept that are longer than all later ones. */
  readonly #silences = new Map<number, Span[]>();
  /** A bar may be dropped this long after its end. */
  readonly #retentionUs: number;
  /** The limit for one lane, and for each of the two groups that `save` returns. */
  protected readonly maxBars: number = Number.POSITIVE_INFINITY;

  constructor(retentionUs = Number.POSITIVE_INFINITY) {
    this.#retentionUs = retentionUs;
  }

  bars(node: number, kind: BarKind): readonly Bar[] {
    return this.#bars.get(node)?.get(kind) ?? [];
  }

  /** Returns the bars that overlap a span of true time. A node's bars of one kind never overlap each other. */
  between(node: number, kind: BarKind, sinceUs: number, toUs: number): readonly Bar[] {
    const bars = this.bars(node, kind);
    return bars
      .slice(Math.max(0, lastUpTo(bars, sinceUs, startOf)), lastUpTo(bars, toUs, startOf) + 1)
      .filter((bar) => bar.toUs > sinceUs);
  }

  /** Returns the node's bar of this kind at `atUs`. */
  at(node: number, kind: BarKind, atUs: number): Bar | undefined {
    const bars = this.bars(node, kind);
    const bar = bars[lastUpTo(bars, atUs, startOf)];
    return bar !== undefined && atUs < bar.toUs ? bar : undefined;
  }

  /** A node is `starting` until its first event. */
  stateOf(node: number, atUs = Number.MAX_SAFE_INTEGER): NodeState {
    const runs = this.bars(node, 'up');
    const run = runs[lastUpTo(runs, atUs, startOf)];
    if (run === undefined) return 'starting';
    if (atUs < run.toUs) return 'running';
    return run.silence !== undefined && atUs < run.silence.toUs ? run.silence.state : (run.stateAfter ?? 'down');
  }

  clear(): void {
    this.#bars.clear();
    this.#silences.clear();
  }

  /**
   * Continues from the bars of another instance. Earlier bars stay. If the other instance no longer has the end of one,
   * it lasts up to and including `knownUntilUs`.
   */
  restore({ bars, silences }: SavedBars, knownUntilUs = Number.POSITIVE_INFINITY): void {
    const cutOff = (bar: Bar): Bar => ({ ...bar, toUs: Math.max(bar.fromUs, knownUntilUs) + 1, isEndUnknown: true });
    for (const lane of Map.groupBy(bars, ({ node, kind }) => `${node} ${kind}`).values()) {
      const restored = lane.map((bar) => ({ ...bar, toUs: bar.toUs ?? Number.POSITIVE_INFINITY }));
      const { node, kind, fromUs: firstUs } = restored[0] as Bar;
      const earlier = this.bars(node, kind)
        .map((bar) => (Number.isFinite(bar.toUs) ? bar : cutOff(bar)))
        .filter(({ fromUs, toUs }) => fromUs < firstUs && toUs <= firstUs);
      this.#setLane(node, kind, [...earlier, ...restored]);
    }
    for (const [node, spans] of silences) this.#silences.set(node, [...spans]);
  }

  /** Saves the bars that are retained at `nowUs`, and the last of each lane, which the next event may end or continue. */
  save(nowUs: number): SavedBars {
    const lanes = [...this.#bars.values()].flatMap((own) => [...own.values()]);
    const recent = lanes.flat().filter(({ toUs }) => toUs > nowUs - this.#retentionUs);
    // The lock's bars can be so many that they would push out those of the leaders.
    const groups = Map.groupBy(recent, ({ kind }) => kind === 'wanted' || kind === 'held').values();
    const kept = [...groups].flatMap((bars) => bars.sort((a, b) => a.fromUs - b.fromUs).slice(-this.maxBars));
    const saved = [...new Set([...kept, ...lanes.flatMap((bars) => bars.slice(-1))])];
    return {
      bars: saved.map((bar) => ({ ...bar, toUs: Number.isFinite(bar.toUs) ? bar.toUs : null })),
      silences: structuredClone([...this.#silences]),
    };
  }

  protected isUp(node: number): boolean {
    return this.#isOpen(node, 'up');
  }

  #isOpen(node: number, kind: BarKind): boolean {
    return this.bars(node, kind).at(-1)?.toUs === Number.POSITIVE_INFINITY;
  }

  addEvent(event: BarEvent): void {
    const { node, kind, trueUs } = event;
    const isOwn = !isNote(kind);
    if (isOwn) this.#noteEvent(node, trueUs);
    const isSignOfLife = isOwn ? kind !== 'node.started' && kind !== 'node.stopped' : kind === 'node.heard';
    if (isSignOfLife && !this.isUp(node) && !(isOwn && this.#canBeInSilence(event)))
      this.markUp(node, event.incarnation, trueUs);
    switch (kind) {
      case 'node.started':
        this.#markStarted(node, event.incarnation, trueUs);
        break;
      case 'node.silent':
        this.endAll(node, trueUs, notedState(event));
        break;
      case 'node.stopped':
        this.endAll(node, trueUs, 'down');
        break;
      case 'heartbeat.stalled':
        this.#markStalled(node, trueUs - Number(event.gap), trueUs);
        break;
      case 'election.started':
        this.open(node, 'election', trueUs, '');
        break;
      case 'election.elected':
        this.close(node, 'election', trueUs);
        if (event.leader === node)
          this.open(node, 'leads', trueUs, `term ${(event.term as Term).number}`, formatTerm(event.term as Term));
        else this.#endLeadership(node, trueUs);
        break;
      case 'election.stepped-down':
        this.#endLeadership(node, trueUs);
        break;
      case 'berkeley.round-started':
        this.open(node, 'round', trueUs, `round ${event.round}`);
        break;
      case 'berkeley.round-finished':
      case 'berkeley.round-refused':
        this.close(node, 'round', trueUs);
        break;
      case 'mutex.requested':
        this.#markRequested(node, trueUs, event.timestamp as number);
        break;
      case 'mutex.entered':
        this.close(node, 'wanted', trueUs);
        this.open(node, 'held', trueUs, tokenLabel(event.token as FencingToken | null));
        break;
      case 'mutex.lapsed':
        this.open(node, 'lapsed', trueUs, 'lease expired');
        break;
      case 'mutex.exited':
        this.close(node, 'held', trueUs);
        this.close(node, 'lapsed', trueUs);
        break;
      default:
        if (endsRequest(event)) this.close(node, 'wanted', trueUs);
    }
  }

  #lastEventUs(node: number): number {
    return this.#silences.get(node)?.at(-1)?.toUs ?? 0;
  }

  #noteEvent(node: number, atUs: number): void {
    const silences = this.#silences.get(node) ?? [];
    const fromUs = this.#lastEventUs(node);
    if (atUs <= fromUs) return;
    const silence = { fromUs, toUs: atUs };
    while (silences.length > 0 && lengthOf(silences.at(-1) as Span) <= lengthOf(silence)) silences.pop();
    silences.push(silence);
    this.#silences.set(node, silences);
  }

  /**
   * A node reports a pause when it resumes, as the gap since its last heartbeat check. It may have run for a part of
   * that gap, so the pause is the longest time in it without an event, and begins no earlier than the node fell silent.
   */
  #markStalled(node: number, gapStartUs: number, atUs: number): void {
    const silentUs = this.bars(node, 'up').findLast(({ toUs }) => toUs < atUs)?.toUs ?? gapStartUs;
    const longest = (this.#silences.get(node) ?? [])
      .map(({ fromUs, toUs }) => ({ fromUs: Math.max(fromUs, gapStartUs, silentUs), toUs: Math.min(toUs, atUs) }))
      .reduce((a, b) => (lengthOf(b) > lengthOf(a) ? b : a), { fromUs: atUs, toUs: atUs });
    this.#push({ kind: 'stalled', node, ...longest, label: 'stalled' });
  }

  /**
   * The last events before a pause are reported only after it, and the simulator records injected faults also for a
   * paused node. Neither shows that the pause had ended. A node that is cut off keeps recording events, so only the
   * console's note shows that it is reachable again.
   */
  #canBeInSilence({ node, kind, incarnation, trueUs }: BarEvent): boolean {
    const run = this.bars(node, 'up').findLast((bar) => bar.toUs < trueUs);
    if (run?.incarnation !== incarnation || kind === 'heartbeat.stalled') return false;
    if (run.stateAfter === 'unreachable') return true;
    const isInjected = kind === 'link.shaped' || kind === 'clock.fault' || kind === 'node.lies';
    return isSilent(run.stateAfter) && (isInjected || trueUs - run.toUs < maxReportLagUs);
  }

  /** A node that emits an event is up. */
  protected markUp(node: number, incarnation: number, atUs: number): void {
    const last = this.bars(node, 'up').at(-1);
    if (last !== undefined && atUs <= last.toUs) return;
    if (last?.incarnation !== incarnation) for (const kind of lockKinds) this.close(node, kind, atUs);
    // A process that was paused continues its earlier activities.
    else if (!last.isEndUnknown)
      for (const kind of last.interrupted ?? []) {
        const bar = this.bars(node, kind).at(-1);
        if (bar !== undefined) this.#push({ ...bar, fromUs: atUs, toUs: Number.POSITIVE_INFINITY });
      }
    this.#push({ kind: 'up', node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label: '', incarnation });
  }

  #markStarted(node: number, incarnation: number, atUs: number): void {
    this.endAll(node, atUs);
    const toUs = Number.POSITIVE_INFINITY;
    this.#push({ kind: 'up', node, fromUs: atUs, toUs, label: '', hasStart: true, incarnation });
  }

  #markRequested(node: number, atUs: number, timestamp: number): void {
    this.close(node, 'wanted', atUs);
    this.#push({ kind: 'wanted', node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label: '', timestamp });
  }

  /** Starts a bar, unless the node has one with this label already. */
  protected open(node: number, kind: BarKind, atUs: number, label: string, term?: string | null): void {
    const last = this.bars(node, kind).at(-1);
    if (last?.toUs === Number.POSITIVE_INFINITY && last.label === label) return;
    this.close(node, kind, atUs);
    this.#push({ kind, node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label, term });
  }

  /** An activity may also end while its node is silent. */
  protected close(node: number, kind: BarKind, atUs: number): void {
    const last = this.bars(node, kind).at(-1);
    const up = this.bars(node, 'up').at(-1);
    if (last?.toUs === Number.POSITIVE_INFINITY) last.toUs = Math.max(last.fromUs, atUs);
    if (up?.interrupted?.includes(kind)) up.interrupted = up.interrupted.filter((other) => other !== kind);
  }

  /** Also ends the node's Berkeley round, because a former leader abandons its round without emitting an event. */
  #endLeadership(node: number, atUs: number): void {
    this.close(node, 'leads', atUs);
    this.close(node, 'round', atUs);
  }

  /** Ends the bars of a node that does not run, but not before its last event: a note has the time of a snapshot. */
  protected endAll(node: number, atUs: number, state?: NodeState): void {
    const up = this.bars(node, 'up').at(-1);
    const endUs = Math.max(atUs, this.#lastEventUs(node));
    if (state === 'down' && isSilent(up?.stateAfter)) up.silence = { state: up.stateAfter, toUs: endUs };
    if (up !== undefined && state !== undefined && state !== 'starting') up.stateAfter = state;
    const ending = barKinds.filter((kind) => this.#isOpen(node, kind) && !(isSilent(state) && lockKinds.has(kind)));
    for (const kind of ending) this.close(node, kind, endUs);
    const activities = ending.filter((kind) => kind !== 'up');
    if (up !== undefined && activities.length > 0) up.interrupted = [...(up.interrupted ?? []), ...activities];
  }

  /** Ends the bars of a node at its last known event, because the next events of `incarnation` are missing. */
  protected forget(node: number, incarnation: number): void {
    const up = this.bars(node, 'up').at(-1);
    if (up?.incarnation === incarnation) Object.assign(up, { stateAfter: undefined, isEndUnknown: true });
    this.endAll(node, 0);
  }

  #push(bar: Bar): void {
    const bars = this.#bars.get(bar.node)?.get(bar.kind) ?? this.#setLane(bar.node, bar.kind, []);
    bars.push(bar);
    const isOld = Number(bars[droppedAtOnce]?.toUs) <= bar.fromUs - this.#retentionUs;
    if (isOld || bars.length > this.maxBars + droppedAtOnce) bars.splice(0, droppedAtOnce);
  }

  #setLane(node: number, kind: BarKind, bars: Bar[]): Bar[] {
    this.#bars.set(node, (this.#bars.get(node) ?? new Map<BarKind, Bar[]>()).set(kind, bars));
    return bars;
  }
}

const tokenLabel = (token: FencingToken | null): string => (token?.term === undefined ? '' : describeToken(token));
