/**
 * A bounded buffer for inputs that a node cannot handle yet, oldest first. A correct peer sends a few messages and then
 * waits for a reply. If a faulty peer sends more, only its newest inputs are retained.
 */
import type { NodeId } from '../../core/protocol.ts';

/** The limit per peer. */
export const maxDeferred = 64;

/**
 * `peerOf` gives the peer that an input came from or is about. The node's own inputs have no peer and no limit, because
 * they are few.
 */
export function appendDeferred<W>(
  waiting: readonly W[],
  next: W,
  peerOf: (entry: W) => NodeId | undefined,
): readonly W[] {
  const peer = peerOf(next);
  const fromPeer = peer === undefined ? [] : waiting.filter((entry) => peerOf(entry) === peer);
  return [...(fromPeer.length < maxDeferred ? waiting : waiting.filter((entry) => entry !== fromPeer[0])), next];
}
