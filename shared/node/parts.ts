/**
 * The parts of a member: a failure detector, an election, a clock rule and mutual exclusion, and how what one of them says reaches the others.
 *
 * The process that the election names leads the others, and clock and lock hear of it in the same step, so that no input comes in
 * between: a leader serves from the moment that it wins, and serves no longer from the moment that it steps down. The
 * detector tells whom it suspects, and its beats say whom the election named. Nothing else passes between the parts.
 */
import { type Detector, failureDetector } from '../detector/heartbeat.ts';
import { appointed, type ElectionConfig, unasked } from '../elections/config.ts';
import { type Election, type ElectionProtocol, election } from '../elections/election.ts';
import { mutexDefaults } from '../locks/config.ts';
import { type Mutex, type MutexProtocol, mutex } from '../locks/contention.ts';
import { type Input, type Reading, type Signal, unchanged } from '../protocol.ts';
import { timekeeping } from './clocks.ts';
import { andThen, foreign, relayEvents, type Turn } from './composition.ts';
import type { Choice, Setup } from './setup.ts';
import type { MemberState, Node, NodeConfig } from './words.ts';

type MemberTurn = Turn<MemberState>;

export function partsOf(config: NodeConfig) {
  const held: ElectionConfig = config.election ?? (config.mutex === undefined ? appointed : unasked);
  const excluding = config.mutex ?? mutexDefaults;
  const detector = failureDetector(held.detector);
  const clocks = timekeeping(config);
  const electing = once((choice: Choice): ElectionProtocol => election({ ...held, algorithm: choice.election, mode: choice.mode }));
  const locking = once(({ mutex: algorithm, since }: Setup): MutexProtocol | undefined =>
    algorithm === null ? undefined : mutex({ ...excluding, algorithm, generation: since.mutex }),
  );

  return { held, detector, clocks, electing, locking, inDetector, inElection, inClock, inMutex, tellAll };

  function inDetector(state: MemberState, input: Input<Node>, now: Reading): MemberTurn {
    const { state: detects, effects } = detector.step(state.detector, input as Input<Detector>, now);
    return tellAll({ state: { ...state, detector: detects }, effects }, now);
  }

  function inElection(state: MemberState, input: Input<Node>, now: Reading): MemberTurn {
    const { state: elects, effects } = electing(state.setup).step(state.election, input as Input<Election>, now);
    return tellAll({ state: elects === state.election ? state : { ...state, election: elects }, effects }, now);
  }

  function inClock(state: MemberState, input: Input<Node>, now: Reading): MemberTurn {
    const turn = clocks(state.setup.discipline).step(state.clock, input, now);
    return turn === undefined ? foreign(state, input) : { state: { ...state, clock: turn.state }, effects: turn.effects };
  }

  function inMutex(state: MemberState, input: Input<Node>, now: Reading): MemberTurn {
    const lock = locking(state.setup);
    if (lock === undefined || state.mutex === undefined) return foreign(state, input);
    const { state: excludes, effects } = lock.step(state.mutex, input as Input<Mutex>, now);
    return { state: excludes === state.mutex ? state : { ...state, mutex: excludes }, effects };
  }

  function tellAll(turn: MemberTurn, now: Reading): MemberTurn {
    return relayEvents(turn, now, tell);
  }

  function tell(state: MemberState, event: Node['event'], now: Reading): MemberTurn {
    switch (event.kind) {
      case 'election.elected':
        return toFollowers(state, { kind: 'leader', leader: event.leader, term: event.term }, now);
      case 'election.stepped-down':
        return toFollowers(state, { kind: 'deposed' }, now);
      case 'heartbeat.trusted':
        return heardOf(state, { kind: 'trusted', peer: event.peer, incarnation: event.start }, now);
      case 'heartbeat.suspected':
        return heardOf(state, { kind: 'suspected', peer: event.peer }, now);
      default:
        return unchanged(state);
    }
  }

  function heardOf(state: MemberState, signal: Signal, now: Reading): MemberTurn {
    return andThen(inElection(state, signal, now), (next) => inMutex(next, signal, now));
  }

  function toFollowers(state: MemberState, signal: Signal, now: Reading): MemberTurn {
    return andThen(
      andThen(inDetector(state, signal, now), (next) => inClock(next, signal, now)),
      (next) => inMutex(next, signal, now),
    );
  }
}

/**
 * Makes what belongs to a setup once. It is asked for with each input, and what a node runs is one object until it is switched; simulated nodes
 * may share a protocol, and then ask in turn.
 */
function once<S extends object, P>(make: (setup: S) => P): (setup: S) => P {
  const all = new WeakMap<S, typeof last>();
  let last: { readonly setup: S; readonly made: P } | undefined;
  return (setup) => {
    if (last?.setup !== setup) last = all.get(setup);
    if (last === undefined) {
      last = { setup, made: make(setup) };
      all.set(setup, last);
    }
    return last.made;
  };
}
