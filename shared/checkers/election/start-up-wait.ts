/**
 * Tracks the wait of a node that has just started. It begins no election until its failure detector has heard from each peer or suspects it. A peer
 * that refuses connections is suspected at once. A peer that is merely silent, such as one whose host is gone, gets the detector's maximum timeout,
 * which is longer than the settling time of an election.
 */
import { type DetectorConfig, maxDetectorTimeout } from '../../detector/heartbeat.ts';
import type { EventOf } from '../../history.ts';
import type { NodeId } from '../../protocol.ts';
import type { Duration, TrueTime } from '../../time.ts';
import type { Cluster } from '../cluster.ts';

interface Wait {
  readonly startedAt: TrueTime;
  /** The timeout begins again with each peer that the node hears from for the first time. */
  timedFrom: TrueTime;
  timedOutAt?: TrueTime;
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
    this.#waits.set(node, { startedAt: trueUs, timedFrom: trueUs });
  }

  handlePeerStatus(event: EventOf<'heartbeat.trusted' | 'heartbeat.suspected'>): void {
    const wait = this.#waits.get(event.node);
    if (wait === undefined || this.#cluster.detectorStateOf(event.node).has(event.peer)) return;
    if (event.kind === 'heartbeat.trusted') wait.timedFrom = event.trueUs;
    else if (event.why === 'missed') wait.timedOutAt = event.trueUs;
  }

  /** Returns the start of each running member that waits for a member that is down, or that stopped waiting less than `settling` ago. */
  startsOfWaitingNodes(at: TrueTime, settling: Duration): readonly TrueTime[] {
    const { live, down } = this.#cluster;
    return live.flatMap((id) => {
      const wait = this.#waits.get(id);
      if (wait === undefined) return [];
      const isWaiting = down.some((peer) => !this.#cluster.detectorStateOf(id).has(peer));
      const endsAt = isWaiting ? wait.timedFrom + this.#timeout : wait.timedOutAt;
      return endsAt !== undefined && at < endsAt + settling ? [wait.startedAt] : [];
    });
  }
}
