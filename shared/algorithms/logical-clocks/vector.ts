/**
 * Vector clocks (Fidge 1988, Mattern 1989): one event happened before another if and only if its vector is smaller.
 *
 * Entries are keyed by node id; a missing entry is zero.
 */
import type { NodeId } from '../../core/protocol.ts';

export type VectorTime = Readonly<Record<NodeId, number>>;

/** The timestamp of a local or send event of `self`. */
export const tick = (own: VectorTime, self: NodeId): VectorTime => ({ ...own, [self]: (own[self] ?? 0) + 1 });

/** The timestamp of a receive event of `self`, for a message with the timestamp `received`. */
export function receive(own: VectorTime, received: VectorTime, self: NodeId): VectorTime {
  const merged: Record<NodeId, number> = { ...own };
  for (const key in received) {
    const id = Number(key) as NodeId;
    const n = received[id] ?? 0;
    if (n > (merged[id] ?? 0)) merged[id] = n;
  }
  merged[self] = (merged[self] ?? 0) + 1;
  return merged;
}

/** Whether the event with timestamp `a` happened before the event with timestamp `b`. */
export function happenedBefore(a: VectorTime, b: VectorTime): boolean {
  const ids = new Set([...Object.keys(a), ...Object.keys(b)].map(Number)) as Set<NodeId>;
  let less = false;
  for (const id of ids) {
    const x = a[id] ?? 0;
    const y = b[id] ?? 0;
    if (x > y) return false;
    if (x < y) less = true;
  }
  return less;
}
