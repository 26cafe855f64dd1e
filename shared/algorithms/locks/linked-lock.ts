/**
 * Connects a lock to its links. It sends the lock's messages, delivers received messages to the lock, and notifies the
 * lock when a session starts. A message from a node to itself bypasses the links and is delivered immediately.
 */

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
} from '../../core/protocol.ts';
import type { MonoTime } from '../../core/time.ts';
import { fairLoss } from '../retransmission/fair-loss.ts';
import { perfectLinks } from '../retransmission/sessions.ts';
import {
  type Frame,
  findSession,
  initialSessions,
  isSessionTimer,
  type LinkNotification,
  type LinkStep,
  type Links,
  type SessionTimer,
} from '../retransmission/types.ts';
import type { MutexConfig } from './config.ts';
import { createLock } from './descriptor.ts';
import type { MutexEvent } from './events.ts';
import { type LockMessage, type LockTimer, locks } from './index.ts';
import type { Context, Lock, LockEffect, Move } from './lock.ts';
import { type MutexState, withLock, withSessions } from './state.ts';

/** A message arrived in a retransmission. */
export interface Recovered {
  readonly kind: 'mutex.recovered';
  readonly from: NodeId;
  readonly message: LockMessage;
}
interface LinkedLockTypes {
  readonly state: unknown;
  readonly message: LockMessage | Frame<LockMessage>;
  readonly timer: LockTimer | SessionTimer;
  readonly command: never;
  readonly event: MutexEvent | Recovered;
}
export type LockStep = Transition<MutexState, Effect<LinkedLockTypes>>;
interface EntryResult {
  readonly state: MutexState;
  readonly token: FencingToken | null;
  readonly skipped: readonly NodeId[];
}
type LockCall = (
  lock: Lock<unknown, LockMessage, LockTimer>,
  lockState: unknown,
  context: Context,
) => Move<unknown, LockMessage, LockTimer> | undefined;

export interface LinkedLock {
  init(member: Member): Pick<MutexState, 'lock' | 'sessions'>;
  /** Calls a method of the lock and carries out the effects that it returns. */
  run(state: MutexState, now: Reading, call: LockCall): LockStep;
  receive(state: MutexState, from: NodeId, frame: Frame<LockMessage>, now: Reading): LockStep;
  expire(state: MutexState, timer: LockTimer | SessionTimer, now: Reading): LockStep;
  /**
   * Passes a signal of the election or the failure detector to the lock. The caller must already have applied the
   * signal to `state.contender`.
   */
  signal(state: MutexState, signal: Signal, now: Reading): LockStep;
  /** With `onCrash: suspect`, treats suspected peers as crashed. If such a peer is alive, a new session starts. */
  treatAsCrashed(state: MutexState, suspects: readonly NodeId[], now: Reading): LockStep;
  /** The peers that a requesting node is waiting for. */
  waitingFor(state: MutexState): readonly NodeId[];
  /**
   * Enters the critical section if the lock allows it. Returns the fencing token, and the peers whose permission is
   * missing but for which `maySkip` is true.
   */
  enter(state: MutexState, now: Reading, maySkip: (id: NodeId) => boolean): EntryResult | undefined;
  /** The term of the current fencing tokens, as far as this node knows. */
  term(state: MutexState): Term | undefined;
  /** Sets the links' timers. Called at the end of each step. */
  armTimers(state: MutexState, now: Reading): LockStep;
}

export function linkedLock(
  config: MutexConfig,
  implementation = createLock(locks[config.algorithm], config),
): LinkedLock {
  const { algorithm, onCrash } = config;
  const lock = implementation as Lock<unknown, LockMessage, LockTimer>;
  const links: Links<LockMessage> = config.links === 'fair-loss' ? fairLoss() : perfectLinks(algorithm);
  // Only a new session can tell a live peer that it was treated as crashed, and fair-loss links start none.
  const treatsSuspectsAsCrashed = onCrash === 'suspect' && config.links === 'perfect';
  /** Such a lock may go on without any suspected peer. What a user's program does is unknown. */
  const endsEverySession = locks[algorithm].maySkipSuspects === true || algorithm === 'program';

  return {
    init: (member) => ({
      lock: lock.init(member.self, peers(member), member.members.at(-1) ?? member.self),
      sessions: initialSessions(member.incarnation),
    }),
    run: (state, now, call) => applyMove(state, call(lock, state.lock, contextOf(state, now)), now),
    receive,
    expire: (state, timer, now) =>
      isSessionTimer(timer)
        ? applyLinkStep(state, links.expire(state.sessions, timer, now.mono))
        : applyMove(state, lock.expire?.(state.lock, timer, contextOf(state, now)), now),
    signal,
    treatAsCrashed,
    term: ({ contender, lock: lockState }) => (lock.term === undefined ? contender.leader?.term : lock.term(lockState)),
    waitingFor: (state) => lock.waitingFor(state.lock, contextOf(state, { mono: 0 as MonoTime, lamport: 0 })),
    enter(state, now, maySkip) {
      const context = contextOf(state, now);
      if (lock.enter !== undefined) {
        const entry = lock.enter(state.lock, context);
        return entry && { state: withLock(state, entry[0]), token: entry[1], skipped: [] };
      }
      const missing = lock.waitingFor(state.lock, context);
      return missing.every(maySkip) ? { state, token: null, skipped: missing } : undefined;
    },
    armTimers: (state, now) => applyLinkStep(state, links.armTimers(state.sessions, now.mono)),
  };

  /**
   * One frame (one transmission on a link) may deliver no message or several, because messages that arrive out of order
   * are buffered.
   */
  function receive(state: MutexState, from: NodeId, frame: Frame<LockMessage>, now: Reading): LockStep {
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
  function notifyLock(
    first: LockStep,
    from: NodeId,
    notifications: readonly LinkNotification<LockMessage>[],
    now: Reading,
  ): LockStep {
    let result = first;
    for (const item of notifications) result = join(result, applyNotification(result.state, from, item, now));
    return result;
  }

  function applyNotification(
    state: MutexState,
    from: NodeId,
    item: LinkNotification<LockMessage>,
    now: Reading,
  ): LockStep {
    if (!('message' in item))
      return applyMove(state, lock.onSessionStart(state.lock, from, item.sessionStart, contextOf(state, now)), now);
    const { message, late, resent } = item;
    const received = applyMove(state, lock.receive(state.lock, from, message, contextOf(state, now, late)), now);
    return resent
      ? join({ state, effects: [{ kind: 'emit', event: { kind: 'mutex.recovered', from, message } }] }, received)
      : received;
  }

  function signal(state: MutexState, input: Signal, now: Reading): LockStep {
    const context = contextOf(state, now);
    switch (input.kind) {
      case 'leader':
      case 'deposed': {
        const result = applyMove(state, lock.onLeaderChange?.(state.lock, context), now);
        // A coordinator may only now have handled the requests of peers that it already suspects.
        return lock.onLeaderChange === undefined
          ? result
          : then(result, (next) => treatAsCrashed(next, [...context.suspects], now));
      }
      case 'suspected': {
        const result = applyMove(state, lock.onSuspicionChange?.(state.lock, input.peer, context), now);
        return then(result, (next) => treatAsCrashed(next, [input.peer], now));
      }
      case 'trusted': {
        const trusted = links.onTrusted(state.sessions, input.peer, input.incarnation, now.mono);
        const notified = notifyLock(applyLinkStep(state, trusted), input.peer, trusted.notifications, now);
        return then(notified, (next) =>
          applyMove(next, lock.onSuspicionChange?.(next.lock, input.peer, contextOf(next, now)), now),
        );
      }
      default:
        return unchanged(state);
    }
  }

  function treatAsCrashed(state: MutexState, suspects: readonly NodeId[], now: Reading): LockStep {
    let result: LockStep = unchanged(state);
    for (const peer of treatsSuspectsAsCrashed ? suspects : []) {
      const move = lock.onPeerCrash?.(result.state.lock, peer, contextOf(result.state, now));
      if (move === undefined && !endsEverySession) continue;
      result = join(result, applyMove(result.state, move, now));
      result = join(result, applyLinkStep(result.state, links.end(result.state.sessions, peer, now.mono)));
    }
    return result;
  }

  function applyMove(state: MutexState, move: ReturnType<LockCall>, now: Reading): LockStep {
    if (move === undefined) return unchanged(state);
    // A move is the lock's state, followed by its effects.
    let result: LockStep = unchanged(withLock(state, move[0]));
    for (let i = 1; i < move.length; i += 1)
      result = join(result, applyEffect(result.state, move[i] as LockEffect<LockMessage, LockTimer>, now));
    return result;
  }

  function applyEffect(state: MutexState, effect: LockEffect<LockMessage, LockTimer>, now: Reading): LockStep {
    if ('to' in effect) {
      const { to, message } = effect;
      const { member, suspects } = state.contender;
      if (to === member.self)
        return applyMove(state, lock.receive(state.lock, to, message, contextOf(state, now)), now);
      return applyLinkStep(state, links.send(state.sessions, to, message, now.mono, suspects.has(to)));
    }
    if ('setTimer' in effect)
      return { state, effects: [{ kind: 'set-timer', timer: effect.setTimer, after: effect.after }] };
    return {
      state,
      effects: [
        'clearTimer' in effect
          ? { kind: 'clear-timer', timer: effect.clearTimer }
          : { kind: 'emit', event: effect.emit },
      ],
    };
  }
}

function contextOf(
  { contender, sessions: sessionState }: MutexState,
  { mono: now, lamport: time }: Pick<Reading, 'mono' | 'lamport'>,
  late = false,
): Context {
  const { phase, request, leader, suspects } = contender;
  const isReachable = (peer: NodeId): boolean =>
    findSession(sessionState, peer)?.established === true && !suspects.has(peer);
  return { phase, request, leader, suspects, now, time, late, isReachable };
}

const applyLinkStep = (state: MutexState, { sessions: next, effects }: LinkStep<LockMessage>): LockStep => ({
  state: withSessions(state, next),
  effects,
});
const join: (first: LockStep, second: LockStep) => LockStep = joinTransitions;
const then: (result: LockStep, next: (state: MutexState) => LockStep) => LockStep = chainTransition;
