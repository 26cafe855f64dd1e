/**
 * Tracks the wait of a node that has just started. It begins no election until its failure detector has heard from each peer or suspects it. A peer
 * that refuses connections is suspected at once. A peer that is merely silent, such as one whose name is not known yet, gets the detector's
 * maximum timeout, which is longer than the settling time of an election.
 */
import { type DetectorConfig, maxDetectorTimeout } from '../../detector/heartbeat.ts';
import type { EventOf } from '../../history.ts';
import type { NodeId } from '../../protocol.ts';
import type { Duration, TrueTime } from '../../time.ts';
import type { Cluster } from '../cluster.ts';

interface Wait {
  readonly startedAt: TrueTime;
  /** When the node last trusted or suspected a peer for the first time. Its timeout for the remaining peers may begin again then. */
  advancedAt: TrueTime;
}

export class StartUpWaits {
  readonly #cluster: Cluster;
  readonly #timeout: Duration;
  readonly #waits = new Map<NodeId, Wait>();

  constructor(cluster: Cluster, detector: DetectorConfig) {
    this.#cluster = cluster;
    this.#timeout = maxDetectorTimeout(detector);
  }

  handleStart({ node, trueUs }: EventOf<'node.started'>): void {
    this.#waits.set(node, { startedAt: trueUs, advancedAt: trueUs });
  }

  handlePeerStatus({ node, peer, trueUs }: EventOf<'heartbeat.trusted' | 'heartbeat.suspected'>): void {
    const wait = this.#waits.get(node);
    if (wait !== undefined && !this.#cluster.detectorStateOf(node).has(peer)) wait.advancedAt = trueUs;
  }

  /** Returns the start of each running member that is waiting, or that stopped waiting less than `settling` ago. */
  startsOfWaitingNodes(at: TrueTime, settling: Duration): readonly TrueTime[] {
    const { live, ids } = this.#cluster;
    return live.flatMap((id) => {
      const wait = this.#waits.get(id);
      const isWaiting = ids.some((peer) => peer !== id && !this.#cluster.detectorStateOf(id).has(peer));
      return wait !== undefined && at < wait.advancedAt + (isWaiting ? this.#timeout : 0) + settling ? [wait.startedAt] : [];
    });
  }
}
