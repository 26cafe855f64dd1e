/**
 * Byzantine clock faults: a lying node sends a time that differs from its clock. The lie is applied after the node's
 * algorithm has sent the message, just before the link. So the node's algorithms do not see the lie, and a node can
 * send each peer a different time.
 */
import type { NodeId } from '../../core/protocol.ts';
import { type Duration, none, sum } from '../../core/time.ts';

export interface Lie {
  readonly from: NodeId;
  /** The receivers of the lie. Default: all nodes. */
  readonly to?: readonly NodeId[];
  /** The amount added to the clock reading. */
  readonly by: Duration;
}

/** Shifts the message's `clock` field, if it has one, by the active lies from `from` to `to`. */
export function applyLies<M extends object>(lies: readonly Lie[], from: NodeId, to: NodeId, message: M): M {
  const by = sum(none, ...lies.filter((l) => l.from === from && (l.to?.includes(to) ?? true)).map((l) => l.by));
  return by === 0 || !('clock' in message) || typeof message.clock !== 'number'
    ? message
    : { ...message, clock: message.clock + by };
}
