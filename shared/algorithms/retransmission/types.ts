/**
 * Types and state shared by the two link implementations: perfect links (`shared/algorithms/retransmission/sessions.ts`) and fair-loss
 * links (`shared/algorithms/retransmission/fair-loss.ts`). A session is a channel between one incarnation of this node and one of a peer. A
 * frame is what a link transmits: a message, a retransmission, a hello (which opens a session) or an acknowledgement.
 */
import { type Effect, type Incarnation, incarnation, type NodeId } from '../../core/protocol.ts';
import type { MonoTime } from '../../core/time.ts';
import type { RoundTrip } from './round-trip.ts';

interface Message {
  readonly kind: string;
}

/** The header that a session adds to each frame. */
export interface Header {
  /**
   * `start` is the sender's incarnation and `to` is the receiver's. `session` numbers the sessions between these two
   * incarnations.
   */
  readonly start: Incarnation;
  readonly to: Incarnation;
  readonly session: number;
  /** True if the sender knew an earlier incarnation of the receiver, or has treated this one as crashed. */
  readonly knew: boolean;
  /** Sequence number, from 1. Zero in a frame that carries no message. */
  readonly seq: number;
  /** Cumulative acknowledgement: the sender has received every message up to this sequence number. */
  readonly heard: number;
}
export type Frame<M extends Message> =
  /** Fair-loss links add no header. */
  | (M & { readonly link?: Header })
  /** A retransmission of a message that was not acknowledged in time. */
  | { readonly kind: 'session.resent'; readonly link: Header; readonly message: M }
  /**
   * A hello is acknowledged immediately. `of` names the session's protocol, because the node may have run another
   * protocol before.
   */
  | { readonly kind: 'session.hello' | 'session.ack'; readonly link: Header; readonly of: string };

export interface PendingFrame<M> {
  readonly seq: number;
  /** Undefined if the unacknowledged frame is the hello. */
  readonly message: M | undefined;
  readonly sent: MonoTime;
  readonly attempts: number;
}
export interface Session<M> {
  readonly peer: NodeId;
  /** The peer's incarnation. */
  readonly start: Incarnation;
  readonly number: number;
  readonly knew: boolean;
  /** True once the peer has sent a frame in this session. */
  readonly established: boolean;
  /**
   * The session with an earlier incarnation of the peer. The later incarnation may be known only from other nodes, and
   * may never answer. The next session with the earlier incarnation then gets the number after this one's.
   */
  readonly previous: Pick<Session<M>, 'start' | 'number'> | undefined;
  readonly sent: number;
  readonly pending: readonly PendingFrame<M>[];
  readonly receivedUpTo: number;
  /** Messages that arrived out of order, by sequence number. */
  readonly outOfOrder: ReadonlyMap<number, LinkDelivery<M>>;
  /** True if a received message has not been acknowledged yet. */
  readonly ackDue: boolean;
  readonly roundTrip: RoundTrip | undefined;
}
export interface Sessions<M> {
  readonly incarnation: Incarnation;
  /**
   * One session per peer, in order of first contact. With so few peers, an array is faster to search and copy than a
   * map.
   */
  readonly peers: readonly Session<M>[];
  /** When the retransmission timer fires, if it is set. */
  readonly resendAt: MonoTime | undefined;
  readonly ackTimerSet: boolean;
}

/**
 * How a session starts. `first`: the nodes are new to each other. `survivor`: this node knew an earlier incarnation of
 * the peer. `newcomer`: the peer knew an earlier incarnation of this node, or has treated it as crashed. Both nodes can
 * be newcomers, but only one can be a survivor.
 */
export type SessionStart = 'first' | 'survivor' | 'newcomer';
/**
 * A message delivered to the protocol. `late`: the loss of a frame delayed this message. `resent`: this message itself
 * had to be retransmitted.
 */
export interface LinkDelivery<M> {
  readonly message: M;
  readonly late: boolean;
  readonly resent: boolean;
}
/** A notification to the protocol: a session has started, or a message is delivered. The session start comes first. */
export type LinkNotification<M> = { readonly sessionStart: SessionStart } | LinkDelivery<M>;

export type SessionTimer = 'session.resend' | 'session.acknowledge';
export const isSessionTimer = (timer: string): timer is SessionTimer =>
  timer === 'session.resend' || timer === 'session.acknowledge';
export interface LinkTypes<M extends Message> {
  readonly state: unknown;
  readonly message: Frame<M> & { readonly kind: string };
  readonly timer: SessionTimer;
  readonly command: never;
  readonly event: never;
}
export interface LinkStep<M extends Message> {
  readonly sessions: Sessions<M>;
  readonly effects: readonly Effect<LinkTypes<M>>[];
}
export interface LinkReceipt<M extends Message> extends LinkStep<M> {
  readonly notifications: readonly LinkNotification<M>[];
  /** Why the message was not delivered. */
  readonly refused?: 'duplicate' | 'outdated';
}

/** The links between one protocol instance and its peers. */
export interface Links<M extends Message> {
  /**
   * Drops the message if the session has not started. So when a session starts, the protocol must send again whatever
   * the peer still needs.
   */
  send(state: Sessions<M>, to: NodeId, message: M, now: MonoTime, isSuspected: boolean): LinkStep<M>;
  receive(state: Sessions<M>, from: NodeId, frame: Frame<M>, now: MonoTime): LinkReceipt<M>;
  /** Called when the failure detector trusts this incarnation of the peer, for the first time or again. */
  onTrusted(state: Sessions<M>, peer: NodeId, start: Incarnation, now: MonoTime): LinkReceipt<M>;
  /** Ends the session because the peer is treated as crashed. If the peer is alive, a new session starts. */
  end(state: Sessions<M>, peer: NodeId, now: MonoTime): LinkStep<M>;
  expire(state: Sessions<M>, timer: SessionTimer, now: MonoTime): LinkStep<M>;
  /** Sets the timers that are needed and not yet set. Called at the end of each step. */
  armTimers(state: Sessions<M>, now: MonoTime): LinkStep<M>;
}

/** This value is below every real incarnation. */
export const unknownIncarnation: Incarnation = incarnation(-1);

export const initialSessions = <M>(own: Incarnation): Sessions<M> => ({
  incarnation: own,
  peers: [],
  resendAt: undefined,
  ackTimerSet: false,
});

export const findSession = <M>(state: Sessions<M>, peer: NodeId): Session<M> | undefined =>
  state.peers.find((session) => session.peer === peer);

/** Replaces the session with the same peer, or adds it. */
export function putSession<M>(state: Sessions<M>, session: Session<M>): Sessions<M> {
  const { incarnation, resendAt, ackTimerSet } = state;
  const peers = state.peers.slice();
  const index = peers.findIndex((other) => other.peer === session.peer);
  if (index < 0) peers.push(session);
  else peers[index] = session;
  return { incarnation, peers, resendAt, ackTimerSet };
}

/**
 * The session with new values of the fields that frames change. Every frame needs one, and an object literal takes half
 * the time of a spread.
 */
export function updateSession<M>(
  session: Session<M>,
  changes: Partial<Pick<Session<M>, 'sent' | 'pending' | 'receivedUpTo' | 'ackDue' | 'roundTrip'>>,
): Session<M> {
  const { peer, start, number, knew, established, previous, outOfOrder } = session;
  const { sent = session.sent, pending = session.pending, receivedUpTo = session.receivedUpTo } = changes;
  const { ackDue = session.ackDue, roundTrip = session.roundTrip } = changes;
  return {
    peer,
    start,
    number,
    knew,
    established,
    previous,
    sent,
    pending,
    receivedUpTo,
    outOfOrder,
    ackDue,
    roundTrip,
  };
}

export const newSession = <M>(
  peer: NodeId,
  start: Incarnation,
  number: number,
  knew: boolean,
  before?: Session<M>['previous'],
): Session<M> => ({
  peer,
  start,
  number,
  knew,
  established: false,
  previous: before,
  sent: 0,
  pending: [],
  receivedUpTo: 0,
  outOfOrder: new Map(),
  ackDue: false,
  roundTrip: undefined,
});
