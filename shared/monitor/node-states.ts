/** Keeps the `state` of each node's record up to date. `shared/core/node-state.ts` has the rule. */
import { isSilent, type NodeState, nextNodeState } from '../core/node-state.ts';
import type { TrueTime } from '../core/time.ts';
import type { Note } from '../runtime/history.ts';
import { maxStartupWait } from '../runtime/node/node.ts';
import type { ActiveFaults } from './active-faults.ts';
import { isUp, type NodeRecord } from './nodes/node-record.ts';

/** A pause shows within this time. */
const silentWithinUs = 3_000_000;
/** A node closes the connection of a console that has not answered for a little longer than this. */
const longSilenceUs = 4_000_000;

/** `note` is the history's entry for the change, so that `replay` need not guess it. A first start needs none. */
type OnChange = (node: NodeRecord, note: Note | undefined) => void;

export class NodeStates {
  readonly #faults: ActiveFaults;
  readonly #awaitsFirstStart: boolean;
  readonly #onChange: OnChange;
  /** The nodes that have run since the console started. */
  readonly #seen = new Set<NodeRecord>();
  /** When a command last paused each node. A pause from the host is no active fault, because the console cannot undo it. */
  readonly #pausedUs = new Map<NodeRecord, number>();
  #nowUs = 0;

  constructor(faults: ActiveFaults, awaitsFirstStart: boolean, onChange: OnChange) {
    this.#faults = faults;
    this.#awaitsFirstStart = awaitsFirstStart;
    this.#onChange = onChange;
  }

  /** Takes a command that has succeeded. */
  recordCommand(node: NodeRecord, verb: unknown): void {
    // The gap that a command causes says nothing about the computer.
    node.stalls = { ...node.stalls, endsUs: [] };
    if (verb === 'pause') this.#pausedUs.set(node, this.#nowUs);
    if (node.state !== 'running') node.expectedUntilUs = verb === 'restart' ? this.#nowUs + maxStartupWait : 0;
  }

  /** The states are those at `atUs`. While a paused node holds the snapshots back, a later crash or start waits too. */
  update(nodes: readonly NodeRecord[], atUs: TrueTime, nowUs: number): void {
    this.#nowUs = nowUs;
    const isAdvancing = nodes.some((node) => isUp(node, atUs, nowUs));
    for (const node of nodes) {
      if (isAdvancing && node.state === 'running' && !node.connected && (node.watermark ?? 0) > atUs) continue;
      node.expectedUntilUs ??= this.#awaitsFirstStart ? nowUs + maxStartupWait : 0;
      // A node starts again when its `kill` fault ends.
      const isKilled = this.#faults.isKilled(node.name);
      if (isKilled) node.expectedUntilUs = nowUs + maxStartupWait;
      const hasContainer = nowUs >= node.containerFromUs && node.failure === undefined;
      const state = nextNodeState(node.state, {
        isReporting: isUp(node, atUs, nowUs) && node.startedUs <= atUs,
        isConnected: node.connected,
        isGone: node.gone,
        isLongSilent: nowUs - (node.watermark ?? nowUs) - node.minLagUs > longSilenceUs,
        isPausedByCommand:
          this.#faults.isPaused(node.name) || nowUs - (this.#pausedUs.get(node) ?? -Infinity) < silentWithinUs,
        isExpected: (nowUs < node.expectedUntilUs || hasContainer) && !isKilled,
      });
      if (state !== node.state) this.set(node, state, atUs);
    }
  }

  set(node: NodeRecord, state: NodeState, atUs: number): void {
    const { state: before, watermark = atUs, lastEventUs, resumedUs, startedUs, stateSinceUs } = node;
    node.state = state;
    if (state !== 'running' && (before === 'down' || before === 'starting')) return;
    // A node cannot report its own crash or pause, so they count from its last report.
    const leftUs = before === 'running' ? Math.max(watermark, lastEventUs) : atUs;
    const backUs = isSilent(before) ? resumedUs : this.#seen.has(node) ? startedUs : 0;
    node.stateSinceUs = Math.min(state === 'running' && backUs > stateSinceUs ? backUs : leftUs, atUs);
    if (state === 'running') {
      this.#onChange(node, this.#seen.has(node) ? 'node.heard' : undefined);
      this.#seen.add(node);
      node.expectedUntilUs = 0;
    } else this.#onChange(node, 'node.silent');
  }
}
