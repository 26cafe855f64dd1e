/**
 * A device: a client of the leader's clock, or of all members' clocks. It takes no part in elections, and asks the
 * members for the leader.
 */

import { clockAlgorithms } from '../../algorithms/clocks/index.ts';
import { type Discovery, discovery } from '../../algorithms/failure-detector/discovery.ts';
import { type Input, type Reading, unchanged } from '../../core/protocol.ts';
import { clocksByMethod } from './clocks.ts';
import { andThen, ignoreInput, type Message, type NodeStep, type RoleProtocol, relayEvents } from './composition.ts';
import { partOf, switchedPartOf } from './routing.ts';
import { isSameSyncMethod, isStopped, mayNotRead, type SyncMethod, syncMethodOf } from './setup.ts';
import { tagMessage } from './setup-tags.ts';
import type { Clock, DeviceState, Node, NodeConfig } from './types.ts';

type DeviceStep = NodeStep<DeviceState>;

export function device(config: NodeConfig): RoleProtocol<DeviceState> {
  const algorithm: Clock['rule'] = config.servers === 'all' ? 'marzullo' : 'cristian';
  const clocks = clocksByMethod(config);
  const method: SyncMethod = { discipline: config.cristian.discipline };
  const stopEffects = clockAlgorithms[algorithm].timers.map((timer) => ({ kind: 'clear-timer', timer }) as const);

  return {
    start(member, now) {
      const running = clocks(method).start(algorithm, member, now);
      const { state, effects } = discovery.start(member, now);
      return relayEvents(
        {
          state: { role: 'device', clockSince: 0, method, discovery: state, clock: running.state },
          effects: [...running.effects, ...effects],
        },
        now,
        handleEvent,
      );
    },

    step(state, input, now) {
      switch (input.kind) {
        case 'message':
          return receive(state, input, now);
        case 'timer':
          return route(state, input, input.timer, now);
        case 'undelivered':
          return route(state, input, input.message.kind, now);
        default:
          return unchanged(state);
      }
    },
  };

  /**
   * Ignores replies whose setup number differs from the device's. That number identifies the latest switch of the clock
   * algorithm (`shared/runtime/node/setup.ts`). The device takes the number from the leader's `node.switch` message even if the
   * new number is lower, because numbering starts again at zero when all members restart. If that message was stale,
   * the leader corrects the number on the next request.
   */
  function receive(state: DeviceState, input: Message, now: Reading): DeviceStep {
    const { from, message } = input;
    if (message.kind === 'node.switch') {
      if (from !== state.discovery.term?.node) return unchanged(state);
      const next = { ...state, clockSince: message.since.clock };
      return isSameSyncMethod(message, state.method) ? unchanged(next) : switchMethod(next, syncMethodOf(message), now);
    }
    const isCurrent = switchedPartOf(message.kind) === undefined || (message.setup ?? 0) === state.clockSince;
    return isCurrent ? route(state, input, message.kind, now) : ignoreInput(state, input);
  }

  /**
   * Switches the discipline or the period, or stops or resumes the readings. The clock continues without the old rate
   * estimate, and has no error bound until the device has read the leader's clock again.
   */
  function switchMethod(state: DeviceState, to: SyncMethod, now: Reading): DeviceStep {
    const { leader, term } = state.clock.state.sync;
    const { state: started, effects } = clocks(to).switchAlgorithm(
      state.clock,
      algorithm,
      state.clock.state.member,
      now,
    );
    const switched: DeviceStep = {
      state: { ...state, method: to, clock: started },
      effects: [...(isStopped(to) ? stopEffects : []), ...effects],
    };
    return leader === undefined || term === undefined
      ? switched
      : andThen(switched, (next) => stepClock(next, { kind: 'leader', leader, term }, now));
  }

  /** Passes an input to the part that handles `name`, a message kind or a timer. A device answers no requests. */
  function route(state: DeviceState, input: Input<Node>, name: string, now: Reading): DeviceStep {
    if (name === 'node.leader' || name === 'node.discover') return stepDiscovery(state, input, now);
    return partOf(name) === 'clock' && !isRequest(input) ? stepClock(state, input, now) : ignoreInput(state, input);
  }

  function stepDiscovery(state: DeviceState, input: Input<Node>, now: Reading): DeviceStep {
    const { state: next, effects } = discovery.step(state.discovery, input as Input<Discovery>, now);
    const tagged = mayNotRead(state.method)
      ? effects.map((e) => (e.kind === 'send' ? { ...e, message: { ...e.message, setup: state.clockSince } } : e))
      : effects;
    return relayEvents({ state: { ...state, discovery: next }, effects: tagged }, now, handleEvent);
  }

  function stepClock(state: DeviceState, input: Input<Node>, now: Reading): DeviceStep {
    const step = clocks(state.method).step(state.clock, input, now);
    if (step === undefined) return ignoreInput(state, input);
    const since = { election: 0, clock: state.clockSince, mutex: 0 };
    const effects =
      since.clock === 0
        ? step.effects
        : step.effects.map((e) => (e.kind === 'send' ? { ...e, message: tagMessage(e.message, since) } : e));
    return { state: { ...state, clock: step.state }, effects };
  }

  function handleEvent(state: DeviceState, event: Node['event'], now: Reading): DeviceStep {
    if (event.kind !== 'election.elected') return unchanged(state);
    return stepClock(state, { kind: 'leader', leader: event.leader, term: event.term }, now);
  }
}

const isRequest = (input: Input<Node>): boolean =>
  input.kind === 'message' && (input as Message).message.kind === 'cristian.request';
