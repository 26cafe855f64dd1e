/**
 * Perfect links on top of links that lose, duplicate and reorder frames. Each message is numbered, retransmitted until
 * it is acknowledged, and delivered once, in FIFO order (stubborn and perfect links: Cachin, Guerraoui and Rodrigues
 * 2011, sections 2.4.3 to 2.4.5).
 *
 * A session connects one incarnation of a node with one incarnation of a peer. If either restarts, a new session
 * starts, the messages of the old one are discarded, and the protocol on each side is told which node restarted. A
 * session therefore opens with a handshake, and carries no message until the peer has answered. Only the handshake
 * shows which side knew an earlier incarnation of the other.
 *
 * Acknowledgements are piggybacked on messages in the other direction. If there is no such message, the acknowledgement
 * is sent alone after a delay.
 */
import type { Effect, Incarnation, NodeId } from '../../core/protocol.ts';
import { type Duration, elapsed, later, longest, type MonoTime, milliseconds } from '../../core/time.ts';
import { initialTimeout, timeoutOf, updateRoundTrip } from './round-trip.ts';
import {
  type Frame,
  findSession,
  type Header,
  type LinkDelivery,
  type LinkNotification,
  type LinkReceipt,
  type LinkStep,
  type Links,
  type LinkTypes,
  newSession,
  type PendingFrame,
  putSession,
  type Session,
  type SessionStart,
  type Sessions,
  type SessionTimer,
  unknownIncarnation,
  updateSession,
} from './types.ts';

/** How long an acknowledgement waits to be piggybacked. Must be below the minimum of `timeoutOf`. */
const ackDelay = milliseconds(40);
const ackTimer = { kind: 'set-timer', timer: 'session.acknowledge', after: ackDelay } as const;
/**
 * Maximum number of unacknowledged messages for a suspected peer. With one more, the peer is treated as crashed and its
 * session ends.
 */
export const maxPending = 64;
/**
 * Limits both how far out of order a message may arrive, and the unacknowledged messages for a trusted peer. A peer
 * that follows the protocol never reaches this limit.
 */
export const maxWindow = 1_024;

/** Creates perfect links for the protocol with the given name. */
export function perfectLinks<M extends { readonly kind: string }>(protocol: string): Links<M> {
  return { send, receive, onTrusted, end, expire, armTimers };

  function send(state: Sessions<M>, to: NodeId, message: M, now: MonoTime, isSuspected: boolean): LinkStep<M> {
    const session = findSession(state, to);
    if (session === undefined || !session.established) return { sessions: state, effects: [] };
    if (session.pending.length >= (isSuspected ? maxPending : maxWindow)) return end(state, to, now);
    const seq = session.sent + 1;
    const pending = session.pending.toSpliced(session.pending.length, 0, { seq, message, sent: now, attempts: 1 });
    const next = updateSession(session, { sent: seq, pending, ackDue: false });
    const frame = { ...message, link: buildHeader(state, next, seq) } as Frame<M>;
    return { sessions: putSession(state, next), effects: [{ kind: 'send', to, message: frame }] };
  }

  function onTrusted(state: Sessions<M>, peer: NodeId, peerIncarnation: Incarnation, now: MonoTime): LinkReceipt<M> {
    const known = findSession(state, peer);
    if (known === undefined || known.start < peerIncarnation) {
      const previous = known?.established ? { start: known.start, number: known.number } : known?.previous;
      return {
        ...sendHello(state, newSession(peer, peerIncarnation, 0, hasKnown(known), previous), now),
        notifications: [],
      };
    }
    // A later incarnation of the peer was announced but never answered, and this earlier one is alive. Messages sent
    // meanwhile are lost, so start a new session.
    if (known.start > peerIncarnation && !known.established) {
      const number = known.previous?.start === peerIncarnation ? known.previous.number + 1 : 0;
      return {
        ...sendHello(state, newSession(peer, peerIncarnation, number, hasKnown(known)), now),
        notifications: [],
      };
    }
    return {
      ...(known.start === peerIncarnation ? resend(state, now, peer) : { sessions: state, effects: [] }),
      notifications: [],
    };
  }

  function end(state: Sessions<M>, peer: NodeId, now: MonoTime): LinkStep<M> {
    const session = findSession(state, peer);
    // The peer has never been heard. If it is alive, the first handshake tells it that it was treated as crashed.
    if (session === undefined)
      return { sessions: putSession(state, newSession(peer, unknownIncarnation, 0, true)), effects: [] };
    if (!session.established && session.knew) return { sessions: state, effects: [] };
    return sendHello(state, newSession(peer, session.start, session.number + 1, true), now);
  }

  function sendHello(state: Sessions<M>, session: Session<M>, now: MonoTime): LinkStep<M> {
    const withHello: Session<M> = { ...session, pending: [{ seq: 0, message: undefined, sent: now, attempts: 1 }] };
    return {
      sessions: putSession(state, withHello),
      effects: [{ kind: 'send', to: session.peer, message: controlFrame(state, withHello, 'session.hello') }],
    };
  }

  function receive(state: Sessions<M>, from: NodeId, frame: Frame<M>, now: MonoTime): LinkReceipt<M> {
    const { link } = frame;
    // A message without a header comes from a node that is configured for fair-loss links.
    if (link === undefined) return { sessions: state, effects: [], notifications: [], refused: 'outdated' };
    const known = findSession(state, from);
    const order = known === undefined ? 1 : link.start - known.start || link.session - known.number;
    if (link.to !== state.incarnation || order < 0)
      return { sessions: state, effects: [], notifications: [], refused: 'outdated' };
    // A later session means that the peer has restarted, or has treated this node as crashed.
    const session =
      known !== undefined && order === 0
        ? known
        : newSession<M>(from, link.start, link.session, known?.start !== link.start && hasKnown(known));
    const established: Session<M> = session.established ? session : { ...session, established: true, pending: [] };
    const sessionStart: readonly LinkNotification<M>[] = session.established
      ? []
      : [{ sessionStart: classifyStart(session.knew, link.knew) }];
    const afterAck = applyAck(established, link.heard, now);
    const { session: next, deliveries } =
      link.seq === 0 ? { session: afterAck, deliveries: [] } : deliverInOrder(afterAck, link.seq, frame);
    const replies =
      frame.kind === 'session.hello'
        ? ([{ kind: 'send', to: from, message: controlFrame(state, next, 'session.ack') }] as const)
        : [];
    const isNew = link.seq === 0 || (link.seq > afterAck.receivedUpTo && !afterAck.outOfOrder.has(link.seq));
    const received: LinkReceipt<M> = {
      sessions: putSession(state, next),
      effects: replies,
      notifications: sessionStart.length === 0 ? deliveries : [...sessionStart, ...deliveries],
    };
    return isNew ? received : { ...received, refused: 'duplicate' };
  }

  /**
   * Retransmits every frame whose timeout has expired or, if `onlyPeer` is given, all unacknowledged frames for that
   * peer.
   */
  function resend(state: Sessions<M>, now: MonoTime, onlyPeer?: NodeId): LinkStep<M> {
    if (state.peers.every((session) => session.pending.length === 0)) return { sessions: state, effects: [] };
    const effects: Effect<LinkTypes<M>>[] = [];
    const peers = state.peers.map((session) => {
      if (session.pending.length === 0) return session;
      const isDue = (frame: PendingFrame<M>): boolean =>
        onlyPeer === undefined ? resendTimeOf(session, frame) <= now : onlyPeer === session.peer;
      if (!session.pending.some(isDue)) return session;
      const pending = session.pending.map(
        (frame): PendingFrame<M> => (isDue(frame) ? { ...frame, sent: now, attempts: frame.attempts + 1 } : frame),
      );
      const next: Session<M> = { ...session, pending, ackDue: false };
      for (const { seq, message } of session.pending.filter(isDue)) {
        const retransmission =
          message === undefined
            ? controlFrame(state, next, 'session.hello')
            : resentFrame(message, buildHeader(state, next, seq));
        effects.push({ kind: 'send', to: session.peer, message: retransmission });
      }
      return next;
    });
    return { sessions: { ...state, peers }, effects };
  }

  function expire(state: Sessions<M>, timer: SessionTimer, now: MonoTime): LinkStep<M> {
    const { incarnation, peers, resendAt, ackTimerSet } = state;
    if (timer === 'session.resend') return resend({ incarnation, peers, resendAt: undefined, ackTimerSet }, now);
    const effects: Effect<LinkTypes<M>>[] = [];
    for (const session of peers)
      if (session.ackDue)
        effects.push({ kind: 'send', to: session.peer, message: controlFrame(state, session, 'session.ack') });
    const acknowledged =
      effects.length === 0
        ? peers
        : peers.map((session) => (session.ackDue ? updateSession(session, { ackDue: false }) : session));
    return { sessions: { incarnation, peers: acknowledged, resendAt, ackTimerSet: false }, effects };
  }

  function armTimers(state: Sessions<M>, now: MonoTime): LinkStep<M> {
    const oldest = earliestResendTime(state);
    // Set the timer again if a frame is due before the timer fires. Otherwise the frame would wait for the long backoff
    // of another, silent peer.
    const first = oldest !== undefined && oldest < (state.resendAt ?? Number.POSITIVE_INFINITY) ? oldest : undefined;
    const needsAckTimer = !state.ackTimerSet && state.peers.some((session) => session.ackDue);
    if (first === undefined && !needsAckTimer) return { sessions: state, effects: [] };
    const { incarnation, peers } = state;
    const sessions = {
      incarnation,
      peers,
      resendAt: first ?? state.resendAt,
      ackTimerSet: state.ackTimerSet || needsAckTimer,
    };
    if (first === undefined) return { sessions, effects: [ackTimer] };
    const resendTimer = {
      kind: 'set-timer',
      timer: 'session.resend',
      after: longest(milliseconds(1), elapsed(now, first)),
    } as const;
    return { sessions, effects: needsAckTimer ? [resendTimer, ackTimer] : [resendTimer] };
  }

  function controlFrame(state: Sessions<M>, session: Session<M>, kind: 'session.hello' | 'session.ack'): Frame<M> {
    return { kind, of: protocol, link: buildHeader(state, session, 0) };
  }
}

interface InOrder<M> {
  readonly session: Session<M>;
  readonly deliveries: readonly LinkDelivery<M>[];
}

/**
 * Delivers a message if it is next in order, together with the buffered messages that follow it. Otherwise buffers it.
 */
function deliverInOrder<M extends { readonly kind: string }>(
  session: Session<M>,
  seq: number,
  frame: Frame<M>,
): InOrder<M> {
  if (seq <= session.receivedUpTo || seq > session.receivedUpTo + maxWindow || session.outOfOrder.has(seq))
    return { session: { ...session, ackDue: true }, deliveries: [] };
  const resent = frame.kind === 'session.resent';
  const message = resent ? (frame as { readonly message: M }).message : stripHeader<M>(frame);
  const isInOrder = seq === session.receivedUpTo + 1;
  const next: LinkDelivery<M> = { message, late: resent || !isInOrder, resent };
  if (isInOrder && session.outOfOrder.size === 0)
    return { session: updateSession(session, { ackDue: true, receivedUpTo: seq }), deliveries: [next] };
  const outOfOrder = new Map(session.outOfOrder).set(seq, next);
  const deliveries: LinkDelivery<M>[] = [];
  let { receivedUpTo } = session;
  for (
    let buffered = outOfOrder.get(receivedUpTo + 1);
    buffered !== undefined;
    buffered = outOfOrder.get(receivedUpTo + 1)
  ) {
    receivedUpTo += 1;
    outOfOrder.delete(receivedUpTo);
    deliveries.push(buffered);
  }
  return { session: { ...session, ackDue: true, receivedUpTo, outOfOrder }, deliveries };
}

function stripHeader<M>(frame: object): M {
  const { link: _, ...message } = frame as { readonly link: Header };
  return message as M;
}

/**
 * Only frames that were sent once give a round-trip sample. For the others it is unknown which copy was acknowledged
 * (Karn and Partridge 1987).
 */
function applyAck<M>(session: Session<M>, receivedUpTo: number, now: MonoTime): Session<M> {
  const { pending } = session;
  let acked = 0;
  while (acked < pending.length && (pending[acked] as PendingFrame<M>).seq <= receivedUpTo) acked += 1;
  if (acked === 0) return session;
  const last = pending[acked - 1] as PendingFrame<M>;
  const roundTrip =
    last.attempts === 1 ? updateRoundTrip(session.roundTrip, elapsed(last.sent, now)) : session.roundTrip;
  return updateSession(session, { pending: pending.slice(acked), roundTrip });
}

/** Exponential backoff: the timeout doubles with each retransmission. */
function resendTimeOf<M>({ roundTrip }: Session<M>, { sent, attempts }: PendingFrame<M>): MonoTime {
  const timeout = roundTrip === undefined ? initialTimeout : timeoutOf(roundTrip);
  return later(sent, Math.min(timeout * (1 << Math.min(attempts - 1, 10)), maxResendTimeout) as Duration);
}
export const maxResendTimeout: Duration = milliseconds(2_000);

/** The earliest retransmission time of all sessions. Within a session, the oldest unacknowledged frame is due first. */
function earliestResendTime<M>({ peers }: Sessions<M>): MonoTime | undefined {
  let first: MonoTime | undefined;
  for (const session of peers) {
    if (session.pending.length === 0) continue;
    const due = resendTimeOf(session, session.pending[0] as PendingFrame<M>);
    if (first === undefined || due < first) first = due;
  }
  return first;
}

const hasKnown = (session: Pick<Session<never>, 'established' | 'knew'> | undefined): boolean =>
  session !== undefined && (session.established || session.knew);

function classifyStart(knew: boolean, wasKnown: boolean): SessionStart {
  if (wasKnown) return 'newcomer';
  return knew ? 'survivor' : 'first';
}

const buildHeader = <M>(state: Sessions<M>, session: Session<M>, seq: number): Header => ({
  start: state.incarnation,
  to: session.start,
  session: session.number,
  knew: session.knew,
  seq,
  heard: session.receivedUpTo,
});
const resentFrame = <M extends { readonly kind: string }>(message: M, link: Header): Frame<M> => ({
  kind: 'session.resent',
  link,
  message,
});
