/**
 * Sessions that may not have begun. What a lock says before its session has begun is not sent, and no history holds the greetings by which one
 * begins: where frames are lost, only a message that was sent over a link shows that its greeting has arrived.
 */
import { longestWait } from '../../links/sessions.ts';
import type { NodeId } from '../../protocol.ts';
import type { TrueTime } from '../../time.ts';
import type { Fold } from '../rule.ts';
import type { LockRun } from './run.ts';

export function greetings({ isCounted }: LockRun) {
  /** By process, the peers to which its lock has said nothing since it last came to trust them. */
  const unspoken = new Map<NodeId, Set<NodeId>>();
  let lostAt = Number.NEGATIVE_INFINITY;
  const on = {
    'heartbeat.trusted': ({ node, peer }) => unspoken.set(node, (unspoken.get(node) ?? new Set()).add(peer)),
    'message.sent': ({ node, to, message }) => isCounted(message.kind) && unspoken.get(node)?.delete(to),
    'message.dropped': ({ trueUs }) => {
      lostAt = trueUs;
    },
  } satisfies Fold;
  /** How many greetings of a process may still have to be sent again at `at`. The last frame that was seen to be lost need not be the last one. */
  const missing = (node: NodeId, at: TrueTime): number => (at - lostAt > 2 * longestWait ? 0 : (unspoken.get(node)?.size ?? 0));
  return { on, missing };
}
