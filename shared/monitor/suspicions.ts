/**
 * Measures the failure detector: the detection time of correct suspicions, and the number of false ones.
 *
 * A node cannot tell whether its suspicion is correct, because a slow process looks like a crashed one. The console can
 * tell, because every node sends it a sign of life (the node's current time) ten times a second. While these signs are
 * close together, the node was running. During a gap, the node was paused or crashed. So each suspicion is classified a
 * moment later, when the signs of life from that time have arrived.
 */
import type { NodeId } from '../core/protocol.ts';

/** A period of true time in which a node's signs of life had no gap. */
interface Uptime {
  readonly from: number;
  to: number;
  /** Whether a node has detected the end of this period. */
  noticed: boolean;
}

interface Suspicion {
  readonly of: NodeId;
  readonly at: number;
}

/**
 * A longer interval between two signs of life is a gap. It equals five missed signs, and every failure detector waits
 * longer than this.
 */
const gapUs = 500_000;
/** The maximum time that a node's reports take to arrive. */
const maxReportDelayUs = 1_000_000;
/** The number of periods retained per node. The suspicions from older periods are already classified. */
const maxUptimes = 8;

export class Suspicions {
  readonly #uptimes = new Map<NodeId, Uptime[]>();
  #pending: Suspicion[] = [];
  #detections: number[] = [];
  #falseCount = 0;

  /** Records that the node was running at `at`. */
  recordSignOfLife(node: NodeId, at: number): void {
    const uptimes = this.#uptimes.get(node) ?? [];
    const last = uptimes.at(-1);
    if (last !== undefined && at - last.to <= gapUs) last.to = Math.max(last.to, at);
    else this.#uptimes.set(node, [...uptimes, { from: at, to: at, noticed: false }].slice(-maxUptimes));
  }

  /** A restart begins a new period, however short the gap was. */
  recordRestart(node: NodeId, at: number): void {
    this.#uptimes.set(
      node,
      [...(this.#uptimes.get(node) ?? []), { from: at, to: at, noticed: false }].slice(-maxUptimes),
    );
  }

  recordSuspicion(of: NodeId, at: number): void {
    this.#pending.push({ of, at });
  }

  /** Classifies the suspicions that are old enough at `at`. */
  classifyDue(at: number): void {
    const due = this.#pending.filter((suspicion) => suspicion.at + maxReportDelayUs <= at);
    this.#pending = this.#pending.filter((suspicion) => suspicion.at + maxReportDelayUs > at);
    for (const suspicion of due) this.#classify(suspicion);
  }

  /**
   * Returns the detection times found since the last call: microseconds from a node's last sign of life to the first
   * suspicion.
   */
  takeDetectionTimes(): readonly number[] {
    const found = this.#detections;
    this.#detections = [];
    return found;
  }

  /** The number of suspicions of nodes that were running. */
  get falseCount(): number {
    return this.#falseCount;
  }

  #classify({ of, at }: Suspicion): void {
    const uptime = this.#uptimes.get(of)?.findLast(({ from }) => from <= at);
    // A node that has never reported has not stopped, so there is nothing to detect.
    if (uptime === undefined) return;
    if (uptime.to >= at) this.#falseCount += 1;
    else if (!uptime.noticed) {
      uptime.noticed = true;
      this.#detections.push(at - uptime.to);
    }
  }
}
