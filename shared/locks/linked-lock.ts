/**
 * Connects a lock to its links. It sends the lock's messages, delivers received messages to the lock, and notifies the lock when a session (a channel
 * to one incarnation of a peer) starts. A message from a node to itself bypasses the links and is delivered immediately.
 */
import { fairLoss } from '../links/fair-loss.ts';
import { perfectLinks } from '../links/sessions.ts';
import {
  type Frame,
  findSession,
  initialSessions,
  type LinkNotification,
  type LinkStep,
  type Links,
  type Sessions,
  type SessionTimer,
} from '../links/types.ts';
import {
  chainTransition,
  type Effect,
  type FencingToken,
  type Member,
  type NodeId,
  peers,
  type Reading,
  type Signal,
  type Term,
  type Transition,
  unchanged,
} from '../protocol.ts';
import type { MonoTime } from '../time.ts';
import type { MutexConfig } from './config.ts';
import type { Contender } from './contender.ts';
import type { MutexEvent } from './events.ts';
import { type LockMessage, type LockTimer, locks } from './index.ts';
import type { Context, Lock, Move } from './lock.ts';

/** A message arrived in a retransmission. */
export interface Recovered {
  readonly kind: 'mutex.recovered';
  readonly from: NodeId;
  readonly message: LockMessage;
}
export interface LockState {
  readonly contender: Contender;
  /** The algorithm's own state. */
  readonly lock: unknown;
  readonly sessions: Sessions<LockMessage>;
}
interface LinkedLockTypes {
  readonly state: unknown;
  readonly message: LockMessage | Frame<LockMessage>;
  readonly timer: LockTimer | SessionTimer;
  readonly command: never;
  readonly event: MutexEvent | Recovered;
}
export type LockStep<S> = Transition<S, Effect<LinkedLockTypes>>;
interface Entry<S> {
  readonly state: S;
  readonly token: FencingToken | null;
  readonly skipped: readonly NodeId[];
}
type LockCall = (
  lock: Lock<unknown, LockMessage, LockTimer>,
  lockState: unknown,
  context: Context,
) => Move<unknown, LockMessage, LockTimer> | undefined;

export interface LinkedLock {
  init(member: Member): Pick<LockState, 'lock' | 'sessions'>;
  /** Calls a method of the lock and carries out the effects that it returns. */
  run<S extends LockState>(state: S, now: Reading, call: LockCall): LockStep<S>;
  receive<S extends LockState>(state: S, from: NodeId, frame: Frame<LockMessage>, now: Reading): LockStep<S>;
  expire<S extends LockState>(state: S, timer: LockTimer | SessionTimer, now: Reading): LockStep<S>;
  /** Passes a signal of the election or the failure detector to the lock. The caller must already have applied the signal to `state.contender`. */
  signal<S extends LockState>(state: S, signal: Signal, now: Reading): LockStep<S>;
  /** The peers that a requesting node is waiting for. */
  waitingFor(state: LockState): readonly NodeId[];
  /**
   * Enters the critical section if the lock allows it. Returns the fencing token, and the peers whose permission is missing but for which `maySkip`
   * is true.
   */
  enter<S extends LockState>(state: S, now: Reading, maySkip: (id: NodeId) => boolean): Entry<S> | undefined;
  /** The term of the current fencing tokens, as far as this node knows. */
  term(state: LockState): Term | undefined;
  /** Sets the links' timers. Called at the end of each step. */
  armTimers<S extends LockState>(state: S, now: Reading): LockStep<S>;
}

export function linkedLock(config: MutexConfig, implementation = locks[config.algorithm].lock(config)): LinkedLock {
  const { algorithm, onCrash } = config;
  const lock = implementation as Lock<unknown, LockMessage, LockTimer>;
  const links: Links<LockMessage> = config.links === 'fair-loss' ? fairLoss() : perfectLinks(algorithm);

  return {
    init: (member) => ({
      lock: lock.init(member.self, peers(member), member.members.at(-1) ?? member.self),
      sessions: initialSessions(member.incarnation),
    }),
    run: (state, now, call) => applyMove(state, call(lock, state.lock, contextOf(state, now)), now),
    receive,
    expire: (state, timer, now) =>
      timer === 'session.resend' || timer === 'session.acknowledge'
        ? applyLinkStep(state, links.expire(state.sessions, timer, now.mono))
        : applyMove(state, lock.expire?.(state.lock, timer, contextOf(state, now)), now),
    signal,
    term: ({ contender, lock: lockState }) => (lock.term === undefined ? contender.leader?.term : lock.term(lockState)),
    waitingFor: (state) => lock.waitingFor(state.lock, contextOf(state, { mono: 0 as MonoTime, lamport: 0 })),
    enter(state, now, maySkip) {
      const context = contextOf(state, now);
      if (lock.enter !== undefined) {
        const [lockState, token] = lock.enter(state.lock, context) ?? [];
        return token === undefined ? undefined : { state: { ...state, lock: lockState }, token, skipped: [] };
      }
      const missing = lock.waitingFor(state.lock, context);
      return missing.every(maySkip) ? { state, token: null, skipped: missing } : undefined;
    },
    armTimers: (state, now) => applyLinkStep(state, links.armTimers(state.sessions, now.mono)),
  };

  /** One frame (one transmission on a link) may deliver no message or several, because messages that arrive out of order are buffered. */
  function receive<S extends LockState>(state: S, from: NodeId, frame: Frame<LockMessage>, now: Reading): LockStep<S> {
    const isOtherProtocol = (frame.kind === 'session.hello' || frame.kind === 'session.ack') && frame.of !== algorithm;
    if (isOtherProtocol) return unchanged(state);
    const received = links.receive(state.sessions, from, frame, now.mono);
    const { notifications, refused } = received;
    const isMessage = 'link' in frame && frame.link !== undefined && frame.link.seq > 0 && frame.kind !== 'session.resent';
    const refusal: LockStep<S>['effects'] =
      refused === undefined || !isMessage ? [] : [{ kind: 'emit', event: { kind: 'mutex.refused', message: frame.kind, from, why: refused } }];
    return then(
      then({ state, effects: refusal }, (next) => applyLinkStep(next, received)),
      (next) => notifyLock(next, from, notifications, now),
    );
  }

  function notifyLock<S extends LockState>(
    state: S,
    from: NodeId,
    notifications: readonly LinkNotification<LockMessage>[],
    now: Reading,
  ): LockStep<S> {
    let result: LockStep<S> = unchanged(state);
    for (const item of notifications) {
      result = then(result, (next) => {
        if (!('message' in item)) return applyMove(next, lock.onSessionStart(next.lock, from, item.sessionStart, contextOf(next, now)), now);
        const { message, late, resent } = item;
        const recovered: LockStep<S>['effects'] = resent ? [{ kind: 'emit', event: { kind: 'mutex.recovered', from, message } }] : [];
        const received = applyMove(next, lock.receive(next.lock, from, message, contextOf(next, now, late)), now);
        return { state: received.state, effects: [...recovered, ...received.effects] };
      });
    }
    return result;
  }

  function signal<S extends LockState>(state: S, input: Signal, now: Reading): LockStep<S> {
    const context = contextOf(state, now);
    switch (input.kind) {
      case 'leader':
      case 'deposed':
        return applyMove(state, lock.onLeaderChange?.(state.lock, context), now);
      case 'suspected': {
        const result = applyMove(state, lock.onSuspicionChange?.(state.lock, input.peer, context), now);
        return onCrash === 'suspect' ? then(result, (next) => treatAsCrashed(next, input.peer, now)) : result;
      }
      case 'trusted': {
        const trusted = links.onTrusted(state.sessions, input.peer, input.incarnation, now.mono);
        const notified = then(applyLinkStep(state, trusted), (next) => notifyLock(next, input.peer, trusted.notifications, now));
        return then(notified, (next) => applyMove(next, lock.onSuspicionChange?.(next.lock, input.peer, contextOf(next, now)), now));
      }
      default:
        return unchanged(state);
    }
  }

  /** Treats a suspected peer as crashed. If the peer is alive, a new session starts. */
  function treatAsCrashed<S extends LockState>(state: S, peer: NodeId, now: Reading): LockStep<S> {
    const result = applyMove(state, lock.onPeerCrash?.(state.lock, peer, contextOf(state, now)), now);
    return then(result, (next) => applyLinkStep(next, links.end(next.sessions, peer, now.mono)));
  }

  function applyMove<S extends LockState>(state: S, move: ReturnType<LockCall>, now: Reading): LockStep<S> {
    if (move === undefined) return unchanged(state);
    const [lockState, ...lockEffects] = move;
    const { member, suspects } = state.contender;
    let result: LockStep<S> = unchanged(lockState === state.lock ? state : { ...state, lock: lockState });
    for (const effect of lockEffects) {
      result = then(result, (next) => {
        if ('set' in effect) return { state: next, effects: [{ kind: 'set-timer', timer: effect.set, after: effect.after }] };
        if ('clear' in effect) return { state: next, effects: [{ kind: 'clear-timer', timer: effect.clear }] };
        if (!('to' in effect)) return { state: next, effects: [{ kind: 'emit', event: effect.emit }] };
        const { to, message } = effect;
        if (to === member.self) return applyMove(next, lock.receive(next.lock, to, message, contextOf(next, now)), now);
        return applyLinkStep(next, links.send(next.sessions, to, message, now.mono, suspects.has(to)));
      });
    }
    return result;
  }
}

function contextOf(
  { contender, sessions: sessionState }: LockState,
  { mono: now, lamport: time }: Pick<Reading, 'mono' | 'lamport'>,
  late = false,
): Context {
  const { phase, request, leader, suspects } = contender;
  const isReachable = (peer: NodeId): boolean => findSession(sessionState, peer)?.established === true && !suspects.has(peer);
  return { phase, request, leader, suspects, now, time, late, isReachable };
}

const applyLinkStep = <S extends LockState>(state: S, { sessions: next, effects }: LinkStep<LockMessage>): LockStep<S> => ({
  state: next === state.sessions ? state : { ...state, sessions: next },
  effects,
});
const then: <S>(result: LockStep<S>, next: (state: S) => LockStep<S>) => LockStep<S> = chainTransition;
