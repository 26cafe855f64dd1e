/**
 * The part of mutual exclusion that is common to all locks: when a node requests the critical section, what it does
 * inside, and which peers block it. The configured lock is notified of each request and each exit, and decides when the
 * node may enter. The leader is the coordinator of the central locks, and replaces lost tokens.
 */

import {
  type FencingToken,
  joinTransitions,
  type NodeId,
  type Protocol,
  type Reading,
  type Step,
  type Term,
  unchanged,
} from '../../core/protocol.ts';
import { elapsed, microseconds } from '../../core/time.ts';
import type { Accepted, Refused, Write } from '../ledger/ledger.ts';
import { type Frame, isSessionTimer, type SessionTimer } from '../retransmission/types.ts';
import type { MutexConfig } from './config.ts';
import { applySignal, type Contender, drawThinkTime } from './contender.ts';
import {
  handleHoldExpired,
  handleLedgerReply,
  openSection,
  resendWrite,
  type SectionStep,
} from './critical-section.ts';
import type { MutexEvent } from './events.ts';
import { type LockMessage, type LockTimer, locks } from './index.ts';
import { type LinkedLock, linkedLock, type Recovered } from './linked-lock.ts';
import type { Lock } from './lock.ts';
import { inPhase, type MutexState, withSection } from './state.ts';

export interface MutexTypes {
  readonly state: MutexState;
  readonly message: LockMessage | Frame<LockMessage> | Write | Accepted | Refused;
  readonly timer: LockTimer | SessionTimer | 'mutex.want' | 'mutex.hold' | 'mutex.write';
  readonly command: { readonly kind: 'mutex.enter' };
  readonly event: MutexEvent | Recovered;
}

export type { MutexState };

/**
 * The mutual exclusion protocol, with two queries: which peers a node is waiting for, and the term of the current
 * fencing tokens.
 */
export interface MutexProtocol extends Protocol<MutexTypes> {
  waitingFor(state: MutexState): readonly NodeId[];
  term(state: MutexState): Term | undefined;
}

type MutexStep = Step<MutexTypes>;

/** If `implementation` is given, it runs instead of the lock that `config` names. */
export function mutex(config: MutexConfig, implementation?: Lock<unknown, { readonly kind: string }>): MutexProtocol {
  const { workload, resend, generation, algorithm, onCrash } = config;
  const maySkipSuspects = locks[algorithm].maySkipSuspects === true && onCrash === 'suspect';
  const lock: LinkedLock = linkedLock(config, implementation);

  return {
    waitingFor: (state) => (state.contender.phase === 'wanted' ? lock.waitingFor(state) : []),
    term: lock.term,

    start(member, now) {
      const contender: Contender = { member, phase: 'idle', request: 0, leader: undefined, suspects: new Set() };
      const state: MutexState = { contender, ...lock.init(member), since: now.mono, section: undefined, blockedOn: [] };
      const started = lock.run(state, now, (impl, lockState) => impl.start?.(lockState));
      return join(started, scheduleNextRequest(started.state, now));
    },

    step(state, input, now) {
      let result = handleInput(state, input, now);
      // The links' timers change nothing that the lock depends on.
      if (input.kind !== 'timer' || !isSessionTimer(input.timer)) {
        if (result.state.contender.phase === 'wanted') result = join(result, enterIfAllowed(result.state, now));
        if (mayBeBlocked(result.state)) result = join(result, reportBlocked(result.state));
      }
      return join(result, lock.armTimers(result.state, now));
    },
  };

  function handleInput(state: MutexState, input: Parameters<MutexProtocol['step']>[1], now: Reading): MutexStep {
    switch (input.kind) {
      case 'message':
        return receive(state, input.from, input.message, now);
      case 'timer':
        return expire(state, input.timer, now);
      case 'command':
        return requestEntry(state, now);
      case 'undelivered':
        return unchanged(state);
      default:
        return lock.signal({ ...state, contender: applySignal(state.contender, input) }, input, now);
    }
  }

  function receive(state: MutexState, from: NodeId, message: MutexTypes['message'], now: Reading): MutexStep {
    switch (message.kind) {
      case 'ledger.accepted':
      case 'ledger.refused':
        // Only the ledger may answer a write.
        return state.section === undefined || from !== config.ledger
          ? unchanged(state)
          : applySectionStep(state, handleLedgerReply(state.section, message, resend), now);
      case 'ledger.write':
        return unchanged(state);
      default:
        return lock.receive(state, from, message as Frame<LockMessage>, now);
    }
  }

  function expire(state: MutexState, timer: MutexTypes['timer'], now: Reading): MutexStep {
    switch (timer) {
      case 'mutex.want':
        return requestEntry(state, now);
      case 'mutex.hold':
        return state.section === undefined
          ? unchanged(state)
          : applySectionStep(state, handleHoldExpired(state.section, resend), now);
      case 'mutex.write':
        return state.section === undefined
          ? unchanged(state)
          : applySectionStep(state, resendWrite(state.section, resend), now);
      default:
        return lock.expire(state, timer, now);
    }
  }

  /** Requests the critical section. Does nothing if the node is already waiting or inside. */
  function requestEntry(state: MutexState, now: Reading): MutexStep {
    const { contender } = state;
    if (contender.phase !== 'idle') return unchanged(state);
    const waiting = inPhase(state, 'wanted', now.mono);
    const { request } = waiting.contender;
    const requested: MutexStep = {
      state: waiting,
      effects: [
        { kind: 'clear-timer', timer: 'mutex.want' },
        { kind: 'emit', event: { kind: 'mutex.requested', request, timestamp: now.lamport } },
      ],
    };
    return join(
      requested,
      lock.run(waiting, now, (impl, lockState, context) => impl.request(lockState, now.lamport, context)),
    );
  }

  /**
   * Lets a waiting node enter the critical section if no permission is missing. With `onCrash: suspect` the permissions
   * of suspected peers may be missing; mutual exclusion then depends on the failure detector.
   */
  function enterIfAllowed(state: MutexState, now: Reading): MutexStep {
    const { suspects, request } = state.contender;
    const allowed = lock.enter(state, now, (id) => maySkipSuspects && suspects.has(id));
    if (allowed === undefined) return unchanged(state);
    if (allowed.skipped.length === 0) return enterSection(allowed.state, allowed.token, now);
    const skipped: MutexStep['effects'] = allowed.skipped.map((peer) => ({
      kind: 'emit',
      event: { kind: 'mutex.skipped', request, past: peer },
    }));
    // A new session may have started during the suspicion. It must end too, or the peer's late reply would count for
    // the next request.
    const ended = join(
      { state: allowed.state, effects: skipped },
      lock.treatAsCrashed(allowed.state, allowed.skipped, now),
    );
    return join(ended, enterSection(ended.state, allowed.token, now));
  }

  function enterSection(state: MutexState, token: FencingToken | null, now: Reading): MutexStep {
    const { contender, since } = state;
    const { member, request } = contender;
    const { shortest, longest } = workload;
    const details = { generation, token, incarnation: member.incarnation, request, ledger: config.ledger };
    const result = openSection(details, microseconds(shortest + now.random * (longest - shortest)), resend);
    const event = { kind: 'mutex.entered', request, generation, token, waited: elapsed(since, now.mono) } as const;
    return {
      state: inPhase(state, 'held', now.mono, result.section),
      effects: [{ kind: 'emit', event }, ...result.effects],
    };
  }

  function applySectionStep(state: MutexState, { section, effects, over }: SectionStep, now: Reading): MutexStep {
    const stepped = { state: withSection(state, section), effects };
    return over ? join(stepped, exitSection(stepped.state, now)) : stepped;
  }

  function exitSection(state: MutexState, now: Reading): MutexStep {
    const { contender, since } = state;
    const idle = inPhase(state, 'idle', now.mono);
    const exited: MutexStep = {
      state: idle,
      effects: [
        { kind: 'clear-timer', timer: 'mutex.hold' },
        { kind: 'clear-timer', timer: 'mutex.write' },
        { kind: 'emit', event: { kind: 'mutex.exited', request: contender.request, held: elapsed(since, now.mono) } },
      ],
    };
    const released = join(
      exited,
      lock.run(idle, now, (impl, lockState, context) => impl.release(lockState, context)),
    );
    return join(released, scheduleNextRequest(released.state, now));
  }

  function scheduleNextRequest(state: MutexState, now: Reading): MutexStep {
    const after = drawThinkTime(workload, now);
    return { state, effects: after === undefined ? [] : [{ kind: 'set-timer', timer: 'mutex.want', after }] };
  }

  /** Emits `mutex.blocked` whenever the set of suspected peers that block this node changes. */
  function reportBlocked(state: MutexState): MutexStep {
    const { suspects, request, phase } = state.contender;
    const on = phase === 'wanted' ? lock.waitingFor(state).filter((id) => suspects.has(id)) : [];
    if (on.join() === state.blockedOn.join()) return unchanged(state);
    // `mutex.entered` already shows that the node is no longer blocked.
    const silent = on.length === 0 && phase !== 'wanted';
    return {
      state: { ...state, blockedOn: on },
      effects: silent ? [] : [{ kind: 'emit', event: { kind: 'mutex.blocked', request, on } }],
    };
  }
}

/** Whether a suspected peer may block this node, or did so before this step. */
const mayBeBlocked = ({ blockedOn, contender }: MutexState): boolean =>
  blockedOn.length > 0 || (contender.phase === 'wanted' && contender.suspects.size > 0);

const join: (first: MutexStep, second: MutexStep) => MutexStep = joinTransitions;
