/**
 * Simulates a cluster on Windows, whose timers fire on a tick every 15.625 ms. That is longer than the default link
 * delay. A real node holds a message in a timer for its link delay, so messages are late too.
 */
import { needsExactDelay, needsExactTimer } from '../../../services/node/exact-timers.ts';
import { randomInteger, stream } from '../../../shared/core/random.ts';
import { maxDelayOf, slowestOf } from '../../../shared/runtime/faults/delay.ts';
import { delaysOf } from '../../../shared/runtime/tuning.ts';
import { checkRun, type Run, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { runScenario } from '../../../shared/simulation/simulator/run-scenario.ts';
import { Simulator } from '../../../shared/simulation/simulator/simulator.ts';

const tickUs = 15_625;

/** The seed also chooses the instant of the first tick. `hasExactWaits` is false only to show that they are needed. */
export function runWithTicks(scenario: Scenario, seed: number, hasExactWaits = true): Run {
  const phaseUs = randomInteger(stream(seed, 'cluster'), 0, tickUs - 1);
  // What is already due needs no timer.
  const firesAt = (sim: Simulator, at: number, isExact: boolean) =>
    at <= sim.now() || (isExact && hasExactWaits) ? at : Math.ceil((at - phaseUs) / tickUs) * tickUs + phaseUs;
  const { wakeAt, transmit } = Simulator.prototype;
  Simulator.prototype.wakeAt = function (at, wake) {
    wakeAt.call(this, firesAt(this, at, needsExactTimer(at - this.now())), wake);
  };
  Simulator.prototype.transmit = function (envelope, at, sender) {
    // As in services/node/runtime.ts, the departure time includes the lateness of the timer.
    const late = firesAt(this, at, needsExactDelay(envelope));
    transmit.call(this, { ...envelope, departed: envelope.departed + late - at }, late, sender);
  };
  try {
    const run = runScenario(scenario, seed);
    // The runner of real clusters measures the jitter in the same way.
    const maxDelayUs = slowestOf(delaysOf(scenario), maxDelayOf);
    const delays = run.history.flatMap((event) => (event.kind === 'message.received' ? [event.delayUs] : []));
    return { ...run, jitter: delays.reduce((most, delay) => Math.max(most, delay - maxDelayUs), 2_000) };
  } finally {
    Object.assign(Simulator.prototype, { wakeAt, transmit });
  }
}

/** The verdicts and expectations in which a run differs from what its scenario says. */
export function listSurprises(run: Run): readonly string[] {
  const { unexpected, expectations } = checkRun(run);
  return [...unexpected, ...expectations.filter(({ met }) => !met).map(({ says }) => says)];
}
