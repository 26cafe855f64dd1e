/**
 * Maekawa's lock (1985, ACM TOCS 3(2):145-159) with Sanders' correction (1987). A node sends its request only to its
 * quorum, and any two quorums intersect. Each member is an arbiter (a voter) with one vote to grant
 * (`shared/algorithms/locks/maekawa/arbiter.ts`). With a quorum of K nodes, including the node itself, an entry costs 3(K - 1)
 * messages without contention and up to 5(K - 1) with it.
 */
import type { NodeId } from '../../../core/protocol.ts';
import { excluding, including, type Lock, type Move, noNodes, type RequestStamp, type Send } from '../lock.ts';
import {
  type Arbiter,
  type ArbiterMove,
  handleClaim,
  handleRelease,
  handleRequest,
  handleYield,
  hasRequestOf,
  idleArbiter,
} from './arbiter.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly self: NodeId;
  readonly quorum: readonly NodeId[];
  /** This node's request. Set from the request until the release. */
  readonly own: RequestStamp | undefined;
  readonly granted: ReadonlySet<NodeId>;
  /**
   * The arbiters that sent FAILED, or whose grant this node returned (yielded). While there is one, the node cannot
   * enter soon.
   */
  readonly failed: ReadonlySet<NodeId>;
  /** The arbiters that sent INQUIRE and have not been answered. */
  readonly inquired: ReadonlySet<NodeId>;
  readonly arbiter: Arbiter;
}

const noRequest = { own: undefined, granted: noNodes, failed: noNodes, inquired: noNodes };
const sendRequest = (to: NodeId, { time }: RequestStamp, inside = false): Send<Message> => ({
  to,
  message: { kind: 'maekawa.request', time, inside },
});
const withArbiter = (s: State, [arbiter, ...sends]: ArbiterMove): Move<State, Message> => [{ ...s, arbiter }, ...sends];

/** Yields to the inquiring arbiters, once this node knows that it cannot enter soon. */
function yieldIfFailed(s: State): Move<State, Message> {
  if (s.failed.size === 0 || s.inquired.size === 0) return [s];
  const granted = new Set([...s.granted].filter((id) => !s.inquired.has(id)));
  const next = { ...s, granted, failed: new Set([...s.failed, ...s.inquired]), inquired: noNodes };
  return [next, ...[...s.inquired].map((to) => ({ to, message: { kind: 'maekawa.yield' } }) as const)];
}

export const maekawa = (
  quorumOf: (self: NodeId, others: readonly NodeId[]) => readonly NodeId[],
  yields: boolean,
): Lock<State, Message> => ({
  init: (self, others) => ({ ...noRequest, self, quorum: quorumOf(self, others), arbiter: idleArbiter }),

  request(s, time) {
    const own = { time, node: s.self };
    return [{ ...s, ...noRequest, own }, ...s.quorum.map((to) => sendRequest(to, own))];
  },

  receive(s, from, message, { phase }) {
    switch (message.kind) {
      case 'maekawa.request': {
        const stamp = { time: message.time, node: from };
        return withArbiter(s, message.inside ? handleClaim(s.arbiter, stamp) : handleRequest(s.arbiter, stamp, yields));
      }
      case 'maekawa.yield':
        return withArbiter(s, handleYield(s.arbiter, from));
      case 'maekawa.release':
        return withArbiter(s, handleRelease(s.arbiter, from));
      case 'maekawa.grant':
        return [{ ...s, granted: including(s.granted, from), failed: excluding(s.failed, from) }];
      case 'maekawa.failed':
        return yieldIfFailed({ ...s, failed: including(s.failed, from) });
      default:
        // Ignore an INQUIRE that was sent before this node's RELEASE arrived.
        return phase === 'wanted' && s.granted.has(from)
          ? yieldIfFailed({ ...s, inquired: including(s.inquired, from) })
          : [s];
    }
  },

  release: (s) => [
    { ...s, ...noRequest },
    ...s.quorum.map((to) => ({ to, message: { kind: 'maekawa.release' } }) as const),
  ],

  waitingFor: (s) => (s.own === undefined ? [] : s.quorum.filter((id) => !s.granted.has(id))),

  // Not in the paper: drop the request and grant of the peer's earlier incarnation, and repeat this node's request.
  onSessionStart(s, peer, _, { phase }) {
    const [reset, ...sends] = withArbiter(s, handleRelease(s.arbiter, peer));
    if (s.own === undefined || !s.quorum.includes(peer)) return [reset, ...sends];
    if (phase === 'held') return [reset, ...sends, sendRequest(peer, s.own, true)];
    const withoutPeer = {
      granted: excluding(s.granted, peer),
      failed: excluding(s.failed, peer),
      inquired: excluding(s.inquired, peer),
    };
    return [{ ...reset, ...withoutPeer }, ...sends, sendRequest(peer, s.own)];
  },
  onPeerCrash: (s, peer) =>
    hasRequestOf(s.arbiter, peer) ? withArbiter(s, handleRelease(s.arbiter, peer)) : undefined,
});
