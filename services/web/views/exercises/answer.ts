/** Answers a question as `lockstep exercise` does. */
import { isFailure } from '../../../../shared/checkers/verdict.ts';
import { release } from '../../../../shared/core/release.ts';
import { verdictsOf } from '../../../../shared/simulation/scenario/scenario.ts';
import { runScenario } from '../../../../shared/simulation/simulator/run-scenario.ts';
import { drawDiagram } from '../../../../shared/teaching/exercises/diagram.ts';
import {
  calculations,
  type ExerciseName,
  exercises,
  formatCommand,
  isCalculation,
} from '../../../../shared/teaching/exercises/index.ts';
import { InputError, refuseLongRuns } from '../../../../shared/teaching/exercises/input.ts';
import { writeReport } from '../../../../shared/teaching/exercises/report.ts';
import type { Flag, Input, Solution } from '../../../../shared/teaching/exercises/types.ts';
import type { ExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';

export type Question = Pick<ExerciseUrl, 'exercise' | 'input'>;

export interface Answered extends Pick<Solution, 'input' | 'summary' | 'lines' | 'working'> {
  readonly is: 'answered';
  readonly difference: string;
  /** In the colours of the page. */
  readonly svg: string | undefined;
  readonly report: string;
}

export type Reply =
  | Answered
  | { readonly is: 'refused'; readonly flag: Flag; readonly reason: string }
  | { readonly is: 'failed'; readonly reason: string };

function simulate(name: ExerciseName, input: Input): Solution {
  const task = exercises[name].prepare(input, false);
  const run = runScenario(task.scenario, task.scenario.seed, task.adaptProtocol);
  const [answer, violation] = [task.answer(run), verdictsOf(run).find(isFailure)];
  if (answer === undefined) throw new Error('the run did not finish');
  if (violation !== undefined) throw new Error(`${violation.rule}: ${violation.detail}`);
  return { ...task, ...answer };
}

export function answerQuestion({ exercise: name, input: typed }: Question): Reply {
  try {
    refuseLongRuns(typed);
    const solution = isCalculation(name) ? calculations[name].solve(typed) : simulate(name, typed);
    const { input, summary, lines, working, diagram } = solution;
    const description = { ...exercises, ...calculations }[name];
    const runtime = isCalculation(name) ? undefined : 'in the simulator';
    return {
      is: 'answered',
      input,
      summary,
      lines,
      working,
      difference: description.difference,
      svg: diagram && drawDiagram(diagram, (colour) => `var(--${colour})`),
      report: writeReport(description, solution, solution, { command: formatCommand(name, input), runtime, release }),
    };
  } catch (error) {
    if (error instanceof InputError) return { is: 'refused', flag: error.flag, reason: error.reason };
    return { is: 'failed', reason: `Lockstep could not answer this question. ${String(error)}` };
  }
}
