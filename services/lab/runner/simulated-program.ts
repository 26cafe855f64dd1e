/** Runs a scenario in the simulator, with a user's program as child processes. */
import type { Scenario } from '../../../shared/scenario/scenario.ts';
import { type ProgramRun, runProgram } from '../../../shared/sim/run-program.ts';
import { createProgramLauncher } from '../../common/program/launcher.ts';
import { isStartFailure } from '../../common/program/start-failure.ts';
import { usageFailure } from '../failure.ts';
import { refuseLargeRun } from './simulated.ts';

export function simulateWithProgram(scenario: Scenario, seed: number, command: string, answerMs: number | undefined): ProgramRun {
  refuseLargeRun(scenario);
  const launcher = createProgramLauncher(command);
  try {
    const result = runProgram({ ...scenario, seed }, launcher.launch, { answerMs });
    if (result.error !== undefined && isStartFailure(result.error.reason)) throw usageFailure(result.error.reason);
    return result;
  } finally {
    launcher.close();
  }
}

/** What the program printed, which a history does not contain. */
export function formatPrinted({ run, steps }: ProgramRun): readonly string[] {
  const names = new Map<number, string>(run.scenario.nodes.map(({ id, name }) => [id, name]));
  const lines = steps.flatMap(({ at, node, actions }) =>
    actions
      .flatMap((action) => (action.type === 'log' ? action.text.split('\n') : []))
      .map((text) => `${(at / 1e6).toFixed(6).padStart(12)}  ${names.get(node)}  ${text}`),
  );
  return lines.length === 0 ? [] : ['', 'The program printed:', ...lines];
}
