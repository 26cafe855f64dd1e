/**
 * Each node's activities over time. A lane is the horizontal line of one node in a diagram, and a bar is the time span
 * of one activity on it.
 *
 * The bars come from events, which are exact to the microsecond. Snapshots of the cluster's state are used if events
 * are missing: a killed node emits no events, and a viewer that connects late has missed the election.
 */

import { isSilent, type NodeState, notedState } from '../../../../shared/core/node-state.ts';
import { describeToken, type FencingToken, formatTerm, type Term } from '../../../../shared/core/protocol.ts';
import { isNote } from '../../../../shared/runtime/history.ts';
import type { ConsoleEvent, FaultView, NodeView, StateView } from '../../../console/protocol/live-frames.ts';
import { describeFault } from '../../text/faults.ts';
import { formatTermNumber } from '../../text/format.ts';
import { lastUpTo, retentionUs } from './series.ts';

export const barKinds = ['up', 'leads', 'election', 'round', 'wanted', 'held', 'lapsed', 'stalled'] as const;
export type BarKind = (typeof barKinds)[number];

export interface Bar {
  readonly kind: BarKind;
  readonly node: number;
  fromUs: number;
  /** Infinite while the activity lasts. */
  toUs: number;
  label: string;
  /** For a `leads` bar: the full term, with its node and incarnation. */
  readonly term?: string | null | undefined;
  /** For an `up` bar: the process that ran. */
  readonly incarnation?: number | null;
  /** For an `up` bar that has ended: the node's state after it. */
  stateAfter?: NodeState;
}

/** Snapshots also show these activities, so they confirm that such a bar continues. */
const kindsInSnapshots: ReadonlySet<BarKind> = new Set(['up', 'leads']);
/** A paused or unreachable node still waits for the lock, or is still inside, as it is for the checkers. */
const lockKinds: ReadonlySet<BarKind> = new Set(['wanted', 'held', 'lapsed']);

/** The time span of a fault that an operator injected. */
export interface FaultSpan {
  readonly fault: FaultView;
  readonly verb: string;
  readonly label: string;
  readonly fromUs: number;
  toUs: number;
}

const maxFaultListLagUs = 1_500_000;
/** Even a busy node reports an event within this time. */
const maxReportLagUs = 1_000_000;

const startOf = (bar: Bar): number => bar.fromUs;

export class Lanes {
  readonly #bars = new Map<number, Map<BarKind, Bar[]>>();
  version = 0;
  /** The faults that snapshots have shown, by fault number. */
  readonly faults = new Map<number, FaultSpan>();
  /**
   * The time of the newest event added. A new viewer first adds the backlog: the events of the minutes before it
   * connected.
   */
  uptoUs = 0;
  /** The number of the newest event added. `#firstLiveSeq` is the number of the first event after the backlog. */
  #lastSeq = 0;
  #firstLiveSeq = 0;
  #lastHealUs = Number.NEGATIVE_INFINITY;

  /** Marks the events before `seq` as backlog. An activity that began in the backlog may have ended long ago. */
  catchUp(seq: number): void {
    this.#lastSeq = 0;
    this.#firstLiveSeq = seq;
  }

  /** Whether the backlog is still arriving. Until it has arrived, the newest bars describe the past. */
  get isCatchingUp(): boolean {
    return this.#lastSeq < this.#firstLiveSeq;
  }

  bars(node: number, kind: BarKind): readonly Bar[] {
    return this.#bars.get(node)?.get(kind) ?? [];
  }

  /** Returns the bars that overlap a span of true time. A node's bars of one kind never overlap each other. */
  between(node: number, kind: BarKind, sinceUs: number, toUs: number): readonly Bar[] {
    const bars = this.bars(node, kind);
    return bars
      .slice(Math.max(0, lastUpTo(bars, sinceUs, startOf)), lastUpTo(bars, toUs, startOf) + 1)
      .map((bar) => this.#clipToKnown(bar))
      .filter((bar) => bar.toUs > sinceUs);
  }

  /** Returns the node's bar of this kind at `atUs`. */
  at(node: number, kind: BarKind, atUs: number): Bar | undefined {
    const bars = this.bars(node, kind);
    const bar = bars[lastUpTo(bars, atUs, startOf)];
    return bar !== undefined && atUs < this.#clipToKnown(bar).toUs ? bar : undefined;
  }

  /** The state of a displayed node at an instant of the last seconds. */
  stateAt({ id, state }: NodeView, atUs: number): NodeState {
    if (this.at(id, 'up', atUs) !== undefined) return 'running';
    if (state !== 'running') return state;
    const last = this.bars(id, 'up').findLast(({ toUs }) => toUs <= atUs);
    return last === undefined ? 'starting' : (last.stateAfter ?? 'down');
  }

  /** While the backlog is still arriving, an open bar is known to last only until the newest event. */
  #clipToKnown(bar: Bar): Bar {
    const isOpen = bar.toUs === Number.POSITIVE_INFINITY && !kindsInSnapshots.has(bar.kind);
    return isOpen && this.isCatchingUp ? { ...bar, toUs: this.uptoUs } : bar;
  }

  clear(): void {
    this.#bars.clear();
    this.faults.clear();
    this.#lastHealUs = Number.NEGATIVE_INFINITY;
  }

  /**
   * Adds from a snapshot what no event has reported. An incarnation number is the wall clock time of the node's start.
   * The wall clock is `wallUs` ahead of true time.
   */
  addSnapshot(
    {
      leader: clusterLeader,
      nodes,
      elections: { last },
      faults,
    }: Pick<StateView, 'leader' | 'nodes' | 'elections' | 'faults'>,
    atUs: number,
    wallUs: number,
  ): void {
    for (const [id, fault] of this.faults) {
      if (fault.toUs === Number.POSITIVE_INFINITY && !faults.some((one) => one.id === id))
        fault.toUs = this.#endOf(fault, atUs);
      if (fault.toUs < atUs - retentionUs) this.faults.delete(id);
    }
    // The list of active faults arrives only once a second, so a fault's span starts at the fault's own start time, not
    // at `atUs`.
    for (const fault of faults)
      if (!this.faults.has(fault.id))
        this.faults.set(fault.id, {
          fault,
          verb: fault.verb,
          label: describeFault(fault, clusterLeader),
          fromUs: Math.min(atUs, fault.sinceUs),
          toUs: Number.POSITIVE_INFINITY,
        });
    for (const { id, name, up, state, leader, term: nodeTerm, incarnation } of nodes) {
      if (!up) this.#endAll(id, atUs, state);
      else {
        const startUs = (incarnation ?? 0) - wallUs;
        this.#markUp(id, incarnation, this.bars(id, 'up').length === 0 && startUs > 0 ? Math.min(atUs, startUs) : atUs);
        const ledSinceUs =
          this.bars(id, 'leads').length === 0 && last !== null && last.term === nodeTerm
            ? last.beganUs + last.durationUs
            : atUs;
        // The events can be ahead of the snapshot, and may have ended this leadership already.
        if (leader === name && this.at(id, 'leads', atUs)?.term === nodeTerm) continue;
        if (leader === name)
          this.#open(id, 'leads', Math.min(atUs, ledSinceUs), `term ${formatTermNumber(nodeTerm)}`, nodeTerm);
        else if (leader !== null) this.#endLeadership(id, atUs);
      }
    }
  }

  /** A partition ends with the command `heal`, although the list of active faults shows that only at `missingUs`. */
  #endOf({ verb, fromUs }: FaultSpan, missingUs: number): number {
    const isHealed = verb === 'partition' && this.#lastHealUs > Math.max(fromUs, missingUs - maxFaultListLagUs);
    return isHealed ? Math.min(missingUs, this.#lastHealUs) : missingUs;
  }

  addEvent(event: ConsoleEvent): void {
    const { node, kind, trueUs } = event;
    this.version += 1;
    this.uptoUs = trueUs;
    this.#lastSeq = event.seq;
    if ((!isNote(kind) && kind !== 'node.started' && !this.#wasWithheld(event)) || kind === 'node.heard')
      this.#markUp(node, event.incarnation, trueUs);
    switch (kind) {
      case 'node.started':
        this.#markStarted(node, event.incarnation, trueUs);
        break;
      case 'node.silent':
        this.#endAll(node, trueUs, notedState(event));
        break;
      case 'node.stopped':
        this.#endAll(node, trueUs, 'down');
        break;
      case 'heartbeat.stalled': {
        // The node measures the gap from its last heartbeat check, which can be earlier than the time at which it fell
        // silent.
        const silentUs = this.bars(node, 'up').findLast(({ toUs }) => toUs < trueUs)?.toUs ?? Number.NEGATIVE_INFINITY;
        this.#push({
          kind: 'stalled',
          node,
          fromUs: Math.max(silentUs, trueUs - Number(event.gap)),
          toUs: trueUs,
          label: 'stalled',
        });
        break;
      }
      case 'link.shaped':
        if (event.verb === 'heal') this.#lastHealUs = trueUs;
        break;
      case 'election.started':
        this.#open(node, 'election', trueUs, '');
        break;
      case 'election.elected':
        this.#close(node, 'election', trueUs);
        if (event.leader === node)
          this.#open(node, 'leads', trueUs, `term ${(event.term as Term).number}`, formatTerm(event.term as Term));
        else this.#endLeadership(node, trueUs);
        break;
      case 'election.stepped-down':
        this.#endLeadership(node, trueUs);
        break;
      case 'berkeley.round-started':
        this.#open(node, 'round', trueUs, `round ${event.round}`);
        break;
      case 'berkeley.round-finished':
      case 'berkeley.round-refused':
        this.#close(node, 'round', trueUs);
        break;
      case 'mutex.requested':
        this.#open(node, 'wanted', trueUs, '');
        break;
      case 'mutex.entered':
        this.#close(node, 'wanted', trueUs);
        this.#open(node, 'held', trueUs, tokenLabel(event.token as FencingToken | null));
        break;
      case 'mutex.lapsed':
        this.#open(node, 'lapsed', trueUs, 'lease expired');
        break;
      case 'mutex.exited':
        this.#close(node, 'held', trueUs);
        this.#close(node, 'lapsed', trueUs);
        break;
    }
  }

  /** The last events before a pause are reported only after it. They do not show that the pause had ended. */
  #wasWithheld({ node, kind, incarnation, trueUs }: ConsoleEvent): boolean {
    const run = this.bars(node, 'up').findLast((bar) => bar.toUs < trueUs);
    if (run?.incarnation !== incarnation || kind === 'heartbeat.stalled') return false;
    return isSilent(run.stateAfter) && trueUs - run.toUs < maxReportLagUs;
  }

  /** A node that emits an event is up. If the node's start time is unknown, its `up` bar is extended back to `atUs`. */
  #markUp(node: number, incarnation: number | null, atUs: number): void {
    const last = this.bars(node, 'up').at(-1);
    if (last === undefined || atUs > last.toUs) {
      // A process that was paused continues its earlier activities.
      if (last?.incarnation === incarnation)
        for (const kind of barKinds) {
          const bar = this.bars(node, kind).at(-1);
          if (kind !== 'up' && kind !== 'stalled' && bar?.toUs === last.toUs)
            this.#push({ ...bar, fromUs: atUs, toUs: Number.POSITIVE_INFINITY });
        }
      else if (incarnation !== null) for (const kind of lockKinds) this.#close(node, kind, atUs);
      this.#push({ kind: 'up', node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label: '', incarnation });
    } else if (last.label === '') last.fromUs = Math.min(last.fromUs, atUs);
  }

  /** The start event may arrive after a snapshot has already shown the node as up. */
  #markStarted(node: number, incarnation: number, atUs: number): void {
    const last = this.bars(node, 'up').at(-1);
    const isSame = last?.incarnation === incarnation || (last?.fromUs ?? 0) >= atUs;
    const started = { fromUs: atUs, label: 'started', incarnation };
    if (last?.toUs === Number.POSITIVE_INFINITY && isSame) Object.assign(last, started);
    else {
      this.#endAll(node, atUs);
      this.#push({ kind: 'up', node, toUs: Number.POSITIVE_INFINITY, ...started });
    }
  }

  /**
   * Starts a bar. The backlog arrives after the first snapshots, so a snapshot may already have opened a bar that
   * starts after `atUs`. If that bar has the same label, its start moves back to `atUs`. Otherwise the new bar is
   * inserted before it.
   */
  #open(node: number, kind: BarKind, atUs: number, label: string, term?: string | null): void {
    const last = this.bars(node, kind).at(-1);
    const openBar = last?.toUs === Number.POSITIVE_INFINITY ? last : undefined;
    if (openBar?.label === label && openBar.fromUs <= atUs) return;
    this.#close(node, kind, atUs);
    if (openBar === undefined || openBar.fromUs <= atUs)
      this.#push({ kind, node, fromUs: atUs, toUs: Number.POSITIVE_INFINITY, label, term });
    else if (openBar.label === label) openBar.fromUs = atUs;
    else this.#push({ kind, node, fromUs: atUs, toUs: openBar.fromUs, label, term });
  }

  /**
   * Ends a bar. This also shortens a bar that a snapshot has already closed, because the event gives the earlier, exact
   * time.
   */
  #close(node: number, kind: BarKind, atUs: number): void {
    const bars = this.bars(node, kind);
    const bar = bars[lastUpTo(bars, atUs, startOf)];
    if (bar !== undefined && bar.toUs > atUs) bar.toUs = atUs;
  }

  /** Also ends the node's Berkeley round, because a former leader abandons its round without emitting an event. */
  #endLeadership(node: number, atUs: number): void {
    this.#close(node, 'leads', atUs);
    this.#close(node, 'round', atUs);
  }

  /** Ends the bars of a node that does not run. */
  #endAll(node: number, atUs: number, state?: NodeState): void {
    const up = this.bars(node, 'up').at(-1);
    if (up !== undefined && up.fromUs <= atUs && state !== undefined && state !== 'starting') up.stateAfter = state;
    for (const kind of barKinds) {
      if (isSilent(state) && lockKinds.has(kind)) continue;
      const last = this.bars(node, kind).at(-1);
      // A snapshot shows only after a delay that a node is down. The event gives the earlier time at which the node
      // stopped reporting.
      if (last !== undefined && last.toUs > atUs && atUs >= last.fromUs) last.toUs = atUs;
    }
  }

  #push(bar: Bar): void {
    const lane = this.#bars.get(bar.node) ?? new Map<BarKind, Bar[]>();
    const bars = lane.get(bar.kind) ?? [];
    this.#bars.set(bar.node, lane.set(bar.kind, bars));
    const index = lastUpTo(bars, bar.fromUs, startOf) + 1;
    bars.splice(index, 0, { ...bar, toUs: Math.min(bar.toUs, bars[index]?.fromUs ?? bar.toUs) });
    const old = bars.findIndex(({ toUs }) => toUs > bar.fromUs - retentionUs);
    if (old > 50) bars.splice(0, old);
  }
}

const tokenLabel = (token: FencingToken | null): string => (token?.term === undefined ? '' : describeToken(token));
