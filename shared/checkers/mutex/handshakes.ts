/**
 * Estimates which sessions may not have started yet. A session is a reliable channel between two nodes, and it starts
 * with a handshake. A lock's messages are dropped until the handshake is complete, and histories do not record
 * handshakes. So while messages are being lost, a link's handshake counts as complete only once the lock has sent a
 * message over that link.
 */
import { maxResendTimeout } from '../../algorithms/retransmission/sessions.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import type { EventHandlers } from '../invariant-checker.ts';

export function trackHandshakes() {
  /** For each node, the peers to which its lock has sent nothing since it last trusted them. */
  const unconfirmed = new Map<NodeId, Set<NodeId>>();
  let lostAt = Number.NEGATIVE_INFINITY;
  const on = {
    'heartbeat.trusted': ({ node, peer }) => unconfirmed.set(node, (unconfirmed.get(node) ?? new Set()).add(peer)),
    'message.dropped': ({ trueUs }) => {
      lostAt = trueUs;
    },
  } satisfies EventHandlers;
  /**
   * How many of a node's handshakes may still need a retransmission at time `at`. Handshake messages may have been lost
   * after the last recorded loss.
   */
  const missing = (node: NodeId, at: TrueTime): number =>
    at - lostAt > 2 * maxResendTimeout ? 0 : (unconfirmed.get(node)?.size ?? 0);
  /** Records that the lock has sent a message over the link. */
  const confirm = (node: NodeId, to: NodeId): unknown => unconfirmed.get(node)?.delete(to);
  return { on, confirm, missing };
}
