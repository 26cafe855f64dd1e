/** Collects how long requests for the critical section waited, including those that were never granted. */

import type { NodeId } from '../../core/protocol.ts';
import { type Duration, elapsed, type TrueTime } from '../../core/time.ts';
import type { ClusterState } from '../../runtime/cluster-state.ts';
import type { HistoryEvent } from '../../runtime/history.ts';

export class LockWaits {
  readonly #ended: Duration[] = [];
  /** The time of each node's pending request. */
  readonly #pending = new Map<NodeId, TrueTime>();

  /** `state` is the state after the event. */
  observe(event: HistoryEvent, state: ClusterState): void {
    const { node, trueUs } = event;
    const since = this.#pending.get(node);
    // A node that is waiting when the lock is switched requests again. Its wait counts from the first request.
    if (event.kind === 'mutex.requested') this.#pending.set(node, since ?? trueUs);
    else if (event.kind === 'mutex.entered') this.#end(node, event.waited);
    else if (since !== undefined && abandonsRequest(event, state)) this.#end(node, elapsed(since, trueUs));
  }

  /** The number of nodes that still wait. */
  get pending(): number {
    return this.#pending.size;
  }

  /** One duration for each request. A pending request counts until `end`, so its duration is a lower bound. */
  durations(end: TrueTime): readonly Duration[] {
    return [...this.#ended, ...[...this.#pending.values()].map((since) => elapsed(since, end))];
  }

  /** Removes and returns the waits that have ended, so that a long run does not accumulate them. */
  takeEnded(): readonly Duration[] {
    return this.#ended.splice(0);
  }

  #end(node: NodeId, waited: Duration): void {
    this.#pending.delete(node);
    this.#ended.push(waited);
  }
}

const abandonsRequest = (event: HistoryEvent, { up }: ClusterState): boolean =>
  !up.has(event.node) || event.kind === 'node.started' || (event.kind === 'node.switched' && event.mutex === null);
