import { beforeEach, describe, expect, it } from 'vitest';
import type { Stamp } from '../../../../shared/algorithms/logical-clocks/stamp.ts';
import {
  type ClockReadings,
  type Effect,
  incarnation,
  type Member,
  nodeId,
  type Protocol,
  type Reading,
} from '../../../../shared/core/protocol.ts';
import {
  type ClockTime,
  type MonoTime,
  milliseconds,
  ppm,
  type RawTime,
  seconds,
} from '../../../../shared/core/time.ts';
import { Driver, type DriverContext } from '../../../../shared/runtime/driver/driver.ts';

/** A protocol whose effects are given by its commands. */
interface Puppet {
  readonly state: readonly string[];
  readonly message: { readonly kind: 'puppet.ping' };
  readonly timer: 'puppet.timer';
  readonly command: { readonly kind: 'puppet.do'; readonly effects: readonly Effect<Puppet>[] };
  readonly event: { readonly kind: 'puppet.event'; readonly what: string };
}

const emit = (what: string): Effect<Puppet> => ({ kind: 'emit', event: { kind: 'puppet.event', what } });
const puppet: Protocol<Puppet> = {
  start: () => ({ state: ['started'], effects: [emit('hello')] }),
  step: (state, input, now) => ({
    state: [...state, `${input.kind} at ${now.raw}`],
    effects: input.kind === 'command' ? input.command.effects : [],
  }),
};
const member: Member = { self: nodeId(1), incarnation: incarnation(1), members: [nodeId(1), nodeId(2)] };
const reading = (raw: number): ClockReadings => ({
  mono: raw as MonoTime,
  raw: raw as RawTime,
  clock: raw as ClockTime,
  pending: milliseconds(0),
  slewing: ppm(0),
  frequency: ppm(0),
  random: 0.5,
});

const at = (clock: number): ClockTime => clock as ClockTime;
/** A stamp of another node, which is ahead in every logical clock. */
const remoteStamp: Stamp = { lamport: 40, vector: { [nodeId(2)]: 9 }, hybrid: { l: at(50), c: 3 } };

describe('a driver', () => {
  let log: string[];
  let raw: number;
  let stamps: Stamp[];
  let onSend: () => void;
  let driver: Driver<Puppet>;

  const context: DriverContext<Puppet> = {
    now: (lamport) => ({ ...reading(raw), lamport }),
    send: (to, message, stamp) => {
      log.push(`send ${message.kind} to ${to}`);
      stamps.push(stamp);
      onSend();
    },
    setTimer: (timer, after) => log.push(`set ${timer} after ${after}`),
    clearTimer: (timer) => log.push(`clear ${timer}`),
    adjustClock: ({ how, by }) => log.push(`${how} by ${by}`),
    persist: ({ term }) => log.push(`persist ${term?.number ?? 'nothing'}`),
    observe: (event, stamp) => {
      log.push(`emit ${event.what}`);
      stamps.push(stamp);
    },
  };
  const send: Effect<Puppet> = { kind: 'send', to: nodeId(2), message: { kind: 'puppet.ping' } };
  const runEffects = (...effects: readonly Effect<Puppet>[]) =>
    driver.deliver({ kind: 'command', command: { kind: 'puppet.do', effects } });

  beforeEach(() => {
    log = [];
    raw = 7;
    stamps = [];
    onSend = () => undefined;
    driver = new Driver(puppet, member, context, true);
    driver.start();
  });

  it('executes the initial effects of the protocol', () => {
    expect(driver.state).toEqual(['started']);
    expect(log).toEqual(['emit hello']);
  });

  it('executes every effect in order', () => {
    runEffects(
      { kind: 'set-timer', timer: 'puppet.timer', after: seconds(1) },
      send,
      { kind: 'adjust-clock', adjustment: { how: 'step', by: seconds(-2) } },
      { kind: 'clear-timer', timer: 'puppet.timer' },
      emit('done'),
      { kind: 'adjust-clock', adjustment: { how: 'slew', by: seconds(3), rate: ppm(500) } },
    );
    expect(log.slice(1)).toEqual([
      'set puppet.timer after 1000000',
      'send puppet.ping to 2',
      'step by -2000000',
      'clear puppet.timer',
      'emit done',
      'slew by 3000000',
    ]);
  });

  it('steps once for each input, with the current clock readings', () => {
    driver.deliver({ kind: 'timer', timer: 'puppet.timer' });
    raw = 9;
    driver.deliver({ kind: 'message', from: nodeId(2), message: { kind: 'puppet.ping' }, departed: 2 as RawTime });
    expect(driver.state).toEqual(['started', 'timer at 7', 'message at 9']);
  });

  it('gives the protocol its Lamport time with the clock readings', () => {
    const readings: Reading[] = [];
    const listening: Protocol<Puppet> = {
      start: (_, now) => {
        readings.push(now);
        return puppet.start(member, now);
      },
      step: (state, input, now) => {
        readings.push(now);
        return puppet.step(state, input, now);
      },
    };
    const listener = new Driver(listening, member, context, true);
    listener.start();
    listener.receive(remoteStamp, at(7));
    listener.deliver({ kind: 'message', from: nodeId(2), message: { kind: 'puppet.ping' }, departed: 2 as RawTime });
    listener.deliver({ kind: 'timer', timer: 'puppet.timer' });
    listener.stamp(at(7));
    listener.deliver({ kind: 'timer', timer: 'puppet.timer' });
    expect(readings.map((now) => now.lamport)).toEqual([0, 41, 41, 42]);
    expect(readings[0]).toEqual({ ...reading(7), lamport: 0 });
  });

  it('stores the new state before it executes the first effect', () => {
    let seen: readonly string[] = [];
    onSend = () => {
      seen = driver.state;
    };
    runEffects(send);
    expect(seen).toEqual(['started', 'command at 7']);
  });

  it('refuses an input from inside an effect, and continues with the other effects', () => {
    let refusal: unknown;
    onSend = () => {
      try {
        driver.deliver({ kind: 'timer', timer: 'puppet.timer' });
      } catch (error) {
        refusal = error;
      }
    };
    runEffects(send, emit('after'));
    expect(refusal).toBeInstanceOf(Error);
    expect(driver.state).toEqual(['started', 'command at 7']);
    expect(log.at(-1)).toBe('emit after');
    driver.deliver({ kind: 'timer', timer: 'puppet.timer' });
    expect(driver.state).toHaveLength(3);
  });

  it('stamps every message and event with one more tick of its logical clocks', () => {
    runEffects(send, emit('x'), send);
    expect(stamps.map((s) => s.lamport)).toEqual([1, 2, 3, 4]);
    expect(stamps.map((s) => s.vector)).toEqual([{ 1: 1 }, { 1: 2 }, { 1: 3 }, { 1: 4 }]);
    expect(stamps.map((s) => s.hybrid)).toEqual([1, 2, 3, 4].map((c) => ({ l: 7, c })));
  });

  it('omits vector clocks from its stamps if they are disabled', () => {
    const plain = new Driver(puppet, member, context, false);
    plain.start();
    expect(plain.receive(remoteStamp, at(8))).toEqual({ lamport: 41, vector: {}, hybrid: { l: 50, c: 4 } });
    expect(plain.stamp(at(8)).vector).toEqual({});
  });

  it('stamps a receipt after the send, and all later events after the receipt', () => {
    expect(driver.receive(remoteStamp, at(8))).toEqual({
      lamport: 41,
      vector: { 1: 2, 2: 9 },
      hybrid: { l: 50, c: 4 },
    });
    runEffects(send);
    expect(stamps.at(-1)).toEqual({ lamport: 42, vector: { 1: 3, 2: 9 }, hybrid: { l: 50, c: 5 } });
    expect(driver.stamp(at(60))).toEqual({ lamport: 43, vector: { 1: 4, 2: 9 }, hybrid: { l: 60, c: 0 } });
  });
});
