/**
 * Ricart and Agrawala's lock (1981, CACM 24(1):9-17). A node sends a request to every other node, and enters when all
 * have replied. A node that is in the critical section, or has an earlier request, defers its reply until it exits. An
 * entry costs 2(n - 1) messages.
 */
import type { NodeId } from '../../../core/protocol.ts';
import { excluding, including, type Lock, noNodes, precedes, type RequestStamp, type Send } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly others: readonly NodeId[];
  readonly self: NodeId;
  /** The paper's Our_Sequence_Number. Set from the request until the release. */
  readonly own: RequestStamp | undefined;
  readonly replies: ReadonlySet<NodeId>;
  /** The paper's Reply_Deferred. */
  readonly deferred: ReadonlySet<NodeId>;
}

const request = (to: NodeId, time: number): Send<Message> => ({
  to,
  message: { kind: 'ricart-agrawala.request', time },
});
const reply = (to: NodeId): Send<Message> => ({ to, message: { kind: 'ricart-agrawala.reply' } });

export const ricartAgrawala: Lock<State, Message> = {
  init: (self, others) => ({ self, others, own: undefined, replies: noNodes, deferred: noNodes }),

  // Section 2.1: a REQUEST to every other node.
  request: (s, time) => [
    { ...s, own: { time, node: s.self }, replies: noNodes },
    ...s.others.map((to) => request(to, time)),
  ],

  receive(s, from, message, { phase }) {
    if (message.kind === 'ricart-agrawala.reply') return [{ ...s, replies: including(s.replies, from) }];
    // Section 2.1: defer the REPLY if this node's request has priority.
    const defers = s.own !== undefined && (phase === 'held' || precedes(s.own, { time: message.time, node: from }));
    return defers ? [{ ...s, deferred: including(s.deferred, from) }] : [s, reply(from)];
  },

  release: (s) => [{ ...s, own: undefined, deferred: noNodes }, ...[...s.deferred].map(reply)],

  waitingFor: (s) => (s.own === undefined ? [] : s.others.filter((id) => !s.replies.has(id))),

  // Not in the paper: drop the reply and request of the peer's earlier incarnation, and repeat this node's request.
  onSessionStart(s, peer, _, { phase }) {
    const reset = { ...s, replies: excluding(s.replies, peer), deferred: excluding(s.deferred, peer) };
    return s.own === undefined || phase === 'held' ? [reset] : [reset, request(peer, s.own.time)];
  },
};
