/**
 * A member: each input goes to the part that it is for (`parts.ts`), and all parts but the detector can be exchanged.
 *
 * A process that stood still, or whose lease is over, learns that before it takes the input that is due.
 */
import { answer } from '../clocks/cristian/time-server.ts';
import { whoLeads } from '../detector/discovery.ts';
import { gapOf, type Watched, watchedBy } from '../detector/heartbeat.ts';
import { isStale } from '../detector/leadership.ts';
import type { ElectionConfig } from '../elections/config.ts';
import type { Election } from '../elections/election.ts';
import { isSpokenBy, isTimerOf, lockTimersOf } from '../locks/index.ts';
import { type Input, type NodeId, type Reading, type Signal, unchanged, unreachable } from '../protocol.ts';
import { type Duration, type Ppm, ppm } from '../time.ts';
import { andThen, foreign, type Message, replying, said, type Turn } from './composition.ts';
import { partsOf } from './parts.ts';
import { isCommand, isOfElection, partOf, timersOf } from './routing.ts';
import { isSameClock, isSameLock, type Setup } from './setup.ts';
import { type Exchangeable, type MemberNode, switchable } from './switch.ts';
import type { MemberState, Node, NodeConfig } from './words.ts';

type MemberTurn = Turn<MemberState>;

export const member = (config: NodeConfig): MemberNode => switchable(exchangeable(config));

function exchangeable(config: NodeConfig): Exchangeable {
  const { held, detector, clocks, electing, locking, inDetector, inElection, inClock, inMutex, tellAll } = partsOf(config);

  return {
    start(self, now, stored) {
      const setup = configured(config, held);
      const keeps = clocks(setup.discipline).start(config.clock, self, now);
      const detects = detector.start(self, now);
      const elects = electing(setup).start(self, now, stored);
      const excludes = locking(setup)?.start(self, now);
      const state: MemberState = {
        role: 'member',
        setup,
        turnover: { due: undefined, open: true, ready: new Set() },
        detector: detects.state,
        election: elects.state,
        clock: keeps.state,
        mutex: excludes?.state,
      };
      return tellAll({ state, effects: [...keeps.effects, ...detects.effects, ...elects.effects, ...(excludes?.effects ?? [])] }, now);
    },

    step(state, input, now) {
      const woken = awake(state, now);
      // A timer that was due while the process stood still may have been cleared, or set anew, by what it learned on waking.
      const overtaken =
        input.kind === 'timer' && woken.effects.some((e) => (e.kind === 'clear-timer' || e.kind === 'set-timer') && e.timer === input.timer);
      return overtaken ? woken : andThen(woken, (next) => take(next, input, now));
    },

    exchange(state, setup, now) {
      const { election: elects, mutex: excludes } = state;
      const locked = isSameLock(setup, state.setup);
      const turned = unchanged<MemberState>({ ...state, setup, mutex: locked ? excludes : undefined });
      const stopped = locked || state.setup.mutex === null ? turned : disarmed(turned.state, lockTimersOf(state.setup.mutex));
      const reelecting = setup.election !== state.setup.election || setup.mode !== state.setup.mode;
      const elected = reelecting
        ? andThen(stopped, (next) => andThen(disarmed(next, timersOf(state.setup.election)), (after) => continued(after, elects, now)))
        : stopped;
      return isSameClock(setup, state.setup)
        ? elected
        : andThen(elected, (next) => andThen(disarmed(next, timersOf(state.setup.clock)), (after) => otherClock(after, now)));
    },

    tokens: ({ setup, mutex: excludes }) => (excludes === undefined ? undefined : locking(setup)?.term(excludes)),
    repeat: repeated,

    open(state, now) {
      const lock = locking(state.setup);
      if (lock === undefined) return unchanged(state);
      const { leader, term, member: self } = state.election.leadership;
      const { state: excludes, effects } = lock.start(self, now);
      const heard = state.detector.peers.flatMap(heardSoFar);
      const led: readonly Signal[] = leader === undefined || term === undefined ? [] : [{ kind: 'leader', leader, term }];
      const opened: MemberTurn = { state: { ...state, mutex: excludes }, effects };
      return [...heard, ...led].reduce((turn, signal) => andThen(turn, (next) => inMutex(next, signal, now)), opened);
    },
  };

  function repeated(state: MemberState, peer: NodeId, now: Reading): MemberTurn {
    const { incarnation, suspected } = watchedBy(state.detector, peer) ?? {};
    return incarnation === undefined || suspected === true ? unchanged(state) : inMutex(state, { kind: 'trusted', peer, incarnation }, now);
  }

  /** Another algorithm elects from now on; who leads is not changed by that. */
  function continued(state: MemberState, elects: Election['state'], now: Reading): MemberTurn {
    const { state: election, effects } = electing(state.setup).succeed(elects, now);
    return tellAll({ state: { ...state, election }, effects }, now);
  }

  /** Another rule keeps the clock from now on. It claims nothing until its first sample, and the clock goes on where it is. */
  function otherClock(state: MemberState, now: Reading): MemberTurn {
    const { leader, term, member: self } = state.election.leadership;
    const { state: started, effects } = clocks(state.setup.discipline).exchange(state.clock, state.setup.clock, self, now);
    const turned: MemberTurn = { state: { ...state, clock: started }, effects };
    return leader === undefined || term === undefined ? turned : andThen(turned, (next) => inClock(next, { kind: 'leader', leader, term }, now));
  }

  /** A process that stood still looks at that first, and one whose lease is over leads no more. */
  function awake(state: MemberState, now: Reading): MemberTurn {
    const gap = gapOf(held.detector, state.detector, now);
    const woken = gap === undefined ? unchanged(state) : stalled(state, gap, now);
    const { setup, election: elects } = woken.state;
    const timer = electing(setup).lapsed(elects, now);
    if (timer === undefined) return woken;
    return andThen(woken, (next) => inElection(next, { kind: 'timer', timer }, now));
  }

  function stalled(state: MemberState, gap: Duration, now: Reading): MemberTurn {
    const signal: Signal = { kind: 'stalled', gap };
    return andThen(
      andThen(inDetector(state, signal, now), (next) => inElection(next, signal, now)),
      (next) => inMutex(next, signal, now),
    );
  }

  function take(state: MemberState, input: Input<Node>, now: Reading): MemberTurn {
    switch (input.kind) {
      case 'message':
        return receive(state, input, now);
      case 'timer':
        return inPart(state, input, input.timer, now);
      case 'undelivered':
        return inPart(state, input, input.message.kind, now);
      case 'command':
        return inPart(state, input, input.command.kind, now);
      case 'unreachable':
        return inDetector(state, input, now);
      // What the parts tell each other comes from no world.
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

  function receive(state: MemberState, input: Message, now: Reading): MemberTurn {
    const { from, message } = input;
    if (message.kind === 'heartbeat.beat') return andThen(inDetector(state, input, now), (next) => inElection(next, input, now));
    if (message.kind === 'node.leader') return replying(state, from, whoLeads(state.election.leadership));
    const term = isCommand(message.kind) && 'term' in message ? message.term : null;
    if (term !== null && isStale(state.election.leadership, term)) {
      return said(state, { kind: 'election.stale', from, message: message.kind, term });
    }
    if (message.kind !== 'cristian.request') return inPart(state, input, message.kind, now);
    const reply = answer(state.clock.state.sync, message, input.departed, now, selfSlew(state, now));
    return reply === undefined ? foreign(state, input) : replying(state, from, reply);
  }

  /** To the part whose name the input bears. */
  function inPart(state: MemberState, input: Input<Node>, name: string, now: Reading): MemberTurn {
    const part = partOf(name);
    if (part === 'clock') return inClock(state, input, now);
    // A voter's answer to a beat is the election's.
    if (part === 'detector' && name !== 'heartbeat.ack') return inDetector(state, input, now);
    if (part === 'detector' || part === 'election') return isOfElection(name, state.setup) ? inElection(state, input, now) : foreign(state, input);
    return part === 'ledger' || isOfLock(state.setup, input, name) ? inMutex(state, input, now) : foreign(state, input);
  }

  /** How fast the clock rule slews a leader that others follow: Cristian's server slews only while it adopts the group's time. */
  function selfSlew({ setup, clock }: MemberState, now: Reading): Ppm {
    const slews = clock.rule === 'berkeley' || (clock.rule === 'cristian' && clock.state.adoption !== undefined);
    return slews ? ppm(Math.max(config[setup.clock].policy.leader, now.slewing) + Math.abs(now.frequency)) : ppm(0);
  }
}

const configured = ({ clock, cristian, berkeley, mutex: excluding }: NodeConfig, { algorithm, mode }: ElectionConfig): Setup => ({
  number: 0,
  since: { election: 0, clock: 0, mutex: 0 },
  term: null,
  election: algorithm,
  mode,
  clock,
  discipline: { cristian, berkeley }[clock].discipline,
  mutex: excluding?.algorithm ?? null,
});

/** What the detector has told of a peer, for a part that was not there then. */
function heardSoFar({ peer, incarnation, suspected }: Watched): readonly Signal[] {
  if (suspected) return [{ kind: 'suspected', peer }];
  return incarnation === undefined ? [] : [{ kind: 'trusted', peer, incarnation }];
}

/** For the lock that runs, or for the critical section that it guards. */
const isOfLock = ({ mutex: algorithm }: Setup, { kind }: Input<Node>, name: string): boolean =>
  algorithm !== null && (kind === 'command' || (kind === 'timer' ? isTimerOf : isSpokenBy)(algorithm, name));

/** A part is switched off, and its timers with it, whether or not they are set. */
function disarmed(state: MemberState, timers: readonly string[]): MemberTurn {
  return { state, effects: timers.map((timer) => ({ kind: 'clear-timer', timer: timer as Node['timer'] })) };
}
