/**
 * Prepares a scenario for a user's program. The command that starts the program comes only from `--program`. A scenario
 * can only say which algorithm the program replaces: the clock algorithm, the election or the lock.
 */

import { type ProgramPart, replaceableParts } from '../../../shared/core/program.ts';
import { workloadsOf } from '../../../shared/runtime/program/member.ts';
import type { Scenario } from '../../../shared/scenarios/scenario.ts';
import { usageFailure } from '../../common/cli/failure.ts';

export type ProgramFlags = Readonly<Partial<Record<ProgramPart, 'program'>>> & {
  readonly program?: string;
  /** In milliseconds. */
  readonly timeout?: number;
};

const partNames: Readonly<Record<ProgramPart, string>> = {
  clock: 'clock algorithm',
  election: 'election',
  mutex: 'lock',
};

/**
 * The expectations and lab sheet text of a scenario describe its original algorithm, so they are removed when
 * that is replaced.
 */
function replaceAlgorithm(scenario: Scenario, workload: ProgramPart): Scenario {
  if (workloadsOf(scenario).includes(workload)) return scenario;
  const { expectedVerdicts: _, labSheet: __, ...rest } = scenario;
  const part = workload === 'clock' ? 'program' : { ...scenario[workload], algorithm: 'program' };
  return { ...rest, expectations: [], [workload]: part };
}

/**
 * Throws a usage failure if the scenario needs a program and none is given, or if a program is given and the scenario
 * needs none.
 */
export function applyProgramFlags(original: Scenario, flags: ProgramFlags): Scenario {
  const scenario = replaceableParts
    .filter((workload) => flags[workload] !== undefined)
    .reduce(replaceAlgorithm, original);
  const [workload, second] = workloadsOf(scenario);
  if (workload === undefined) {
    if (flags.program !== undefined)
      throw usageFailure(
        `${scenario.name} does not say which algorithm the program replaces: add --clock program, --election program or --mutex program`,
      );
    if (flags.timeout !== undefined) throw usageFailure('--timeout applies only to a program: add --program "COMMAND"');
    return scenario;
  }
  if (second !== undefined)
    throw usageFailure(
      `a program replaces one algorithm, but here it would be the ${partNames[workload]} and the ${partNames[second]}`,
    );
  if (flags.program === undefined)
    throw usageFailure(
      `the ${partNames[workload]} of ${scenario.name} is your own program: give its command, as in --program "python3 main.py"`,
    );
  return scenario;
}
