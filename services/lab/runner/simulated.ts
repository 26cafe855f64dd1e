/** Runs a scenario in the simulator, and rejects a run that would exhaust the memory or take too many steps. */
import { getHeapStatistics } from 'node:v8';
import { type Duration, elapsed, none, type TrueTime } from '../../../shared/core/time.ts';
import { estimateRunSize } from '../../../shared/scenarios/file/size.ts';
import type { RunContext, Scenario } from '../../../shared/scenarios/scenario.ts';
import {
  createScenarioSimulator,
  labSheetEpoch,
  type SimulatorOptions,
} from '../../../shared/simulation/simulator/run-scenario.ts';
import type { Simulator } from '../../../shared/simulation/simulator/simulator.ts';
import { type Failure, usageFailure } from '../../common/cli/failure.ts';

export interface Limits {
  readonly heapBytes: number;
  /** A step is one timer, delivery or fault. */
  readonly steps: number;
}

export const maxSteps = 200_000_000;
const defaultLimits: Limits = { heapBytes: getHeapStatistics().heap_size_limit, steps: maxSteps };
/**
 * A run may fill only this share of the heap: Node's limit includes the space for new objects, and the checkers need
 * memory too.
 */
const usableShareOfHeap = 0.85;
const stepsPerSlice = 1_024;

export const formatGigabytes = (bytes: number): string => `${(bytes / 1e9).toFixed(1)} GB`;
const shrinkHint = 'use a shorter span, fewer nodes or longer periods';

const sizeFailure = ({ name, nodes, span }: Scenario, reason: string): Failure =>
  usageFailure(`${name} is too large to simulate (${nodes.length} nodes, span ${span / 1e6} s): ${reason}`);

/** Throws if the estimated size of the run exceeds the limits. */
export function refuseLargeRun(scenario: Scenario, limits: Limits = defaultLimits): void {
  const tooLarge = (reason: string): Failure => sizeFailure(scenario, reason);
  const { events, stateBytes, heartbeats } = estimateRunSize(scenario);
  if (stateBytes > limits.heapBytes)
    throw tooLarge(
      `its nodes need about ${formatGigabytes(stateBytes)}, and the limit is Node's heap of ${formatGigabytes(limits.heapBytes)}; use fewer nodes`,
    );
  if (events + heartbeats > limits.steps)
    throw tooLarge(
      `it takes about ${Math.round(events + heartbeats)} steps, and the limit is ${limits.steps}; ${shrinkHint}`,
    );
}

export const simulatedContextOf = (scenario: Scenario): RunContext => ({
  scenario,
  from: 0 as TrueTime,
  epoch: labSheetEpoch,
  jitter: none,
});

/**
 * Passes the events to `observe`, and retains none. Yields the simulated time after each slice of about a thousand
 * steps.
 */
export function* simulateInSlices(
  scenario: Scenario,
  setup: Pick<SimulatorOptions, 'seed' | 'vectors' | 'observe' | 'onUnrecorded'>,
  limits: Limits = defaultLimits,
): Generator<Duration> {
  const { span } = scenario;
  const tooLarge = (reason: string): Failure => sizeFailure(scenario, reason);
  refuseLargeRun(scenario, limits);
  const sim = createScenarioSimulator(scenario, setup);
  let steps = 0;
  const moment = (): string => `at ${sim.now() / 1e6} s`;
  yield* runWholeInstants(sim, span, () => {
    steps += 1;
    if (steps > limits.steps)
      throw tooLarge(`${moment()} it reached the limit of ${limits.steps} steps; ${shrinkHint}`);
    if (steps % stepsPerSlice !== 0) return false;
    if (getHeapStatistics().used_heap_size > usableShareOfHeap * limits.heapBytes)
      throw tooLarge(`${moment()} it filled Node's heap of ${formatGigabytes(limits.heapBytes)}; ${shrinkHint}`);
    return true;
  });
}

/**
 * Runs a new simulator for `span`. `endsSlice` is called after each step. A slice always includes every step of its
 * last instant, so a caller that stops there has the history of a shorter run.
 */
export function* runWholeInstants(sim: Simulator, span: Duration, endsSlice: () => boolean): Generator<Duration> {
  const done = (): Duration => elapsed(0 as TrueTime, sim.now());
  for (;;) {
    sim.run(elapsed(sim.now(), span as number as TrueTime), endsSlice);
    sim.run(none, () => {
      endsSlice();
      return false;
    });
    if (done() === span) return;
    yield done();
  }
}
