/** Runs a scenario for `lockstep run`, in any runtime, and passes its events on without retaining them. */

import { describeAge, describeDuration } from '../../../shared/core/text/duration.ts';
import { type Duration, elapsed, type TrueTime } from '../../../shared/core/time.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';
import type { RunContext, Scenario } from '../../../shared/scenarios/scenario.ts';
import type { DeclinedSwitch } from '../../../shared/simulation/simulator/run-scenario.ts';
import { EndlessRunError } from '../../../shared/simulation/simulator/work-limit.ts';
import type { LongTask } from '../../common/cli/long-task.ts';
import { trueNow } from '../../common/clock.ts';
import { interruptedEarly } from './partial.ts';
import type { Runtime } from './runtime-names.ts';
import type { OwnProgram, RealRuntime } from './runtimes.ts';
import { simulatedContextOf, simulateInSlices } from './simulated.ts';

export interface PlayOptions {
  readonly on: Runtime;
  readonly seed: number;
  readonly program: OwnProgram | undefined;
  /** Whether the simulator records vector clocks. */
  readonly vectors: boolean;
  /** Receives each line that a user's program prints in the simulator. */
  readonly onPrinted: (line: string) => void;
}

export interface Playback {
  readonly run: RunContext;
  /** Passes every event to `observe`, in time order. Call it once. */
  play(observe: (event: HistoryEvent) => void): Promise<Ending>;
}

export interface Ending {
  /** In time order. */
  readonly declinedSwitches: readonly DeclinedSwitch[];
  /** Present after Ctrl-C. */
  readonly interruptedAfter?: Duration | undefined;
  /** Present if the simulator stopped a run that would never end. */
  readonly endless?: EndlessRunError | undefined;
  /** Present if a user's program broke the protocol, which ended the run. */
  readonly programError?: string | undefined;
}

/**
 * A real cluster runs during this call, because its start and its jitter are known only afterwards. The simulator runs
 * during `play`.
 */
export async function startPlayback(scenario: Scenario, options: PlayOptions, task: LongTask): Promise<Playback> {
  if (options.on !== 'simulator') return recordCluster(scenario, options.on, options, task);
  return { run: simulatedContextOf(scenario), play: (observe) => simulate(scenario, options, observe, task) };
}

function showTime(task: LongTask, { name, span }: Scenario, done: Duration): void {
  task.show(`Running ${name}: ${describeAge(done)} of ${describeDuration(span)}`, done / span);
}

/**
 * A simulation passes its events on in batches of this size. The simulator and the checkers then each run for a while
 * with their code in the processor's cache, which saves about a tenth of the time.
 */
const batchSize = 500;

async function simulate(
  scenario: Scenario,
  { seed, program, vectors, onPrinted }: PlayOptions,
  observe: (event: HistoryEvent) => void,
  task: LongTask,
): Promise<Ending> {
  let programError: string | undefined;
  const onError = (message: string): void => {
    programError = message;
  };
  const declinedSwitches: DeclinedSwitch[] = [];
  const batch: HistoryEvent[] = [];
  const flush = (): void => {
    for (const event of batch.splice(0)) observe(event);
  };
  const setup = {
    seed,
    vectors,
    observe(event: HistoryEvent): void {
      if (event.kind === 'node.unswitched')
        declinedSwitches.push({ at: elapsed(0 as TrueTime, event.trueUs), why: event.why });
      if (batch.push(event) === batchSize) flush();
    },
    onUnrecorded: (declined: DeclinedSwitch) => declinedSwitches.push(declined),
  };
  const slices =
    program === undefined
      ? simulateInSlices(scenario, setup)
      : (await import('./simulated-program.ts')).simulateWithProgram(scenario, program, {
          ...setup,
          onPrinted,
          onError,
        });
  try {
    for (const done of slices) {
      if (!task.shouldPause()) continue;
      showTime(task, scenario, done);
      await task.pause();
      if (task.signal.aborted) return { declinedSwitches, interruptedAfter: done };
    }
  } catch (error) {
    if (error instanceof EndlessRunError) return { declinedSwitches, endless: error };
    throw error;
  } finally {
    flush();
  }
  return { declinedSwitches, programError };
}

const progressIntervalMs = 200;

async function recordCluster(
  scenario: Scenario,
  on: RealRuntime,
  { seed, program }: PlayOptions,
  task: LongTask,
): Promise<Playback> {
  const { recordInRealTime } = await import('./real-time.ts');
  let from: TrueTime | undefined;
  let played = scenario;
  const timer = setInterval(() => {
    const done = from === undefined ? undefined : elapsed(from, trueNow());
    if (done === undefined || done < 0) task.show(`Starting the nodes of ${scenario.name}`);
    else if (done < played.span) showTime(task, played, done);
    else task.show(`Stopping the nodes of ${scenario.name}`);
  }, progressIntervalMs);
  try {
    const { run, events, ...ending } = await recordInRealTime(scenario, on, seed, {
      program,
      interrupt: task.signal,
      onLaunch: task.handleInterrupts,
      onStart: (at, timed) => {
        from = at;
        played = timed;
      },
    });
    async function play(observe: (event: HistoryEvent) => void): Promise<Ending> {
      task.show(`Checking ${scenario.name}`);
      for (const event of events) {
        observe(event);
        if (task.shouldPause()) await task.pause();
      }
      return ending;
    }
    return { run, play };
  } catch (error) {
    throw task.signal.aborted ? interruptedEarly() : error;
  } finally {
    clearInterval(timer);
  }
}
