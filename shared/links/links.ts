/**
 * What links carry, and what is remembered of them: the words of `sessions.ts`, which makes perfect links of them, and of `fair-loss.ts`,
 * which leaves them as they are.
 */
import type { Effect, Incarnation, NodeId } from '../protocol.ts';
import type { MonoTime } from '../time.ts';
import type { RoundTrip } from './round-trip.ts';

interface Message {
  readonly kind: string;
}

/** What a session adds to a message. */
export interface Header {
  /** Which start of the sender speaks to which start of the receiver, and in which of the sessions between these two. */
  readonly start: Incarnation;
  readonly to: Incarnation;
  readonly session: number;
  /** The sender has known an earlier start of the receiver, or has taken this one for crashed. */
  readonly knew: boolean;
  /** From 1; nought for what is no message. */
  readonly seq: number;
  /** All up to this one have arrived. */
  readonly heard: number;
}
export type Frame<M extends Message> =
  /** Fair-loss links add no header. */
  | (M & { readonly link?: Header })
  /** A message that was not acknowledged in time. */
  | { readonly kind: 'session.resent'; readonly link: Header; readonly message: M }
  /** A greeting wants to be answered at once. `of` says whose session it is: another protocol may have run here before. */
  | { readonly kind: 'session.hello' | 'session.ack'; readonly link: Header; readonly of: string };

export interface Pending<M> {
  readonly seq: number;
  /** None where it is the greeting that waits for an answer. */
  readonly message: M | undefined;
  readonly sent: MonoTime;
  readonly times: number;
}
export interface Session<M> {
  readonly peer: NodeId;
  readonly start: Incarnation;
  readonly number: number;
  readonly knew: boolean;
  /** The other end has spoken in this session. */
  readonly begun: boolean;
  /** The session with an earlier start, which goes on if the later one never speaks: it was only named by others. */
  readonly before: Pick<Session<M>, 'start' | 'number'> | undefined;
  readonly sent: number;
  readonly pending: readonly Pending<M>[];
  readonly heard: number;
  /** What came before its turn. */
  readonly ahead: ReadonlyMap<number, Taken<M>>;
  /** Something came that is not acknowledged yet. */
  readonly owes: boolean;
  readonly roundTrip: RoundTrip | undefined;
}
export interface Sessions<M> {
  readonly own: Incarnation;
  /** One for each peer that was met, in that order. There are few, so that a list is searched and copied faster than a map. */
  readonly peers: readonly Session<M>[];
  /** For when the timer is set by which messages are sent again; and whether the one is that acknowledges them. */
  readonly resending: MonoTime | undefined;
  readonly acknowledging: boolean;
}

/** How a session begins: the two are new to each other, or this process has outlived an earlier start of the peer, or the peer one of this. */
export type Meeting = 'first' | 'survivor' | 'newcomer';
/** A message that is taken. `late`: it was held up by the loss of a frame; `resent`: that was its own. */
export interface Taken<M> {
  readonly message: M;
  readonly late: boolean;
  readonly resent: boolean;
}
/** What comes of a frame, in this order. */
export type News<M> = { readonly met: Meeting } | Taken<M>;

export type SessionTimer = 'session.resend' | 'session.acknowledge';
export interface Words<M extends Message> {
  readonly state: unknown;
  readonly message: Frame<M> & { readonly kind: string };
  readonly timer: SessionTimer;
  readonly command: never;
  readonly event: never;
}
export interface Linked<M extends Message> {
  readonly sessions: Sessions<M>;
  readonly effects: readonly Effect<Words<M>>[];
}
export interface Received<M extends Message> extends Linked<M> {
  readonly news: readonly News<M>[];
  /** Why a message was not taken. */
  readonly refused?: 'duplicate' | 'outdated';
}

/** How one protocol speaks to its peers. */
export interface Links<M extends Message> {
  /** What is said to a peer before the session with it has begun is lost: the peer is told what it should know once it is met. */
  send(s: Sessions<M>, to: NodeId, message: M, now: MonoTime, isSuspected: boolean): Linked<M>;
  receive(s: Sessions<M>, from: NodeId, frame: Frame<M>, now: MonoTime): Received<M>;
  /** The failure detector hears this start of the peer, for the first time or again. */
  trusted(s: Sessions<M>, peer: NodeId, start: Incarnation, now: MonoTime): Received<M>;
  /** The peer is taken for crashed; if it lives, the two meet again. */
  end(s: Sessions<M>, peer: NodeId, now: MonoTime): Linked<M>;
  expire(s: Sessions<M>, timer: SessionTimer, now: MonoTime): Linked<M>;
  /** At the end of a step: sets what timers are needed and not set. */
  settle(s: Sessions<M>, now: MonoTime): Linked<M>;
}

export const noSessions = <M>(own: Incarnation): Sessions<M> => ({ own, peers: [], resending: undefined, acknowledging: false });

export const sessionWith = <M>(s: Sessions<M>, peer: NodeId): Session<M> | undefined => s.peers.find((session) => session.peer === peer);

/** This one instead of the one before with the same peer. */
export function replaced<M>(s: Sessions<M>, session: Session<M>): Sessions<M> {
  const at = s.peers.findIndex(({ peer }) => peer === session.peer);
  return { ...s, peers: at < 0 ? [...s.peers, session] : s.peers.with(at, session) };
}

/** Nothing was said yet. */
export const opened = <M>(peer: NodeId, start: Incarnation, number: number, knew: boolean, before?: Session<M>['before']): Session<M> => ({
  peer,
  start,
  number,
  knew,
  begun: false,
  before,
  sent: 0,
  pending: [],
  heard: 0,
  ahead: new Map(),
  owes: false,
  roundTrip: undefined,
});
