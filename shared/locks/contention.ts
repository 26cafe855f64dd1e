/**
 * What mutual exclusion has in common, whichever the lock: when a process wants the critical section, what it does inside, and for whom it
 * waits. The lock itself is one of several algorithms. It is told when the process wants to enter and when it has left, and says when it may
 * go in. The leader serves as coordinator of the central locks, and looks after the tokens.
 */
import type { Frame, SessionTimer } from '../links/links.ts';
import { type FencingToken, inTurn, type NodeId, type Protocol, type Reading, type Step, type Term, unchanged } from '../protocol.ts';
import type { Accepted, Refused, Write } from '../register/fenced-register.ts';
import { elapsed, type MonoTime, microseconds } from '../time.ts';
import type { MutexConfig } from './config.ts';
import { type Contender, informed, pauseOf } from './contender.ts';
import { answered, enter, resendWrite, type Section, type SectionTurn, timeUp } from './critical-section.ts';
import type { MutexEvent } from './events.ts';
import { type LockMessage, type LockTimer, locks } from './index.ts';
import { type LinkedLock, type LockState, linkedLock, type Recovered } from './linked-lock.ts';

export interface Mutex {
  readonly state: MutexState;
  readonly message: LockMessage | Frame<LockMessage> | Write | Accepted | Refused;
  readonly timer: LockTimer | SessionTimer | 'mutex.want' | 'mutex.hold' | 'mutex.write';
  readonly command: { readonly kind: 'mutex.enter' };
  readonly event: MutexEvent | Recovered;
}

export interface MutexState extends LockState {
  /** When the process began to want, or entered. */
  readonly since: MonoTime;
  /** Present while the process is inside. */
  readonly section: Section | undefined;
  /** Suspected processes that it waits for. */
  readonly blockedOn: readonly NodeId[];
}

/** Exclusion as one protocol, which can also say for whom a process waits, and of which term the fencing tokens are that are given now. */
export interface MutexProtocol extends Protocol<Mutex> {
  awaits(state: MutexState): readonly NodeId[];
  term(state: MutexState): Term | undefined;
}

type Turn = Step<Mutex>;

export function mutex(config: MutexConfig): MutexProtocol {
  const { workload, resend, generation, algorithm, onCrash } = config;
  const mayPass = locks[algorithm].mayPassOver === true && onCrash === 'suspect';
  const lock: LinkedLock = linkedLock(config);

  return {
    awaits: (state) => (state.contender.phase === 'wanted' ? lock.awaits(state) : []),
    term: lock.term,

    start(member, now) {
      const contender: Contender = { member, phase: 'idle', request: 0, leader: undefined, suspects: new Set() };
      const state: MutexState = { contender, ...lock.init(member), since: now.mono, section: undefined, blockedOn: [] };
      const started = lock.ask(state, now, (its, own) => its.start?.(own));
      return then(started, (next) => think(next, now));
    },

    step(state, input, now) {
      const turn = then(take(state, input, now), (next) => enterWhereAllowed(next, now));
      return then(then(turn, blocked), (next) => lock.settle(next, now));
    },
  };

  function take(state: MutexState, input: Parameters<MutexProtocol['step']>[1], now: Reading): Turn {
    switch (input.kind) {
      case 'message':
        return receive(state, input.from, input.message, now);
      case 'timer':
        return expire(state, input.timer, now);
      case 'command':
        return want(state, now);
      case 'undelivered':
        return unchanged(state);
      default:
        return lock.signal({ ...state, contender: informed(state.contender, input) }, input, now);
    }
  }

  function receive(state: MutexState, from: NodeId, message: Mutex['message'], now: Reading): Turn {
    switch (message.kind) {
      case 'ledger.accepted':
      case 'ledger.refused':
        // Nobody but the ledger can say what became of a write.
        return state.section === undefined || from !== config.ledger
          ? unchanged(state)
          : inside(state, answered(state.section, message, resend), now);
      case 'ledger.write':
        return unchanged(state);
      default:
        return lock.receive(state, from, message as Frame<LockMessage>, now);
    }
  }

  function expire(state: MutexState, timer: Mutex['timer'], now: Reading): Turn {
    switch (timer) {
      case 'mutex.want':
        return want(state, now);
      case 'mutex.hold':
        return state.section === undefined ? unchanged(state) : inside(state, timeUp(state.section, resend), now);
      case 'mutex.write':
        return state.section === undefined ? unchanged(state) : inside(state, resendWrite(state.section, resend), now);
      default:
        return lock.expire(state, timer, now);
    }
  }

  /** A process that wants to already, or is inside, is about to have what is asked for. */
  function want(state: MutexState, now: Reading): Turn {
    const { contender } = state;
    if (contender.phase !== 'idle') return unchanged(state);
    const request = contender.request + 1;
    const wanting: MutexState = { ...state, contender: { ...contender, phase: 'wanted', request }, since: now.mono };
    const asking: Turn = {
      state: wanting,
      effects: [
        { kind: 'clear-timer', timer: 'mutex.want' },
        { kind: 'emit', event: { kind: 'mutex.requested', request, timestamp: now.lamport } },
      ],
    };
    return then(asking, (next) => lock.ask(next, now, (its, own, here) => its.request(own, now.lamport, here)));
  }

  /**
   * In, once nobody's word is missing; or nobody's but that of processes which are suspected, where the configuration allows for it.
   * From such an entry on, exclusion rests on the failure detector.
   */
  function enterWhereAllowed(state: MutexState, now: Reading): Turn {
    const { phase, suspects, request } = state.contender;
    if (phase !== 'wanted') return unchanged(state);
    const allowed = lock.enter(state, now, (id) => mayPass && suspects.has(id));
    if (allowed === undefined) return unchanged(state);
    const skipped: Turn['effects'] = allowed.without.map((past) => ({ kind: 'emit', event: { kind: 'mutex.skipped', request, past } }));
    return then({ state: allowed.state, effects: skipped }, (next) => entered(next, allowed.token, now));
  }

  function entered(state: MutexState, token: FencingToken | null, now: Reading): Turn {
    const { contender, since } = state;
    const { member, request } = contender;
    const { shortest, longest } = workload;
    const opened = { generation, token, incarnation: member.incarnation, request, ledger: config.ledger };
    const turn = enter(opened, microseconds(shortest + now.chance * (longest - shortest)), resend);
    const event = { kind: 'mutex.entered', request, generation, token, waited: elapsed(since, now.mono) } as const;
    return {
      state: { ...state, contender: { ...contender, phase: 'held' }, since: now.mono, section: turn.section },
      effects: [{ kind: 'emit', event }, ...turn.effects],
    };
  }

  function inside(state: MutexState, { section, effects, over }: SectionTurn, now: Reading): Turn {
    const turned = { state: { ...state, section }, effects };
    return over ? then(turned, (next) => leave(next, now)) : turned;
  }

  function leave(state: MutexState, now: Reading): Turn {
    const { contender, since } = state;
    const left: MutexState = { ...state, contender: { ...contender, phase: 'idle' }, since: now.mono, section: undefined };
    const exited: Turn = {
      state: left,
      effects: [
        { kind: 'clear-timer', timer: 'mutex.hold' },
        { kind: 'clear-timer', timer: 'mutex.write' },
        { kind: 'emit', event: { kind: 'mutex.exited', request: contender.request, held: elapsed(since, now.mono) } },
      ],
    };
    const released = then(exited, (next) => lock.ask(next, now, (its, own, here) => its.release(own, here)));
    return then(released, (next) => think(next, now));
  }

  function think(state: MutexState, now: Reading): Turn {
    const after = pauseOf(workload, now);
    return { state, effects: after === undefined ? [] : [{ kind: 'set-timer', timer: 'mutex.want', after }] };
  }

  /** Tells for whom it waits in vain, whenever that changes. */
  function blocked(state: MutexState): Turn {
    const { suspects, request, phase } = state.contender;
    if (state.blockedOn.length === 0 && (phase !== 'wanted' || suspects.size === 0)) return unchanged(state);
    const on = phase === 'wanted' ? lock.awaits(state).filter((id) => suspects.has(id)) : [];
    if (on.join() === state.blockedOn.join()) return unchanged(state);
    // A process that may enter is blocked no more; its entry says so.
    const silent = on.length === 0 && phase !== 'wanted';
    return { state: { ...state, blockedOn: on }, effects: silent ? [] : [{ kind: 'emit', event: { kind: 'mutex.blocked', request, on } }] };
  }
}

const then: (turn: Turn, next: (state: MutexState) => Turn) => Turn = inTurn;
