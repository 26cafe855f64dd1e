/**
 * Lamport's lock (1978, CACM 21(7):558-565). Every node has a queue of all requests, in timestamp order. A node enters
 * when its own request is first and it has received a later message from every other node. An entry costs 3(n - 1)
 * messages.
 */
import type { NodeId } from '../../../core/protocol.ts';
import { excluding, including, type Lock, noNodes, precedes, type RequestStamp, type Send } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly self: NodeId;
  readonly others: readonly NodeId[];
  /** The paper's request queue. */
  readonly queue: ReadonlyMap<NodeId, RequestStamp>;
  /**
   * The peers that have acknowledged this node's request. The acknowledgement is the later message that the paper's
   * rule 5 requires.
   */
  readonly acks: ReadonlySet<NodeId>;
  /**
   * Not in the paper: the peers that have started since this node's request. They may request with an earlier
   * timestamp.
   */
  readonly late: ReadonlySet<NodeId>;
  /**
   * Not in the paper: the peers whose next acknowledgement is for a request that had already entered. It must not count
   * for the next request.
   */
  readonly surplus: ReadonlySet<NodeId>;
}

const enqueue = (queue: State['queue'], stamp: RequestStamp): State['queue'] => new Map(queue).set(stamp.node, stamp);
const dequeue = (queue: State['queue'], node: NodeId): State['queue'] =>
  new Map([...queue].filter(([id]) => id !== node));
/** Whether the peer's request precedes this node's request. */
function isEarlier({ queue, self }: State, id: NodeId): boolean {
  const own = queue.get(self);
  const theirs = queue.get(id);
  return own !== undefined && theirs !== undefined && precedes(theirs, own);
}
/**
 * Over FIFO links, only a peer with a new session can send an earlier request to a node in the critical section. It is
 * acknowledged on exit.
 */
const isOwedAck = (s: State, id: NodeId): boolean => s.late.has(id) && isEarlier(s, id);
const request = (to: NodeId, time: number): Send<Message> => ({ to, message: { kind: 'lamport.request', time } });
const ack = (to: NodeId): Send<Message> => ({ to, message: { kind: 'lamport.ack' } });
const release = (to: NodeId): Send<Message> => ({ to, message: { kind: 'lamport.release' } });

export const lamport: Lock<State, Message> = {
  init: (self, others) => ({ self, others, queue: new Map(), acks: noNodes, late: noNodes, surplus: noNodes }),

  // Rule 1.
  request: (s, time) => [
    { ...s, queue: enqueue(s.queue, { time, node: s.self }), acks: noNodes, late: noNodes },
    ...s.others.map((to) => request(to, time)),
  ],

  receive(s, from, message, { phase }) {
    switch (message.kind) {
      case 'lamport.request': {
        // Rule 2: queue the request and acknowledge it.
        const theirs: RequestStamp = { time: message.time, node: from };
        const next = { ...s, queue: enqueue(s.queue, theirs) };
        return phase === 'held' && isOwedAck(next, from) ? [next] : [next, ack(from)];
      }
      case 'lamport.ack':
        return [
          s.surplus.has(from) ? { ...s, surplus: excluding(s.surplus, from) } : { ...s, acks: including(s.acks, from) },
        ];
      default:
        // Rule 4. Every request gets one acknowledgement, even if its node has exited without it.
        return [
          { ...s, queue: dequeue(s.queue, from) },
          ...(phase === 'held' && isOwedAck(s, from) ? [ack(from)] : []),
        ];
    }
  },

  // Rule 3.
  release: (s) => [
    { ...s, queue: dequeue(s.queue, s.self) },
    ...s.others.map(release),
    ...[...s.late].filter((id) => isEarlier(s, id)).map(ack),
  ],

  // Rule 5: (i) this node's request is first in the queue, and (ii) every other node has sent a later message.
  waitingFor: (s) => (s.queue.has(s.self) ? s.others.filter((id) => !s.acks.has(id) || isEarlier(s, id)) : []),

  // Not in the paper: drop the request and acknowledgement of the peer's earlier incarnation, and repeat this node's
  // request.
  onSessionStart(s, peer, _, { phase }) {
    const surplus = (phase === 'held' ? including : excluding)(s.surplus, peer);
    const reset = {
      ...s,
      queue: dequeue(s.queue, peer),
      acks: excluding(s.acks, peer),
      late: including(s.late, peer),
      surplus,
    };
    const own = s.queue.get(s.self);
    return own === undefined ? [reset] : [reset, request(peer, own.time)];
  },
};
