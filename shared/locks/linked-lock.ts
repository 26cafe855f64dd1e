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
  joinTransitions,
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
import type { Context, Lock, LockEffect, Move } from './lock.ts';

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
        const entry = lock.enter(state.lock, context);
        return entry && { state: { ...state, lock: entry[0] }, token: entry[1], skipped: [] };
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
    let result = applyLinkStep(state, received);
    if (refused !== undefined && (frame.link?.seq ?? 0) > 0 && frame.kind !== 'session.resent') {
      const event = { kind: 'mutex.refused', message: frame.kind, from, why: refused } as const;
      result = { state: result.state, effects: [{ kind: 'emit', event }, ...result.effects] };
    }
    return notifyLock(result, from, notifications, now);
  }

  /** Passes each notification to the lock, after the step `first`. */
  function notifyLock<S extends LockState>(
    first: LockStep<S>,
    from: NodeId,
    notifications: readonly LinkNotification<LockMessage>[],
    now: Reading,
  ): LockStep<S> {
    let result = first;
    for (const item of notifications) result = join(result, applyNotification(result.state, from, item, now));
    return result;
  }

  function applyNotification<S extends LockState>(state: S, from: NodeId, item: LinkNotification<LockMessage>, now: Reading): LockStep<S> {
    if (!('message' in item)) return applyMove(state, lock.onSessionStart(state.lock, from, item.sessionStart, contextOf(state, now)), now);
    const { message, late, resent } = item;
    const received = applyMove(state, lock.receive(state.lock, from, message, contextOf(state, now, late)), now);
    return resent ? join({ state, effects: [{ kind: 'emit', event: { kind: 'mutex.recovered', from, message } }] }, received) : received;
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
        const notified = notifyLock(applyLinkStep(state, trusted), input.peer, trusted.notifications, now);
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
    // A move is the lock's state, followed by its effects.
    let result: LockStep<S> = unchanged(move[0] === state.lock ? state : { ...state, lock: move[0] });
    for (let i = 1; i < move.length; i += 1) result = join(result, applyEffect(result.state, move[i] as LockEffect<LockMessage, LockTimer>, now));
    return result;
  }

  function applyEffect<S extends LockState>(state: S, effect: LockEffect<LockMessage, LockTimer>, now: Reading): LockStep<S> {
    if ('to' in effect) {
      const { to, message } = effect;
      const { member, suspects } = state.contender;
      if (to === member.self) return applyMove(state, lock.receive(state.lock, to, message, contextOf(state, now)), now);
      return applyLinkStep(state, links.send(state.sessions, to, message, now.mono, suspects.has(to)));
    }
    if ('set' in effect) return { state, effects: [{ kind: 'set-timer', timer: effect.set, after: effect.after }] };
    return { state, effects: ['clear' in effect ? { kind: 'clear-timer', timer: effect.clear } : { kind: 'emit', event: effect.emit }] };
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
const join: <S>(first: LockStep<S>, second: LockStep<S>) => LockStep<S> = joinTransitions;
const then: <S>(result: LockStep<S>, next: (state: S) => LockStep<S>) => LockStep<S> = chainTransition;
