/**
 * Carvalho and Roucairol's optimisation of Ricart and Agrawala's lock (1983, CACM 26(2):146-147). A permission stays
 * valid until the other node requests it back. Each pair of nodes shares one permission, which the node with the lower
 * id holds at first. An entry costs 0 to 2(n - 1) messages.
 */
import type { NodeId } from '../../../core/protocol.ts';
import { excluding, including, type Lock, noNodes, precedes, type RequestStamp, type Send } from '../lock.ts';
import type { Message } from './messages.ts';

export interface State {
  readonly self: NodeId;
  readonly others: readonly NodeId[];
  /** This node's request. Set from the request until the release. */
  readonly own: RequestStamp | undefined;
  /** The paper's A: the peers whose permission this node holds. */
  readonly permissions: ReadonlySet<NodeId>;
  /** The peers that get their permission when this node exits. */
  readonly deferred: ReadonlySet<NodeId>;
  /**
   * Not in the paper: the peers that were treated as crashed and have no new session yet. They may be in the critical
   * section.
   */
  readonly dropped: ReadonlySet<NodeId>;
}

const request = (to: NodeId, time: number): Send<Message> => ({
  to,
  message: { kind: 'roucairol-carvalho.request', time },
});
const reply = (to: NodeId): Send<Message> => ({ to, message: { kind: 'roucairol-carvalho.reply' } });
const missingPermissions = (s: State): readonly NodeId[] => s.others.filter((id) => !s.permissions.has(id));

export const roucairolCarvalho: Lock<State, Message> = {
  init: (self, others) => ({ self, others, own: undefined, permissions: noNodes, deferred: noNodes, dropped: noNodes }),

  // Request only the missing permissions.
  request: (s, time) => [
    { ...s, own: { time, node: s.self } },
    ...missingPermissions(s).map((to) => request(to, time)),
  ],

  receive(s, from, message, { phase }) {
    if (message.kind === 'roucairol-carvalho.reply') return [{ ...s, permissions: including(s.permissions, from) }];
    const { own } = s;
    const defers = own !== undefined && (phase === 'held' || precedes(own, { time: message.time, node: from }));
    if (defers) return [{ ...s, deferred: including(s.deferred, from) }];
    const given = { ...s, permissions: excluding(s.permissions, from) };
    // If this node still needs the permission that it gives away, it requests it again. If it did not hold it, it has
    // already asked.
    return own === undefined || !s.permissions.has(from)
      ? [given, reply(from)]
      : [given, reply(from), request(from, own.time)];
  },

  release(s) {
    const permissions = new Set([...s.permissions].filter((id) => !s.deferred.has(id)));
    return [{ ...s, own: undefined, permissions, deferred: noNodes }, ...[...s.deferred].map(reply)];
  },

  waitingFor: (s) => (s.own === undefined ? [] : missingPermissions(s)),

  // Not in the paper: after a restart, the node that did not restart holds the pair's permission. If both are new, the
  // lower id holds it. After a suspicion neither holds it, because either may be inside without it. The first reply
  // then creates it again.
  onSessionStart(s, peer, how, { phase }) {
    const holdsPermission = !s.dropped.has(peer) && (how === 'survivor' || (how === 'first' && s.self < peer));
    const permissions = (holdsPermission ? including : excluding)(s.permissions, peer);
    const reset = { ...s, permissions, deferred: excluding(s.deferred, peer), dropped: excluding(s.dropped, peer) };
    return holdsPermission || s.own === undefined || phase === 'held' ? [reset] : [reset, request(peer, s.own.time)];
  },
  onPeerCrash: (s, peer) => [
    { ...s, permissions: excluding(s.permissions, peer), dropped: including(s.dropped, peer) },
  ],
};
