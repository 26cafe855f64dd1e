/** The bars of the web UI, and the spans of its faults. A lane is the horizontal line of one node in a diagram. */

import { lastUpTo } from '../../../../shared/core/binary-search.ts';
import { isSilent, type NodeState, type SilentState } from '../../../../shared/core/node-state.ts';
import { type Bar, type BarKind, Bars, type SavedBars, startOf } from '../../../../shared/diagrams/bars.ts';
import type { ConsoleEvent, FaultView, NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { describeFault } from '../../text/faults.ts';
import { retentionUs } from './series.ts';

export type { Bar, BarKind };

interface LabelledFault {
  readonly fault: FaultView;
  readonly verb: string;
  readonly label: string;
  readonly fromUs: number;
  /** Infinite while the fault lasts. */
  toUs: number;
}

/** The nodes heal their links within this time of the first state that lacks the partition. */
const healWithinUs = 500_000;

export class Lanes extends Bars {
  /** Increases with every change. `restores` increases only when earlier bars may have changed. */
  version = 0;
  restores = 0;
  /** The faults that operators injected, by fault number. */
  readonly faults = new Map<number, LabelledFault>();
  /** The time of the newest event added. */
  uptoUs = 0;
  #lastHealUs = Number.NEGATIVE_INFINITY;

  constructor() {
    super(retentionUs);
  }

  /** Like `between`, but a silent node keeps its leadership, as it does for the checkers, unless it has ended that. */
  claimsBetween(node: number, kind: BarKind, fromUs: number, toUs: number): readonly Bar[] {
    const runs = kind === 'leads' ? this.bars(node, 'up') : [];
    const whileSilent = runs.flatMap((run, i): readonly Bar[] => {
      const goesOn = isSilent(run.stateAfter) && run.interrupted?.includes(kind);
      const bar = goesOn ? this.at(node, kind, run.toUs - 1) : undefined;
      const endUs = runs[i + 1]?.fromUs ?? Number.POSITIVE_INFINITY;
      return bar === undefined || endUs < fromUs || run.toUs > toUs ? [] : [{ ...bar, fromUs: run.toUs, toUs: endUs }];
    });
    return [...this.between(node, kind, fromUs, toUs), ...whileSilent];
  }

  silenceAt(node: number, atUs: number): SilentState | undefined {
    const state = this.stateOf(node, atUs);
    return isSilent(state) ? state : undefined;
  }

  /** Whether the console knows what the node did at `atUs`. */
  knows(node: number, atUs: number): boolean {
    const runs = this.bars(node, 'up');
    const run = runs[lastUpTo(runs, atUs, startOf)];
    return run !== undefined && (atUs < run.toUs || run.isEndUnknown !== true);
  }

  /** The state of a displayed node at an instant of the last seconds. */
  stateAt({ id, state, up }: NodeView, atUs: number): NodeState {
    const drawn = this.stateOf(id, atUs);
    return up || drawn === 'running' ? drawn : state;
  }

  override clear(): void {
    super.clear();
    this.faults.clear();
    this.uptoUs = 0;
    this.#lastHealUs = Number.NEGATIVE_INFINITY;
  }

  override addEvent(event: ConsoleEvent): void {
    this.version += 1;
    this.uptoUs = event.trueUs;
    super.addEvent(event);
    if (event.kind !== 'link.shaped' || event.verb !== 'heal') return;
    this.#lastHealUs = event.trueUs;
    for (const span of this.faults.values()) this.#endFault(span, span.toUs);
  }

  override restore(saved: SavedBars, knownUntilUs?: number): void {
    this.version += 1;
    this.restores += 1;
    super.restore(saved, knownUntilUs);
  }

  /** Takes each state. A fault that it lacks ends at `atUs`. */
  addFaults({ faults, leader }: Pick<StateView, 'faults' | 'leader'>, atUs: number): void {
    for (const [id, span] of this.faults) {
      if (span.toUs < atUs - retentionUs) this.faults.delete(id);
      else if (!Number.isFinite(span.toUs) && faults.every((fault) => fault.id !== id)) this.#endFault(span, atUs);
    }
    for (const fault of faults.filter(({ id }) => !this.faults.has(id))) {
      const span = { fromUs: Math.min(atUs, fault.sinceUs), toUs: Number.POSITIVE_INFINITY };
      this.faults.set(fault.id, { fault, verb: fault.verb, label: describeFault(fault, leader), ...span });
      this.version += 1;
    }
  }

  /** The events of a `heal` give the exact end of a partition. They can arrive before or after the state. */
  #endFault(span: LabelledFault, atUs: number): void {
    const healUs = this.#lastHealUs;
    const isHealed = span.verb === 'partition' && healUs > span.fromUs && Math.abs(healUs - atUs) < healWithinUs;
    span.toUs = isHealed ? healUs : atUs;
    this.version += 1;
  }
}
