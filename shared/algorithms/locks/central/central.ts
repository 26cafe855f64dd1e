/**
 * The central lock (van Steen and Tanenbaum, "Distributed Systems", section "A centralized algorithm"). A node sends
 * its request to the coordinator, which grants one request at a time, in order of arrival. An entry costs three
 * messages, or none for the coordinator.
 */
import type { NodeId } from '../../../core/protocol.ts';
import { excluding, including, type Lock, type LockEffect, type Move, noNodes } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly coordinator: NodeId;
  readonly granted: boolean;
  /**
   * Coordinator state: the nodes in the critical section. There may be several if two earlier coordinators each granted
   * a request.
   */
  readonly inside: ReadonlySet<NodeId>;
  readonly queue: readonly NodeId[];
}

const sendRequest = ({ coordinator: to }: State, inside: boolean): LockEffect<Message> => ({
  to,
  message: { kind: 'central.request', inside },
});

/** Grants the first request in the queue, if the critical section is free. */
function grantNext(s: State): Move<State, Message> {
  const [first, ...queue] = s.queue;
  if (s.inside.size > 0 || first === undefined) return [s];
  return [
    { ...s, inside: including(s.inside, first), queue },
    { to: first, message: { kind: 'central.grant' } },
  ];
}

/** Removes a node's grant and request, because it has exited or crashed. */
const removeNode = (s: State, node: NodeId): Move<State, Message> =>
  grantNext({ ...s, inside: excluding(s.inside, node), queue: s.queue.filter((id) => id !== node) });

const reclaimGrant = (s: State, from: NodeId): Move<State, Message> => {
  const [next, ...effects] = removeNode(s, from);
  return s.inside.has(from)
    ? [next, { emit: { kind: 'mutex.reclaimed', from, why: 'crashed' } }, ...effects]
    : [next, ...effects];
};

export const central: Lock<State, Message> = {
  init: (_, __, coordinator) => ({ coordinator, granted: false, inside: noNodes, queue: [] }),

  request: (s) => [s, sendRequest(s, false)],

  receive(s, from, message) {
    switch (message.kind) {
      case 'central.request':
        // Not in the textbook: a node reports that it is in the critical section with a grant from an earlier
        // coordinator.
        return message.inside
          ? [{ ...s, inside: including(s.inside, from) }]
          : grantNext({ ...s, queue: [...new Set(s.queue).add(from)] });
      case 'central.grant':
        return [{ ...s, granted: true }];
      default:
        return removeNode(s, from);
    }
  },

  release: (s) => [
    { ...s, granted: false },
    { to: s.coordinator, message: { kind: 'central.release' } },
  ],

  waitingFor: (s) => (s.granted ? [] : [s.coordinator]),

  // Not in the textbook: drop the request of the peer's earlier session. If the peer is the coordinator, drop its grant
  // and repeat the request.
  onSessionStart(s, peer, _, { phase }) {
    const [next, ...effects] = reclaimGrant(s, peer);
    if (peer !== s.coordinator || phase === 'idle') return [next, ...effects];
    return [{ ...next, granted: false }, ...effects, sendRequest(s, phase === 'held')];
  },

  onPeerCrash: (s, peer) => (s.inside.has(peer) || s.queue.includes(peer) ? reclaimGrant(s, peer) : undefined),
};
