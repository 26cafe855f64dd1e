/** The clock part of a node: passes each input to the clock algorithm that is running. */
import { berkeley } from '../../algorithms/clocks/berkeley/berkeley.ts';
import { cristian } from '../../algorithms/clocks/cristian/cristian.ts';
import type { ClockDescriptor } from '../../algorithms/clocks/descriptor.ts';
import { type ClockSettings, clockAlgorithms } from '../../algorithms/clocks/index.ts';
import { marzullo, defaults as marzulloDefaults } from '../../algorithms/clocks/marzullo/marzullo.ts';
import type { ProgramClock } from '../../algorithms/clocks/program.ts';
import { missingProgram } from '../../core/program.ts';
import type { Effect, Input, Member, Protocol, Reading } from '../../core/protocol.ts';
import { withPeriod } from './clock-settings.ts';
import { isSameSyncMethod, isStopped, type SyncMethod } from './setup.ts';
import type { Clock, Node } from './types.ts';

export interface ClockPartStep {
  readonly state: Clock;
  readonly effects: readonly Effect<Node>[];
}

export interface Clocks {
  start(algorithm: Clock['rule'], member: Member, now: Reading): ClockPartStep;
  /** Switches to another algorithm. The clock is not changed, and its count of corrections continues. */
  switchAlgorithm(clock: Clock, algorithm: Clock['rule'], member: Member, now: Reading): ClockPartStep;
  /** Returns `undefined` if the input belongs to an algorithm that is not running. */
  step(clock: Clock, input: Input<Node>, now: Reading): ClockPartStep | undefined;
}

/** Applies the mutant, if there is one. */
const applyMutant = <R>(plant: ((algorithm: R) => R) | undefined, algorithm: R): R => plant?.(algorithm) ?? algorithm;

function refuseToRun(): never {
  throw missingProgram('clock');
}
const withoutProgram: Protocol<ProgramClock> = { start: refuseToRun, step: refuseToRun };

/** Returns a function that gives the clock algorithms for a setup. It keeps those of the latest one. */
export function clocksByMethod(
  config: ClockSettings,
  program: Protocol<ProgramClock> = withoutProgram,
): (method: SyncMethod) => Clocks {
  let latest: { readonly method: SyncMethod; readonly clocks: Clocks } | undefined;
  return (method) => {
    if (latest !== undefined && isSameSyncMethod(latest.method, method)) return latest.clocks;
    const { discipline, period } = method;
    const settings = withPeriod(config, period);
    const { cristian, berkeley } = settings;
    const clocks = createClocks(
      { ...settings, cristian: { ...cristian, discipline }, berkeley: { ...berkeley, discipline } },
      program,
    );
    latest = { method, clocks: isStopped(method) ? silence(clocks) : clocks };
    return latest.clocks;
  };
}

/** A stopped algorithm still learns who leads, but sends nothing and sets no timer. */
const silence = (clocks: Clocks): Clocks => ({
  ...clocks,
  step(clock, input, now) {
    const step = clocks.step(clock, input, now);
    return step && { ...step, effects: step.effects.filter(({ kind }) => kind !== 'send' && kind !== 'set-timer') };
  },
});

function createClocks(
  { cristian: cristianConfig, berkeley: berkeleyConfig, marzullo: marzulloConfig = marzulloDefaults }: ClockSettings,
  program: Protocol<ProgramClock>,
): Clocks {
  const algorithms = {
    cristian: applyMutant(cristianConfig.plant, cristian(cristianConfig)),
    berkeley: applyMutant(berkeleyConfig.plant, berkeley(berkeleyConfig)),
    marzullo: applyMutant(marzulloConfig.plant, marzullo(marzulloConfig)),
    program,
  };

  return {
    start(algorithm, member, now) {
      const { state, effects } = algorithms[algorithm].start(member, now);
      return { state: { rule: algorithm, state } as Clock, effects };
    },

    switchAlgorithm({ state: { sync } }, algorithm, member, now) {
      const { state, effects } = algorithms[algorithm].start(member, now);
      return { state: { rule: algorithm, state: { ...state, sync } } as Clock, effects };
    },

    step(clock, input, now) {
      const { rule } = clock;
      if (!belongsTo(input, rule)) return undefined;
      const { state, effects } = algorithms[rule].step(clock.state as never, input as never, now);
      return { state: { rule, state } as Clock, effects };
    },
  };
}

/**
 * An input that is neither a message nor a timer belongs to every algorithm. The Marzullo client uses Cristian's
 * messages.
 */
function belongsTo(input: Input<Node>, algorithm: Clock['rule']): boolean {
  const { purposes, timers } = clockAlgorithms[algorithm] as ClockDescriptor;
  return input.kind === 'message'
    ? Object.hasOwn(purposes, input.message.kind)
    : input.kind !== 'timer' || timers.includes(input.timer);
}
