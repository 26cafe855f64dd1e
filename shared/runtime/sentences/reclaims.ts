/**
 * A coordinator takes a grant back as `crashed` in two cases: it suspects the holder, or the holder has restarted. The
 * event is a released format and does not say which. But the coordinator acts on a suspicion in the very step in which
 * it begins to suspect, or is elected. Its failure detector would not tell: a restarted node may still be suspected.
 */

interface Event {
  readonly kind: string;
  readonly node: number;
  readonly trueUs: number;
}

export class Reclaims {
  /** When each node last had a step in which it could act on a suspicion. */
  readonly #suspicionUs = new Map<number, number>();

  /** Takes each node's events in their order. Returns the event, to which it adds `hasRestarted` if it is a reclaim. */
  explain<E extends Event>(event: E): E {
    const { kind, node, trueUs } = event;
    if (kind === 'heartbeat.suspected' || kind === 'election.elected') this.#suspicionUs.set(node, trueUs);
    return kind === 'mutex.reclaimed' ? { hasRestarted: this.#suspicionUs.get(node) !== trueUs, ...event } : event;
  }
}
