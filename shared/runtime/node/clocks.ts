/** The clock part of a node: passes each input to the clock algorithm that is running. */
import { berkeley } from '../../algorithms/clocks/berkeley/berkeley.ts';
import { cristian } from '../../algorithms/clocks/cristian/cristian.ts';
import type { ClockDescriptor } from '../../algorithms/clocks/descriptor.ts';
import type { Discipline } from '../../algorithms/clocks/disciplines/index.ts';
import { clockAlgorithms } from '../../algorithms/clocks/index.ts';
import { marzullo, defaults as marzulloDefaults } from '../../algorithms/clocks/marzullo/marzullo.ts';
import type { ProgramClock } from '../../algorithms/clocks/program.ts';
import { missingProgram } from '../../core/program.ts';
import type { Effect, Input, Member, Protocol, Reading } from '../../core/protocol.ts';
import type { Clock, Node, NodeConfig } from './types.ts';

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

type Configured = Pick<NodeConfig, 'cristian' | 'berkeley' | 'marzullo'>;

/** Applies the mutant, if there is one. */
const applyMutant = <R>(plant: ((algorithm: R) => R) | undefined, algorithm: R): R => plant?.(algorithm) ?? algorithm;

function refuseToRun(): never {
  throw missingProgram('clock');
}
const withoutProgram: Protocol<ProgramClock> = { start: refuseToRun, step: refuseToRun };

/** Returns a function that gives the clock algorithms for a discipline. The results are cached. */
export function clocksByDiscipline(
  config: Configured,
  program: Protocol<ProgramClock> = withoutProgram,
): (discipline: Discipline) => Clocks {
  const cache = new Map<Discipline, Clocks>();
  return (discipline) => {
    const cached = cache.get(discipline);
    if (cached !== undefined) return cached;
    const algorithms = createClocks(
      { ...config, cristian: { ...config.cristian, discipline }, berkeley: { ...config.berkeley, discipline } },
      program,
    );
    cache.set(discipline, algorithms);
    return algorithms;
  };
}

function createClocks(
  { cristian: cristianConfig, berkeley: berkeleyConfig, marzullo: marzulloConfig = marzulloDefaults }: Configured,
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
