/**
 * Fair-loss links: they may lose, duplicate and reorder messages (Cachin, Guerraoui and Rodrigues 2011, section 2.4.2).
 * Running a lock over them shows why the lock needs perfect links, which deliver each message once and in order.
 *
 * A session is the contact with one incarnation of a peer. When a session starts, a lock resets its state for that peer
 * and repeats its request. So no message may pass before the session has started. A node sends nothing to a peer
 * without a session, and the session starts with the peer's first heartbeat or first message, whichever arrives first.
 */
import type { Incarnation, NodeId } from '../../core/protocol.ts';
import {
  type Frame,
  findSession,
  type Links,
  newSession,
  putSession,
  type Sessions,
  unknownIncarnation,
} from './types.ts';

export const fairLoss = <M extends { readonly kind: string }>(): Links<M> => ({
  send: (state, to, message) => ({
    sessions: state,
    effects: findSession(state, to) === undefined ? [] : [{ kind: 'send', to, message }],
  }),
  receive(state, from, frame) {
    // The sender is configured for perfect links.
    if (!isPlainMessage(frame)) return { sessions: state, effects: [], notifications: [], refused: 'outdated' };
    const delivery = { message: frame, late: false, resent: false };
    if (findSession(state, from) !== undefined) return { sessions: state, effects: [], notifications: [delivery] };
    // Messages do not carry the incarnation of their sender.
    return {
      sessions: withPeer(state, from, unknownIncarnation),
      effects: [],
      notifications: [{ sessionStart: 'first' }, delivery],
    };
  },
  onTrusted(state, peer, peerIncarnation) {
    const known = findSession(state, peer)?.start;
    if (known !== undefined && known >= peerIncarnation) return { sessions: state, effects: [], notifications: [] };
    const sessions = withPeer(state, peer, peerIncarnation);
    if (known === unknownIncarnation) return { sessions, effects: [], notifications: [] };
    return { sessions, effects: [], notifications: [{ sessionStart: known === undefined ? 'first' : 'survivor' }] };
  },
  end: (state) => ({ sessions: state, effects: [] }),
  expire: (state) => ({ sessions: state, effects: [] }),
  armTimers: (state) => ({ sessions: state, effects: [] }),
});

const withPeer = <M>(state: Sessions<M>, peer: NodeId, peerIncarnation: Incarnation): Sessions<M> =>
  putSession(state, { ...newSession<M>(peer, peerIncarnation, 0, false), established: true });

const isPlainMessage = <M extends { readonly kind: string }>(frame: Frame<M>): frame is M => frame.link === undefined;
