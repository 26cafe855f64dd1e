/**
 * A member: routes each input to one of its parts (`shared/runtime/node/parts.ts`). All parts except the failure detector can
 * be switched at run time.
 *
 * Before it handles an input, a member checks whether it was paused and whether its lease has expired.
 */
import { answerTimeRequest } from '../../algorithms/clocks/cristian/cristian.ts';
import { type ElectionConfig, fixedLeaderConfig } from '../../algorithms/elections/config.ts';
import type { Election } from '../../algorithms/elections/election.ts';
import { leaderMessageOf } from '../../algorithms/failure-detector/discovery.ts';
import { detectStall, type PeerRecord, peerRecordOf } from '../../algorithms/failure-detector/heartbeat.ts';
import { isStale, raiseHighest } from '../../algorithms/failure-detector/leadership.ts';
import type { Heartbeat } from '../../algorithms/failure-detector/messages.ts';
import { isKindOfLock, isTimerOf, lockTimersOf } from '../../algorithms/locks/index.ts';
import { type Input, type NodeId, type Reading, type Signal, unchanged, unreachable } from '../../core/protocol.ts';
import { type Duration, type Ppm, ppm, sum } from '../../core/time.ts';
import { andThen, emitEvent, ignoreInput, joinSteps, type Message, type NodeStep, sendTo } from './composition.ts';
import { partsOf } from './parts.ts';
import { isCommand, isOfElection, partOf, timersOf } from './routing.ts';
import { isSameClock, isSameLock, type Setup, settingsOf } from './setup.ts';
import { advanceWait, beginWait, defersClaim, holdsTimer, retryHeldTimerAfter } from './startup-waits.ts';
import { type MemberNode, type SwitchableMember, switchable } from './switch.ts';
import type { MemberState, Node, NodeConfig, ProgramParts, Wait } from './types.ts';

type MemberStep = NodeStep<MemberState>;

export const member = (config: NodeConfig, program: ProgramParts = {}): MemberNode =>
  switchable(createMember(config, program));

function createMember(config: NodeConfig, program: ProgramParts): SwitchableMember {
  const {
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
  } = partsOf(config, program);

  return {
    hasHeartbeats: electionConfig !== fixedLeaderConfig,

    start(self, now, stored) {
      const setup = initialSetup(config, electionConfig);
      const clockStart = clocks(setup).start(config.clock, self, now);
      const detectorStart = detector.start(self, now, stored);
      const electionPart = electionFor(setup).start(self, now, stored);
      const lockPart = lockFor(setup)?.start(self, now);
      const state: MemberState = {
        role: 'member',
        setup,
        switchProgress: {
          due: undefined,
          open: true,
          hasRequest: false,
          nextGeneration: lockPart === undefined ? 0 : 1,
          ready: new Set(),
        },
        detector: detectorStart.state,
        election: electionPart.state,
        clock: clockStart.state,
        mutex: lockPart?.state,
        wait: beginWait(electionConfig, self, config.mutex?.ledger, now.mono),
      };
      return relayAll(
        {
          state,
          effects: [
            ...clockStart.effects,
            ...detectorStart.effects,
            ...electionPart.effects,
            ...(lockPart?.effects ?? []),
          ],
        },
        now,
      );
    },

    step(before, input, now) {
      const state = before.wait === undefined ? before : withWait(before, before.wait, input, now);
      if (input.kind === 'timer' && holdsTimer(electionConfig, state, input.timer, now.mono))
        return { state, effects: [{ kind: 'set-timer', timer: input.timer, after: retryHeldTimerAfter }] };
      const checked = checkPauseAndLease(state, now);
      if (checked === undefined) return dispatch(state, input, now);
      return isTimerReplaced(input, checked) ? checked : joinSteps(checked, dispatch(checked.state, input, now));
    },

    applySetup(state, setup, now) {
      const { election: electionPart, mutex: lockPart } = state;
      const keepsLock = isSameLock(setup, state.setup);
      const switched = unchanged<MemberState>({ ...state, setup, mutex: keepsLock ? lockPart : undefined });
      const stopped =
        keepsLock || state.setup.mutex === null
          ? switched
          : clearTimers(switched.state, lockTimersOf(state.setup.mutex));
      const reelecting = setup.election !== state.setup.election || setup.mode !== state.setup.mode;
      const elected = reelecting
        ? andThen(stopped, (next) =>
            andThen(clearTimers(next, timersOf(state.setup.election)), (cleared) =>
              switchElection(cleared, electionPart, now),
            ),
          )
        : stopped;
      // The discipline does not apply to a user's program. Changing it then affects only the devices.
      return setup.clock === 'program' || isSameClock(setup, state.setup)
        ? elected
        : andThen(elected, (next) =>
            andThen(clearTimers(next, timersOf(state.setup.clock)), (cleared) => switchClock(cleared, now)),
          );
    },

    tokenTerm: ({ setup, mutex: lockPart }) => (lockPart === undefined ? undefined : lockFor(setup)?.term(lockPart)),
    resend: resendToPeer,

    open(state, now) {
      const lock = lockFor(state.setup);
      if (lock === undefined) return unchanged(state);
      const { state: lockPart, effects } = lock.start(state.election.leadership.member, now);
      return catchUp({ state: { ...state, mutex: lockPart }, effects }, stepMutex, now);
    },
  };

  function withWait(state: MemberState, before: Wait, input: Input<Node>, now: Reading): MemberState {
    const wait = advanceWait(electionConfig, before, state, input, now.mono);
    return wait === before ? state : { ...state, wait };
  }

  function resendToPeer(state: MemberState, peer: NodeId, now: Reading): MemberStep {
    const { incarnation, suspected } = peerRecordOf(state.detector, peer) ?? {};
    return incarnation === undefined || suspected === true
      ? unchanged(state)
      : stepMutex(state, { kind: 'trusted', peer, incarnation }, now);
  }

  /** Switches the election algorithm. The leader stays the same. */
  function switchElection(state: MemberState, electionPart: Election['state'], now: Reading): MemberStep {
    const { state: election, effects } = electionFor(state.setup).takeOver(electionPart, now);
    return relayAll({ state: { ...state, election }, effects }, now);
  }

  /** Switches the clock algorithm. The clock continues, but has no error bound until the first sample. */
  function switchClock(state: MemberState, now: Reading): MemberStep {
    const { setup, clock, election } = state;
    const { member: self } = election.leadership;
    const { state: started, effects } = clocks(setup).switchAlgorithm(clock, setup.clock, self, now);
    return catchUp({ state: { ...state, clock: started }, effects }, stepClock, now);
  }

  /**
   * Handles a pause of this node, and then the expiry of its lease as the leader. Returns `undefined` if neither has
   * happened.
   */
  function checkPauseAndLease(state: MemberState, now: Reading): MemberStep | undefined {
    const gap = detectStall(electionConfig.detector, state.detector, now);
    if (gap === undefined) return checkLease(state, now);
    const resumed = handleStall(state, gap, now);
    return joinSteps(resumed, checkLease(resumed.state, now) ?? unchanged(resumed.state));
  }

  function checkLease(state: MemberState, now: Reading): MemberStep | undefined {
    const timer = electionFor(state.setup).expiredLeaseTimer(state.election, now);
    return timer === undefined ? undefined : stepElection(state, { kind: 'timer', timer }, now);
  }

  function handleStall(state: MemberState, gap: Duration, now: Reading): MemberStep {
    const signal: Signal = { kind: 'stalled', gap };
    return andThen(
      andThen(stepDetector(state, signal, now), (next) => stepElection(next, signal, now)),
      (next) => stepMutex(next, signal, now),
    );
  }

  function dispatch(state: MemberState, input: Input<Node>, now: Reading): MemberStep {
    switch (input.kind) {
      case 'message':
        return receive(state, input, now);
      case 'timer':
        return route(state, input, input.timer, now);
      case 'undelivered':
        return route(state, input, input.message.kind, now);
      case 'command':
        return route(state, input, input.command.kind, now);
      case 'unreachable':
        return stepDetector(state, input, now);
      // These signals pass between parts. The runtime sends only `trusted`, for the ledger, and only the wait reads it.
      case 'leader':
      case 'deposed':
      case 'trusted':
      case 'suspected':
      case 'stalled':
        return unchanged(state);
      default:
        return unreachable(input);
    }
  }

  function receive(state: MemberState, input: Message, now: Reading): MemberStep {
    const { from, message } = input;
    const { kind } = message;
    if (kind === 'heartbeat.beat') return receiveHeartbeat(state, input, message, now);
    if (kind === 'node.leader') return sendTo(state, from, leaderMessageOf(state.election.leadership));
    const term = isCommand(kind) && 'term' in message ? message.term : null;
    if (term !== null && isStale(state.election.leadership, term)) {
      return emitEvent(state, { kind: 'election.stale', from, message: kind, term });
    }
    if (kind !== 'cristian.request') return route(state, input, kind, now);
    const { clock } = state;
    // Devices follow the group's time, even if the leader has refused to move its own clock there.
    const served = clock.rule === 'berkeley' ? { ...now, pending: sum(now.pending, clock.state.unapplied) } : now;
    const reply = answerTimeRequest(clock.state.sync, message, input.departed, served, selfSlew(state, now));
    return reply === undefined ? ignoreInput(state, input) : sendTo(state, from, reply);
  }

  function receiveHeartbeat(state: MemberState, input: Message, beat: Heartbeat, now: Reading): MemberStep {
    if (defersClaim(state.wait, state.detector.member.self, input.from, beat))
      return stepDetector(learnTermNumber(state, beat.term?.number), input, now);
    // The peer's persisted term is learned first, because this heartbeat may start the election.
    const detected = stepDetector(learnTermNumber(state, beat.highest), input, now);
    return joinSteps(detected, stepElection(detected.state, input, now));
  }

  /** Passes an input to the part that handles `name`, which is the kind of a message or a command, or a timer. */
  function route(state: MemberState, input: Input<Node>, name: string, now: Reading): MemberStep {
    const part = partOf(name);
    if (part === 'clock') return stepClock(state, input, now);
    // A heartbeat acknowledgement renews a lease, so it belongs to the election.
    if (part === 'detector' && name !== 'heartbeat.ack') return stepDetector(state, input, now);
    if (part === 'detector' || part === 'election')
      return isOfElection(name, state.setup) ? stepElection(state, input, now) : ignoreInput(state, input);
    return part === 'ledger' || isOfLock(state.setup, input, name)
      ? stepMutex(state, input, now)
      : ignoreInput(state, input);
  }

  /**
   * How fast the clock algorithm may slew the leader's own clock. With Cristian's algorithm, the leader slews only
   * while it adopts the group's time.
   */
  function selfSlew({ setup, clock }: MemberState, now: Reading): Ppm {
    const slews = clock.rule === 'berkeley' || (clock.rule === 'cristian' && clock.state.adoption !== undefined);
    if (!slews) return ppm(0);
    const promised = ppm(
      Math.max(config[settingsOf(setup.clock)].policy.leader, clock.state.sync.slewLimit, now.slewing),
    );
    return ppm(promised + Math.abs(now.frequency));
  }
}

const initialSetup = (
  { clock, cristian, berkeley, mutex: lockConfig }: NodeConfig,
  { algorithm, mode }: ElectionConfig,
): Setup => ({
  number: 0,
  since: { election: 0, clock: 0, mutex: 0 },
  term: null,
  election: algorithm,
  mode,
  clock,
  discipline: { cristian, berkeley }[settingsOf(clock)].discipline,
  mutex: lockConfig?.algorithm ?? null,
});

/** This member's next election gets a higher number. */
function learnTermNumber(state: MemberState, highest: number | undefined): MemberState {
  if (highest === undefined) return state;
  return { ...state, election: { ...state.election, leadership: raiseHighest(state.election.leadership, highest) } };
}

/** Tells a part that has `started` later than the others what they know of the peers and of the leader. */
function catchUp(started: MemberStep, stepPart: ReturnType<typeof partsOf>['stepClock'], now: Reading): MemberStep {
  const { leader, term } = started.state.election.leadership;
  const signals = started.state.detector.peers.flatMap(signalsOf);
  if (leader !== undefined && term !== undefined) signals.push({ kind: 'leader', leader, term });
  return signals.reduce((step, signal) => andThen(step, (next) => stepPart(next, signal, now)), started);
}

/** The signals that give the failure detector's current view of a peer. */
function signalsOf({ peer, incarnation, suspected }: PeerRecord): readonly Signal[] {
  if (suspected) return [{ kind: 'suspected', peer }];
  return incarnation === undefined ? [] : [{ kind: 'trusted', peer, incarnation }];
}

/** Whether handling a pause has cleared or reset the timer that is firing now. */
const isTimerReplaced = (input: Input<Node>, { effects }: MemberStep): boolean =>
  input.kind === 'timer' &&
  effects.some((e) => (e.kind === 'clear-timer' || e.kind === 'set-timer') && e.timer === input.timer);

/** Whether an input belongs to the running lock or to its critical section. */
const isOfLock = ({ mutex: algorithm }: Setup, { kind }: Input<Node>, name: string): boolean =>
  algorithm !== null && (kind === 'command' || (kind === 'timer' ? isTimerOf : isKindOfLock)(algorithm, name));

/** Clears all timers of a part that stops, whether or not they are set. */
function clearTimers(state: MemberState, timers: readonly string[]): MemberStep {
  return { state, effects: timers.map((timer) => ({ kind: 'clear-timer', timer: timer as Node['timer'] })) };
}
