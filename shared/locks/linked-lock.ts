/**
 * A lock and the links that it speaks over: what it says is sent, what comes is given to it in its turn, and it hears how each session
 * with a peer begins. What a process says to itself is no message, and is received at once.
 */
import { fairLoss } from '../links/fair-loss.ts';
import { type Frame, type Linked, type Links, type News, noSessions, type Sessions, type SessionTimer, sessionWith } from '../links/links.ts';
import { sessions } from '../links/sessions.ts';
import {
  type Effect,
  type FencingToken,
  inTurn,
  type Member,
  type NodeId,
  peers,
  type Reading,
  type Signal,
  type Term,
  type Turn,
  unchanged,
} from '../protocol.ts';
import type { MonoTime } from '../time.ts';
import type { MutexConfig } from './config.ts';
import type { Contender } from './contender.ts';
import type { MutexEvent } from './events.ts';
import { type LockMessage, type LockTimer, locks } from './index.ts';
import type { Context, Lock, Move } from './lock.ts';

/** The frame of a message was lost, and it has come in another. */
export interface Recovered {
  readonly kind: 'mutex.recovered';
  readonly from: NodeId;
  readonly message: LockMessage;
}
export interface LockState {
  readonly contender: Contender;
  /** What the algorithm itself remembers. */
  readonly lock: unknown;
  readonly sessions: Sessions<LockMessage>;
}
interface Words {
  readonly state: unknown;
  readonly message: LockMessage | Frame<LockMessage>;
  readonly timer: LockTimer | SessionTimer;
  readonly command: never;
  readonly event: MutexEvent | Recovered;
}
export type LockTurn<S> = Turn<S, Effect<Words>>;
interface Entry<S> {
  readonly state: S;
  readonly token: FencingToken | null;
  readonly without: readonly NodeId[];
}
type Ask = (lock: Lock<unknown, LockMessage, LockTimer>, own: unknown, here: Context) => Move<unknown, LockMessage, LockTimer> | undefined;

export interface LinkedLock {
  init(member: Member): Pick<LockState, 'lock' | 'sessions'>;
  /** Has the lock do something, and what it asks for is done. */
  ask<S extends LockState>(state: S, now: Reading, what: Ask): LockTurn<S>;
  receive<S extends LockState>(state: S, from: NodeId, frame: Frame<LockMessage>, now: Reading): LockTurn<S>;
  expire<S extends LockState>(state: S, timer: LockTimer | SessionTimer, now: Reading): LockTurn<S>;
  /** The contender has been told already. */
  signal<S extends LockState>(state: S, signal: Signal, now: Reading): LockTurn<S>;
  /** For whose word a process that wants to enter is waiting. */
  awaits(state: LockState): readonly NodeId[];
  /** The process goes in, if it may: with which fencing token, and without whose word, which `mayPass` allows to miss. */
  enter<S extends LockState>(state: S, now: Reading, mayPass: (id: NodeId) => boolean): Entry<S> | undefined;
  /** Of which term the fencing tokens are that are given now, as far as this process knows. */
  term(state: LockState): Term | undefined;
  /** At the end of a step. */
  settle<S extends LockState>(state: S, now: Reading): LockTurn<S>;
}

export function linkedLock(config: MutexConfig): LinkedLock {
  const { algorithm, onCrash } = config;
  const lock = locks[algorithm].lock(config) as Lock<unknown, LockMessage, LockTimer>;
  const links: Links<LockMessage> = config.links === 'fair-loss' ? fairLoss() : sessions(algorithm);

  return {
    init: (member) => ({
      lock: lock.init(member.self, peers(member), member.members.at(-1) ?? member.self),
      sessions: noSessions(member.incarnation),
    }),
    ask: (state, now, what) => moved(state, what(lock, state.lock, contextOf(state, now)), now),
    receive,
    expire: (state, timer, now) =>
      timer === 'session.resend' || timer === 'session.acknowledge'
        ? linked(state, links.expire(state.sessions, timer, now.mono))
        : moved(state, lock.expire?.(state.lock, timer, contextOf(state, now)), now),
    signal,
    term: ({ contender, lock: own }) => (lock.term === undefined ? contender.leader?.term : lock.term(own)),
    awaits: (state) => lock.awaits(state.lock, contextOf(state, { mono: 0 as MonoTime, lamport: 0 })),
    enter(state, now, mayPass) {
      const here = contextOf(state, now);
      if (lock.enter !== undefined) {
        const [own, token] = lock.enter(state.lock, here) ?? [];
        return token === undefined ? undefined : { state: { ...state, lock: own }, token, without: [] };
      }
      const missing = lock.awaits(state.lock, here);
      return missing.every(mayPass) ? { state, token: null, without: missing } : undefined;
    },
    settle: (state, now) => linked(state, links.settle(state.sessions, now.mono)),
  };

  /** A frame may bring several messages at once, or none. */
  function receive<S extends LockState>(state: S, from: NodeId, frame: Frame<LockMessage>, now: Reading): LockTurn<S> {
    const isOther = (frame.kind === 'session.hello' || frame.kind === 'session.ack') && frame.of !== algorithm;
    if (isOther) return unchanged(state);
    const received = links.receive(state.sessions, from, frame, now.mono);
    const { news, refused } = received;
    const isMessage = 'link' in frame && frame.link !== undefined && frame.link.seq > 0 && frame.kind !== 'session.resent';
    const refusal: LockTurn<S>['effects'] =
      refused === undefined || !isMessage ? [] : [{ kind: 'emit', event: { kind: 'mutex.refused', message: frame.kind, from, why: refused } }];
    return then(
      then({ state, effects: refusal }, (next) => linked(next, received)),
      (next) => hear(next, from, news, now),
    );
  }

  function hear<S extends LockState>(state: S, from: NodeId, news: readonly News<LockMessage>[], now: Reading): LockTurn<S> {
    let turn: LockTurn<S> = unchanged(state);
    for (const item of news) {
      turn = then(turn, (next) => {
        if ('met' in item) return moved(next, lock.met(next.lock, from, item.met, contextOf(next, now)), now);
        const { message, late, resent } = item;
        const recovered: LockTurn<S>['effects'] = resent ? [{ kind: 'emit', event: { kind: 'mutex.recovered', from, message } }] : [];
        const received = moved(next, lock.receive(next.lock, from, message, contextOf(next, now, late)), now);
        return { state: received.state, effects: [...recovered, ...received.effects] };
      });
    }
    return turn;
  }

  function signal<S extends LockState>(state: S, heard: Signal, now: Reading): LockTurn<S> {
    const here = contextOf(state, now);
    switch (heard.kind) {
      case 'leader':
      case 'deposed':
        return moved(state, lock.led?.(state.lock, here), now);
      case 'suspected': {
        const turn = moved(state, lock.judged?.(state.lock, heard.peer, here), now);
        return onCrash === 'suspect' ? then(turn, (next) => giveUp(next, heard.peer, now)) : turn;
      }
      case 'trusted': {
        const greeted = links.trusted(state.sessions, heard.peer, heard.incarnation, now.mono);
        const met = then(linked(state, greeted), (next) => hear(next, heard.peer, greeted.news, now));
        return then(met, (next) => moved(next, lock.judged?.(next.lock, heard.peer, contextOf(next, now)), now));
      }
      default:
        return unchanged(state);
    }
  }

  /** A process that is suspected is taken for crashed; if it lives, the two meet again. */
  function giveUp<S extends LockState>(state: S, peer: NodeId, now: Reading): LockTurn<S> {
    const turn = moved(state, lock.crashed?.(state.lock, peer, contextOf(state, now)), now);
    return then(turn, (next) => linked(next, links.end(next.sessions, peer, now.mono)));
  }

  function moved<S extends LockState>(state: S, move: ReturnType<Ask>, now: Reading): LockTurn<S> {
    if (move === undefined) return unchanged(state);
    const [own, ...asked] = move;
    const { member, suspects } = state.contender;
    let turn: LockTurn<S> = unchanged(own === state.lock ? state : { ...state, lock: own });
    for (const effect of asked) {
      turn = then(turn, (next) => {
        if ('set' in effect) return { state: next, effects: [{ kind: 'set-timer', timer: effect.set, after: effect.after }] };
        if ('clear' in effect) return { state: next, effects: [{ kind: 'clear-timer', timer: effect.clear }] };
        if ('tell' in effect) return { state: next, effects: [{ kind: 'emit', event: effect.tell }] };
        const { to, message } = effect;
        if (to === member.self) return moved(next, lock.receive(next.lock, to, message, contextOf(next, now)), now);
        return linked(next, links.send(next.sessions, to, message, now.mono, suspects.has(to)));
      });
    }
    return turn;
  }
}

/** What the lock may look at. */
function contextOf({ contender, sessions: met }: LockState, { mono: now, lamport: time }: Pick<Reading, 'mono' | 'lamport'>, late = false): Context {
  const { phase, request, leader, suspects } = contender;
  const reaches = (peer: NodeId): boolean => sessionWith(met, peer)?.begun === true && !suspects.has(peer);
  return { phase, request, leader, suspects, now, time, late, reaches };
}

const linked = <S extends LockState>(state: S, { sessions: next, effects }: Linked<LockMessage>): LockTurn<S> => ({
  state: next === state.sessions ? state : { ...state, sessions: next },
  effects,
});
const then: <S>(turn: LockTurn<S>, next: (state: S) => LockTurn<S>) => LockTurn<S> = inTurn;
