/** Runs a scenario in the simulator, with a user's program as child processes. */

import { printable, printableLines } from '../../../shared/core/text/printable.ts';
import type { Duration, TrueTime } from '../../../shared/core/time.ts';
import { ProgramError } from '../../../shared/runtime/program/process.ts';
import { namesOf, type Scenario } from '../../../shared/scenarios/scenario.ts';
import { createProgramMembers, type ProgramStep } from '../../../shared/simulation/simulator/run-program.ts';
import { createScenarioSimulator, type SimulatorOptions } from '../../../shared/simulation/simulator/run-scenario.ts';
import { StartFailure } from '../../common/cli/failure.ts';
import { createProgramLauncher } from '../../common/program/launcher.ts';
import type { OwnProgram } from './runtimes.ts';
import { refuseLargeRun, runWholeInstants } from './simulated.ts';

interface ProgramSetup extends Pick<SimulatorOptions, 'seed' | 'vectors' | 'observe' | 'onUnrecorded'> {
  /** Receives each line that the program prints, with its time and node. A history does not contain these lines. */
  readonly onPrinted: (line: string) => void;
  /** Called if the program breaks the protocol, which ends the run. */
  readonly onError: (message: string) => void;
}

/** Like `simulateInSlices`. One step of a program can take seconds, so each instant is a slice. */
export function* simulateWithProgram(
  scenario: Scenario,
  { command, answerMs }: OwnProgram,
  { onPrinted, onError, ...setup }: ProgramSetup,
): Generator<Duration> {
  refuseLargeRun(scenario);
  const names: ReadonlyMap<number, string> = namesOf(scenario);
  function onStep({ at, node, actions }: ProgramStep): void {
    for (const text of actions.flatMap((action) => (action.type === 'log' ? printableLines(action.text) : [])))
      onPrinted(`${(at / 1e6).toFixed(6).padStart(12)}  ${printable(names.get(node) ?? '')}  ${text}`);
  }
  let now = (): TrueTime => 0 as TrueTime;
  const launcher = createProgramLauncher(command);
  const { protocolOf, end } = createProgramMembers(launcher.launch, { answerMs, now: () => now(), onStep });
  try {
    const sim = createScenarioSimulator({ ...scenario, seed: setup.seed }, { ...setup, protocolOf });
    now = () => sim.now();
    yield* runWholeInstants(sim, scenario.span, () => true);
  } catch (error) {
    if (!(error instanceof ProgramError)) throw error;
    if (error.wrongCommand !== undefined) throw new StartFailure(error);
    onError([printable(error.message), ...printableLines(error.output)].join('\n').trimEnd());
  } finally {
    end();
    launcher.close();
  }
}
