/**
 * The parts of a member (failure detector, election, clock algorithm and lock) and the signals between them.
 *
 * The other parts learn of a new leader in the same step as the election does, so no input comes in between. A node
 * therefore acts as the leader from the moment it wins until the moment it steps down. The detector reports suspicions,
 * and its heartbeats name the leader. Nothing else passes between the parts.
 */

import { type ElectionConfig, fixedLeaderConfig, manualElectionConfig } from '../../algorithms/elections/config.ts';
import { type Election, type ElectionProtocol, election } from '../../algorithms/elections/election.ts';
import { type Detector, failureDetector } from '../../algorithms/failure-detector/heartbeat.ts';
import { mutexDefaults } from '../../algorithms/locks/config.ts';
import { type MutexProtocol, type MutexTypes, mutex } from '../../algorithms/locks/mutex-protocol.ts';
import { type Input, type Reading, type Signal, unchanged } from '../../core/protocol.ts';
import { leaseDriftOf } from './clock-settings.ts';
import { clocksByMethod } from './clocks.ts';
import { andThen, ignoreInput, type NodeStep, relayEvents } from './composition.ts';
import type { Choice, Setup } from './setup.ts';
import type { MemberState, Node, NodeConfig, ProgramParts } from './types.ts';

type MemberStep = NodeStep<MemberState>;

export function partsOf(config: NodeConfig, program: ProgramParts) {
  const plannedLock = config.mutex ?? config.laterMutex;
  const electionConfig: ElectionConfig =
    config.election ?? (plannedLock === undefined ? fixedLeaderConfig : manualElectionConfig);
  const lockConfig = plannedLock ?? { ...mutexDefaults, ...leaseDriftOf(config) };
  const detector = failureDetector(electionConfig.detector);
  const clocks = clocksByMethod(config, program.clock);
  const electionFor = memoise(
    (choice: Choice): ElectionProtocol =>
      program.election ?? election({ ...electionConfig, algorithm: choice.election, mode: choice.mode }),
  );
  const lockFor = memoise(({ mutex: algorithm, since }: Setup): MutexProtocol | undefined =>
    algorithm === null ? undefined : mutex({ ...lockConfig, algorithm, generation: since.mutex }, program.lock),
  );

  return {
    electionConfig,
    detector,
    clocks,
    electionFor,
    lockFor,
    stepDetector,
    stepElection,
    stepClock,
    stepMutex,
    relayAll,
  };

  function stepDetector(state: MemberState, input: Input<Node>, now: Reading): MemberStep {
    const { state: next, effects } = detector.step(state.detector, input as Input<Detector>, now);
    return relayAll({ state: withParts(state, next, state.election, state.clock, state.mutex), effects }, now);
  }

  function stepElection(state: MemberState, input: Input<Node>, now: Reading): MemberStep {
    const { state: next, effects } = electionFor(state.setup).step(state.election, input as Input<Election>, now);
    return relayAll(
      {
        state: next === state.election ? state : withParts(state, state.detector, next, state.clock, state.mutex),
        effects,
      },
      now,
    );
  }

  function stepClock(state: MemberState, input: Input<Node>, now: Reading): MemberStep {
    const step = clocks(state.setup).step(state.clock, input, now);
    if (step === undefined) return ignoreInput(state, input);
    return { state: withParts(state, state.detector, state.election, step.state, state.mutex), effects: step.effects };
  }

  function stepMutex(state: MemberState, input: Input<Node>, now: Reading): MemberStep {
    const lock = lockFor(state.setup);
    if (lock === undefined || state.mutex === undefined) return ignoreInput(state, input);
    const { state: next, effects } = lock.step(state.mutex, input as Input<MutexTypes>, now);
    return {
      state: next === state.mutex ? state : withParts(state, state.detector, state.election, state.clock, next),
      effects,
    };
  }

  function relayAll(step: MemberStep, now: Reading): MemberStep {
    return relayEvents(step, now, handleEvent);
  }

  function handleEvent(state: MemberState, event: Node['event'], now: Reading): MemberStep {
    switch (event.kind) {
      case 'election.elected':
        return signalLeaderChange(state, { kind: 'leader', leader: event.leader, term: event.term }, now);
      case 'election.stepped-down':
        return signalLeaderChange(state, { kind: 'deposed' }, now);
      case 'heartbeat.trusted':
        return signalPeerChange(state, { kind: 'trusted', peer: event.peer, incarnation: event.start }, now);
      case 'heartbeat.suspected':
        return signalPeerChange(state, { kind: 'suspected', peer: event.peer }, now);
      default:
        return unchanged(state);
    }
  }

  function signalPeerChange(state: MemberState, signal: Signal, now: Reading): MemberStep {
    return andThen(
      andThen(signalClock(state, signal, now), (next) => stepElection(next, signal, now)),
      (next) => stepMutex(next, signal, now),
    );
  }

  /** The protocol of a user's clock program has no input for a suspicion. */
  function signalClock(state: MemberState, signal: Signal, now: Reading): MemberStep {
    return state.clock.rule === 'program' ? unchanged(state) : stepClock(state, signal, now);
  }

  function signalLeaderChange(state: MemberState, signal: Signal, now: Reading): MemberStep {
    return andThen(
      andThen(stepDetector(state, signal, now), (next) => stepClock(next, signal, now)),
      (next) => stepMutex(next, signal, now),
    );
  }
}

/** The state with new parts. Nearly every input needs one, and an object literal takes half the time of a spread. */
const withParts = (
  { role, setup, switchProgress, wait }: MemberState,
  detector: MemberState['detector'],
  election: MemberState['election'],
  clock: MemberState['clock'],
  mutex: MemberState['mutex'],
): MemberState => ({ role, setup, switchProgress, detector, election, clock, mutex, wait });

/**
 * Caches the result of `make` for each setup object (the algorithms that a node runs). The result is needed for every
 * input, and a node keeps the same setup object until a switch. Simulated nodes may share a protocol, so calls with
 * different setups can alternate.
 */
function memoise<S extends object, P>(make: (setup: S) => P): (setup: S) => P {
  const cache = new WeakMap<S, typeof last>();
  let last: { readonly setup: S; readonly made: P } | undefined;
  return (setup) => {
    if (last?.setup !== setup) last = cache.get(setup);
    if (last === undefined) {
      last = { setup, made: make(setup) };
      cache.set(setup, last);
    }
    return last.made;
  };
}
