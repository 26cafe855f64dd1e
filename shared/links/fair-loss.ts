/**
 * Links as they are: they lose, double and reorder messages (fair-loss links: Cachin, Guerraoui and Rodrigues 2011, section 2.4.2).
 * For an algorithm that was written for perfect ones this shows what it needs them for.
 *
 * A lock resets its state for a peer when it meets that peer, and repeats its request. So no message may pass before the meeting: a node
 * sends nothing to a peer that it has not met, and it meets a peer at the first heartbeat or the first message, whichever arrives first.
 */
import { type Incarnation, incarnation, type NodeId } from '../protocol.ts';
import { type Frame, type Links, opened, replaced, type Sessions, sessionWith } from './links.ts';

/** Messages do not carry the incarnation of their sender. This value is below every real one. */
const unknownIncarnation = incarnation(-1);

export const fairLoss = <M extends { readonly kind: string }>(): Links<M> => ({
  send: (s, to, message) => ({ sessions: s, effects: sessionWith(s, to) === undefined ? [] : [{ kind: 'send', to, message }] }),
  receive(s, from, frame) {
    // The sender is configured for perfect links.
    if (!isPlainMessage(frame)) return { sessions: s, effects: [], news: [], refused: 'outdated' };
    const taken = { message: frame, late: false, resent: false };
    if (sessionWith(s, from) !== undefined) return { sessions: s, effects: [], news: [taken] };
    return { sessions: withPeer(s, from, unknownIncarnation), effects: [], news: [{ met: 'first' }, taken] };
  },
  trusted(s, peer, start) {
    const known = sessionWith(s, peer)?.start;
    if (known !== undefined && known >= start) return { sessions: s, effects: [], news: [] };
    const sessions = withPeer(s, peer, start);
    if (known === unknownIncarnation) return { sessions, effects: [], news: [] };
    return { sessions, effects: [], news: [{ met: known === undefined ? 'first' : 'survivor' }] };
  },
  end: (s) => ({ sessions: s, effects: [] }),
  expire: (s) => ({ sessions: s, effects: [] }),
  settle: (s) => ({ sessions: s, effects: [] }),
});

const withPeer = <M>(s: Sessions<M>, peer: NodeId, start: Incarnation): Sessions<M> =>
  replaced(s, { ...opened<M>(peer, start, 0, false), begun: true });

const isPlainMessage = <M extends { readonly kind: string }>(frame: Frame<M>): frame is M => frame.link === undefined;
