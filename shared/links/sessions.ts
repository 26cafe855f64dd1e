/**
 * Perfect links over links that lose, double and reorder frames: each message is numbered, sent again until it is acknowledged, and
 * taken once, in the order of sending (stubborn and perfect links: Cachin, Guerraoui and Rodrigues 2011, sections 2.4.3 to 2.4.5).
 *
 * A session is between one start of one process and one start of another. Where either starts anew another session begins, what was
 * said in the one before is void, and both are told how the new one began. So a session opens with a greeting, and nothing is said in
 * it before the other end has answered: only then is it known who has known whom.
 *
 * Acknowledgements ride on messages that go the other way; one that finds none is sent by itself after a while.
 */
import type { Effect, Incarnation, NodeId } from '../protocol.ts';
import { type Duration, elapsed, later, longest, type MonoTime, microseconds, milliseconds, shortest } from '../time.ts';
import {
  type Frame,
  type Header,
  type Linked,
  type Links,
  type Meeting,
  type News,
  opened,
  type Pending,
  type Received,
  replaced,
  type Session,
  type Sessions,
  type SessionTimer,
  sessionWith,
  type Taken,
  type Words,
} from './links.ts';
import { initialTimeout, measured, timeoutOf } from './round-trip.ts';

/** So long does an acknowledgement wait for a message to ride on: less than `timeoutOf` is at least. */
const acknowledgeAfter = milliseconds(40);
/** So many messages are kept for a peer that is suspected. One more, and it is taken for crashed: its session ends. */
export const mostPending = 64;
/** So far ahead of its turn may a message come, and so many are kept for a peer that lives and acknowledges nothing: no process that keeps to this protocol. */
export const mostAhead = 1_024;

/** Sessions of the protocol `of`. */
export function sessions<M extends { readonly kind: string }>(of: string): Links<M> {
  return { send, receive, trusted, end, expire, settle };

  function send(s: Sessions<M>, to: NodeId, message: M, now: MonoTime, isSuspected: boolean): Linked<M> {
    const session = sessionWith(s, to);
    if (session === undefined || !session.begun) return { sessions: s, effects: [] };
    if (session.pending.length >= (isSuspected ? mostPending : mostAhead)) return end(s, to, now);
    const seq = session.sent + 1;
    const next = { ...session, sent: seq, pending: [...session.pending, { seq, message, sent: now, times: 1 }], owes: false };
    const frame = { ...message, link: header(s, next, seq) } as Frame<M>;
    return { sessions: replaced(s, next), effects: [{ kind: 'send', to, message: frame }] };
  }

  function trusted(s: Sessions<M>, peer: NodeId, start: Incarnation, now: MonoTime): Received<M> {
    const known = sessionWith(s, peer);
    if (known === undefined || known.start < start) {
      const before = known?.begun ? { start: known.start, number: known.number } : known?.before;
      return { ...greet(s, opened(peer, start, 0, hasKnown(known), before), now), news: [] };
    }
    // The later start was only named, and this one lives. What was said meanwhile is lost, so that the two meet again.
    if (known.start > start && !known.begun) {
      const number = known.before?.start === start ? known.before.number + 1 : 0;
      return { ...greet(s, opened(peer, start, number, hasKnown(known)), now), news: [] };
    }
    return { ...(known.start === start ? resend(s, now, peer) : { sessions: s, effects: [] }), news: [] };
  }

  function end(s: Sessions<M>, peer: NodeId, now: MonoTime): Linked<M> {
    const session = sessionWith(s, peer);
    return session?.begun ? greet(s, opened(peer, session.start, session.number + 1, true), now) : { sessions: s, effects: [] };
  }

  function greet(s: Sessions<M>, session: Session<M>, now: MonoTime): Linked<M> {
    const greeted: Session<M> = { ...session, pending: [{ seq: 0, message: undefined, sent: now, times: 1 }] };
    return { sessions: replaced(s, greeted), effects: [{ kind: 'send', to: session.peer, message: bare(s, greeted, 'session.hello') }] };
  }

  function receive(s: Sessions<M>, from: NodeId, frame: Frame<M>, now: MonoTime): Received<M> {
    const { link } = frame;
    // A message that is in no session comes from a process that was configured to do without.
    if (link === undefined) return { sessions: s, effects: [], news: [], refused: 'outdated' };
    const known = sessionWith(s, from);
    const order = known === undefined ? 1 : link.start - known.start || link.session - known.number;
    if (link.to !== s.own || order < 0) return { sessions: s, effects: [], news: [], refused: 'outdated' };
    // The peer has started anew, or has taken this process for crashed.
    const session =
      known !== undefined && order === 0 ? known : opened<M>(from, link.start, link.session, known?.start !== link.start && hasKnown(known));
    const begun: Session<M> = session.begun ? session : { ...session, begun: true, pending: [] };
    const met: readonly News<M>[] = session.begun ? [] : [{ met: meeting(session.knew, link.knew) }];
    const heard = acknowledged(begun, link.heard, now);
    const { session: next, news } = link.seq === 0 ? { session: heard, news: [] } : taken(heard, link.seq, frame);
    const answers = frame.kind === 'session.hello' ? ([{ kind: 'send', to: from, message: bare(s, next, 'session.ack') }] as const) : [];
    const isNews = link.seq === 0 || (link.seq > heard.heard && !heard.ahead.has(link.seq));
    const received = { sessions: replaced(s, next), effects: answers, news: met.length === 0 ? news : [...met, ...news] };
    return isNews ? received : { ...received, refused: 'duplicate' };
  }

  /** Sends again what is due; or all that one peer may have missed. */
  function resend(s: Sessions<M>, now: MonoTime, only?: NodeId): Linked<M> {
    const effects: Effect<Words<M>>[] = [];
    const peers = s.peers.map((session) => {
      const isDue = (p: Pending<M>): boolean => (only === undefined ? due(session, p) <= now : only === session.peer);
      if (!session.pending.some(isDue)) return session;
      const pending = session.pending.map((p) => (isDue(p) ? { ...p, sent: now, times: p.times + 1 } : p));
      const next = { ...session, pending, owes: false };
      for (const { seq, message } of session.pending.filter(isDue)) {
        const again = message === undefined ? bare(s, next, 'session.hello') : resent(message, header(s, next, seq));
        effects.push({ kind: 'send', to: session.peer, message: again });
      }
      return next;
    });
    return { sessions: { ...s, peers }, effects };
  }

  function expire(s: Sessions<M>, timer: SessionTimer, now: MonoTime): Linked<M> {
    if (timer === 'session.resend') return resend({ ...s, resending: undefined }, now);
    const peers = s.peers.map((session) => (session.owes ? { ...session, owes: false } : session));
    const owing = s.peers.filter(({ owes }) => owes);
    const effects = owing.map((session) => ({ kind: 'send', to: session.peer, message: bare(s, session, 'session.ack') }) as const);
    return { sessions: { ...s, peers, acknowledging: false }, effects };
  }

  function settle(s: Sessions<M>, now: MonoTime): Linked<M> {
    const oldest = firstDue(s);
    // One that is due earlier than the timer rings does not wait for a peer that has been silent for long.
    const first = oldest !== undefined && oldest < (s.resending ?? Number.POSITIVE_INFINITY) ? oldest : undefined;
    const owes = !s.acknowledging && s.peers.some((session) => session.owes);
    if (first === undefined && !owes) return { sessions: s, effects: [] };
    return {
      sessions: { ...s, resending: first ?? s.resending, acknowledging: s.acknowledging || owes },
      effects: [
        ...(first === undefined
          ? []
          : [{ kind: 'set-timer', timer: 'session.resend', after: longest(milliseconds(1), elapsed(now, first)) } as const]),
        ...(owes ? [{ kind: 'set-timer', timer: 'session.acknowledge', after: acknowledgeAfter } as const] : []),
      ],
    };
  }

  function bare(s: Sessions<M>, session: Session<M>, kind: 'session.hello' | 'session.ack'): Frame<M> {
    return { kind, of, link: header(s, session, 0) };
  }
}

/** A message is taken in its turn, with those that waited for it. */
function taken<M extends { readonly kind: string }>(session: Session<M>, seq: number, frame: Frame<M>) {
  const owing = { ...session, owes: true };
  if (seq <= session.heard || seq > session.heard + mostAhead || session.ahead.has(seq)) return { session: owing, news: [] };
  const resent = frame.kind === 'session.resent';
  const message = resent ? (frame as { readonly message: M }).message : unlinked<M>(frame);
  const isInTurn = seq === session.heard + 1;
  const next: Taken<M> = { message, late: resent || !isInTurn, resent };
  if (isInTurn && session.ahead.size === 0) return { session: { ...owing, heard: seq }, news: [next] };
  const ahead = new Map(session.ahead).set(seq, next);
  const news: Taken<M>[] = [];
  let { heard } = session;
  for (let after = ahead.get(heard + 1); after !== undefined; after = ahead.get(heard + 1)) {
    heard += 1;
    ahead.delete(heard);
    news.push(after);
  }
  return { session: { ...owing, heard, ahead }, news };
}

function unlinked<M>(frame: object): M {
  const { link: _, ...message } = frame as { readonly link: Header };
  return message as M;
}

/** The round trip is measured on what was sent once: of anything else it is not known which copy is answered (Karn and Partridge 1987). */
function acknowledged<M>(session: Session<M>, heard: number, now: MonoTime): Session<M> {
  const answered = session.pending.filter(({ seq }) => seq <= heard);
  const last = answered.at(-1);
  if (last === undefined) return session;
  const roundTrip = last.times === 1 ? measured(session.roundTrip, elapsed(last.sent, now)) : session.roundTrip;
  return { ...session, pending: session.pending.slice(answered.length), roundTrip };
}

/** Each time it is sent in vain, twice as long is waited for the answer. */
function due<M>({ roundTrip }: Session<M>, { sent, times }: Pending<M>): MonoTime {
  const timeout = roundTrip === undefined ? initialTimeout : timeoutOf(roundTrip);
  return later(sent, shortest(microseconds(timeout * 2 ** Math.min(times - 1, 10)), longestWait));
}
export const longestWait: Duration = milliseconds(2_000);

/** Of each session, what waits longest for an acknowledgement is due first. */
function firstDue<M>({ peers }: Sessions<M>): MonoTime | undefined {
  let first: MonoTime | undefined;
  for (const session of peers) {
    const [oldest] = session.pending;
    if (oldest !== undefined) first = Math.min(due(session, oldest), first ?? Number.POSITIVE_INFINITY) as MonoTime;
  }
  return first;
}

const hasKnown = (session: Pick<Session<never>, 'begun' | 'knew'> | undefined): boolean => session !== undefined && (session.begun || session.knew);
const meeting = (knew: boolean, wasKnown: boolean): Meeting => (knew === wasKnown ? 'first' : knew ? 'survivor' : 'newcomer');

const header = <M>(s: Sessions<M>, session: Session<M>, seq: number): Header => ({
  start: s.own,
  to: session.start,
  session: session.number,
  knew: session.knew,
  seq,
  heard: session.heard,
});
const resent = <M extends { readonly kind: string }>(message: M, link: Header): Frame<M> => ({ kind: 'session.resent', link, message });
