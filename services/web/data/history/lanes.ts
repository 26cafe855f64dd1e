/**
 * The bars of the web UI, and the spans of its faults. A lane is the horizontal line of one node in a diagram.
 *
 * Snapshots of the cluster's state are used if events are missing: a killed node emits no events, and a viewer that
 * connects late has missed the election.
 */

import { lastUpTo } from '../../../../shared/core/binary-search.ts';
import type { NodeState } from '../../../../shared/core/node-state.ts';
import { decodeReason } from '../../../../shared/core/reasons.ts';
import type { ConsoleEvent, FaultView, NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { type Bar, type BarKind, Bars, startOf } from '../../../../shared/simulation/diagram/bars.ts';
import { describeFault } from '../../text/faults.ts';
import { formatTermNumber } from '../../text/format.ts';
import { retentionUs } from './series.ts';

export type { Bar, BarKind };

/** Snapshots also show these activities, so they confirm that such a bar continues. */
const kindsInSnapshots: ReadonlySet<BarKind> = new Set(['up', 'leads']);
/** The time span of a fault that an operator injected. */
export interface FaultSpan {
  readonly fault: FaultView;
  readonly verb: string;
  readonly label: string;
  readonly fromUs: number;
  toUs: number;
}

const maxFaultListLagUs = 1_500_000;

export class Lanes extends Bars {
  protected override readonly retentionUs = retentionUs;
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
  /** For each node, the times of its first event and of its stop. They are needed only until a leader is elected. */
  #earlyRuns: Map<number, { readonly fromUs: number; toUs?: number }> | undefined = new Map();

  /** Marks the events before `seq` as backlog. An activity that began in the backlog may have ended long ago. */
  catchUp(seq: number): void {
    this.#lastSeq = 0;
    this.#firstLiveSeq = seq;
  }

  /** Whether the backlog is still arriving. Until it has arrived, the newest bars describe the past. */
  get isCatchingUp(): boolean {
    return this.#lastSeq < this.#firstLiveSeq;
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

  override clear(): void {
    super.clear();
    this.faults.clear();
    this.#earlyRuns = new Map();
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
      if (!up) this.endAll(id, atUs, state);
      else {
        const startUs = (incarnation ?? 0) - wallUs;
        this.markUp(id, incarnation, this.bars(id, 'up').length === 0 && startUs > 0 ? Math.min(atUs, startUs) : atUs);
        const ledSinceUs =
          this.bars(id, 'leads').length === 0 && last !== null && last.term === nodeTerm
            ? last.beganUs + last.durationUs
            : atUs;
        // The events can be ahead of the snapshot, and may have ended this leadership already.
        if (leader === name && this.at(id, 'leads', atUs)?.term === nodeTerm) continue;
        if (leader === name)
          this.open(id, 'leads', Math.min(atUs, ledSinceUs), `term ${formatTermNumber(nodeTerm)}`, nodeTerm);
        else if (leader !== null) this.endLeadership(id, atUs);
      }
    }
  }

  /** A partition ends with the command `heal`, although the list of active faults shows that only at `missingUs`. */
  #endOf({ verb, fromUs }: FaultSpan, missingUs: number): number {
    const isHealed = verb === 'partition' && this.#lastHealUs > Math.max(fromUs, missingUs - maxFaultListLagUs);
    return isHealed ? Math.min(missingUs, this.#lastHealUs) : missingUs;
  }

  override addEvent(event: ConsoleEvent): void {
    this.version += 1;
    this.uptoUs = event.trueUs;
    this.#lastSeq = event.seq;
    if (event.kind === 'link.shaped' && event.verb === 'heal') this.#lastHealUs = event.trueUs;
    super.addEvent(event);
    this.#addFirstLeader(event);
  }

  /** A leader may have won before the first event, and failed before the first snapshot. Its followers then name it. */
  #addFirstLeader(event: ConsoleEvent): void {
    if (event.kind === 'election.elected') this.#earlyRuns = undefined;
    if (this.#earlyRuns === undefined) return;
    const own = this.#earlyRuns.get(event.node) ?? { fromUs: event.trueUs };
    this.#earlyRuns.set(event.node, own);
    if (event.kind === 'node.stopped' || event.kind === 'node.silent') own.toUs ??= event.trueUs;
    const reason = event.kind === 'election.started' ? decodeReason(event.why) : undefined;
    if (reason?.kind !== 'leader-suspected') return;
    const run = this.#earlyRuns.get(reason.peer);
    if (run === undefined || this.bars(reason.peer, 'leads').some(({ fromUs }) => fromUs <= event.trueUs)) return;
    this.open(reason.peer, 'leads', run.fromUs, '');
    if (run.toUs !== undefined) this.endLeadership(reason.peer, run.toUs);
  }
}
