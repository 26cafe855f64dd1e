/** A device: a client of the leader's clock, or of all members' clocks. It votes on nothing, and learns by asking who leads. */
import { type Discovery, discovery } from '../detector/discovery.ts';
import { type Input, type Member, type Reading, unchanged } from '../protocol.ts';
import { timekeeping } from './clocks.ts';
import { andThen, foreign, type Message, relayEvents, type Turn } from './composition.ts';
import { numbered } from './marks.ts';
import { partOf, switchedPartOf } from './routing.ts';
import type { Clock, DeviceState, Node, NodeConfig } from './words.ts';

type DeviceTurn = Turn<DeviceState>;

export interface Device {
  start(member: Member, now: Reading): DeviceTurn;
  step(state: DeviceState, input: Input<Node>, now: Reading): DeviceTurn;
}

export function device(config: NodeConfig): Device {
  const rule: Clock['rule'] = config.servers === 'all' ? 'marzullo' : 'cristian';
  const clocks = timekeeping(config);
  const { discipline } = config.cristian;

  return {
    start(member, now) {
      const running = clocks(discipline).start(rule, member, now);
      const { state, effects } = discovery.start(member, now);
      return relayEvents(
        { state: { role: 'device', clockSince: 0, discipline, discovery: state, clock: running.state }, effects: [...running.effects, ...effects] },
        now,
        tell,
      );
    },

    step(state, input, now) {
      switch (input.kind) {
        case 'message':
          return receive(state, input, now);
        case 'timer':
          return inPart(state, input, input.timer, now);
        case 'undelivered':
          return inPart(state, input, input.message.kind, now);
        default:
          return unchanged(state);
      }
    },
  };

  /**
   * Answers to what it asked under another number than now come too late. The number is whatever the leader says it is, a
   * higher or a lower one: members that all start anew begin at nought. Where that itself came late, the leader says so
   * again when it is asked under a number that is not its own.
   */
  function receive(state: DeviceState, input: Message, now: Reading): DeviceTurn {
    const { from, message } = input;
    if (message.kind === 'node.switch') {
      if (from !== state.discovery.term?.node) return unchanged(state);
      const next = { ...state, clockSince: message.since.clock };
      return message.discipline === state.discipline ? unchanged(next) : otherwise(next, message.discipline, now);
    }
    const timely = switchedPartOf(message.kind) === undefined || (message.setup ?? 0) === state.clockSince;
    return timely ? inPart(state, input, message.kind, now) : foreign(state, input);
  }

  /** The clock goes on as it is, but for the rate that was found out in another way, and claims nothing until it has read its leader anew. */
  function otherwise(state: DeviceState, to: DeviceState['discipline'], now: Reading): DeviceTurn {
    const { leader, term } = state.clock.state.sync;
    const { state: started, effects } = clocks(to).exchange(state.clock, rule, state.clock.state.member, now);
    const turned: DeviceTurn = { state: { ...state, discipline: to, clock: started }, effects };
    return leader === undefined || term === undefined ? turned : andThen(turned, (next) => inClock(next, { kind: 'leader', leader, term }, now));
  }

  /** To the part whose name the input bears. A device answers nobody's requests. */
  function inPart(state: DeviceState, input: Input<Node>, name: string, now: Reading): DeviceTurn {
    if (name === 'node.leader' || name === 'node.discover') return inDiscovery(state, input, now);
    return partOf(name) === 'clock' && !isRequest(input) ? inClock(state, input, now) : foreign(state, input);
  }

  function inDiscovery(state: DeviceState, input: Input<Node>, now: Reading): DeviceTurn {
    const { state: next, effects } = discovery.step(state.discovery, input as Input<Discovery>, now);
    return relayEvents({ state: { ...state, discovery: next }, effects }, now, tell);
  }

  function inClock(state: DeviceState, input: Input<Node>, now: Reading): DeviceTurn {
    const turn = clocks(state.discipline).step(state.clock, input, now);
    if (turn === undefined) return foreign(state, input);
    const effects = turn.effects.map((e) =>
      e.kind === 'send' ? { ...e, message: numbered(e.message, { election: 0, clock: state.clockSince, mutex: 0 }) } : e,
    );
    return { state: { ...state, clock: turn.state }, effects };
  }

  function tell(state: DeviceState, event: Node['event'], now: Reading): DeviceTurn {
    if (event.kind !== 'election.elected') return unchanged(state);
    return andThen(unchanged(state), (next) => inClock(next, { kind: 'leader', leader: event.leader, term: event.term }, now));
  }
}

const isRequest = (input: Input<Node>): boolean => input.kind === 'message' && (input as Message).message.kind === 'cristian.request';
