/**
 * Writes the report of a program, as `lockstep exercise --report` does. For an assignment without an exercise, it shows
 * a run of the check instead.
 */
import { release } from '../../../../../shared/core/release.ts';
import type { TrueTime } from '../../../../../shared/core/time.ts';
import type { Launch } from '../../../../../shared/runtime/program/process.ts';
import { drawFigure } from '../../../../../shared/simulation/diagram/figure.ts';
import { runProgram } from '../../../../../shared/simulation/simulator/run-program.ts';
import { columnsOf } from '../../../../../shared/teaching/assignments/columns.ts';
import { fontSize, heightOf, layOutFailure } from '../../../../../shared/teaching/assignments/diagram.ts';
import { formatPassed, formatStage } from '../../../../../shared/teaching/assignments/result-lines.ts';
import type { Failure, ShownRun } from '../../../../../shared/teaching/assignments/types.ts';
import { exerciseNames, exercises, formatCommand } from '../../../../../shared/teaching/exercises/index.ts';
import { playTask } from '../../../../../shared/teaching/exercises/program/play.ts';
import {
  type OwnWork,
  writeCheck,
  writeProgramReport,
  writeSources,
} from '../../../../../shared/teaching/exercises/program/report.ts';
import { toProgramTask } from '../../../../../shared/teaching/exercises/program/task.ts';
import { tag, writePage } from '../../../../../shared/teaching/exercises/report.ts';
import type { CheckRequest, PassedRun } from './messages.ts';

export interface CheckOutcome {
  /** At most one for each stage. */
  readonly failures: readonly Failure[];
  readonly passedRuns: readonly PassedRun[];
}

function describeStages(
  { name, stages }: CheckRequest['assignment'],
  failures: readonly Failure[],
): Omit<OwnWork['check'], 'command'> {
  const results = stages.map((stage) => ({
    stage,
    seeds: stage.seeds,
    failure: failures.find(({ trial }) => trial.stage === stage.name),
  }));
  return {
    lines: results.flatMap((result) => formatStage(result, results)),
    summary: `${formatPassed(name, stages.length - failures.length, stages.length)}.`,
  };
}

/** With more columns in a row, the texts would be too small on paper. */
const [rowColumns, maxRows] = [8, 3];

function drawFirstSteps({ run, steps: all }: PassedRun): readonly string[] {
  const { scenario } = run;
  const steps = all.filter(({ actions }) => actions.length > 0);
  const whole: ShownRun = { run, scenario, steps, at: scenario.span as number as TrueTime, inputs: [], nodes: [] };
  const { columns } = columnsOf(whole);
  return Array.from({ length: Math.min(maxRows, Math.ceil(columns.length / rowColumns)) }, (_, row) => {
    const at = (columns[(row + 1) * rowColumns - 1] ?? whole.at) as TrueTime;
    const layout = layOutFailure({ ...whole, at }, 700, rowColumns + 1);
    const times = (layout.times ?? []).filter(({ isViolation }) => isViolation !== true);
    return `<figure>${drawFigure({ ...layout, times }, { height: heightOf(layout.lanes), fontSize, legend: [] })}</figure>`;
  });
}

function writeRun({ failures: [failure], passedRuns: [passed] }: CheckOutcome): readonly string[] {
  const nameOf = ({ trial }: PassedRun): string => `stage ${trial.stage}, seed ${trial.seed}`;
  if (failure !== undefined)
    return [tag('h2', `A failing run: ${nameOf(failure)}`), tag('pre', failure.trace.join('\n'), 'scrolls')];
  return passed === undefined
    ? []
    : [tag('h2', `The first steps of a run: ${nameOf(passed)}`), ...drawFirstSteps(passed)];
}

export function writeCodeReport(
  { assignment, program, reportAs }: CheckRequest,
  outcome: CheckOutcome,
  launch: Launch,
): string {
  const start = `-- ${program.language === 'python' ? 'python3' : 'node'} ${program.main.name}`;
  const check = { command: `npx lockstep check ${reportAs} ${start}`, ...describeStages(assignment, outcome.failures) };
  const [sources, source] = [[program.main], { runtime: 'in the simulator', release }];
  const name = exerciseNames.find((each) => exercises[each].assignment === reportAs);
  if (name === undefined) {
    const sections = [
      '<h2>Result</h2>',
      tag('p', `Check of ${check.summary}`),
      ...writeSources(sources),
      ...writeRun(outcome),
      ...writeCheck(check),
    ];
    return writePage(`The assignment ${assignment.name}`, [['Task', assignment.description]], sections.join('\n'), {
      ...source,
      command: check.command,
    });
  }
  const prepared = exercises[name].prepare({}, false);
  const task = toProgramTask(name, prepared);
  const account = playTask(task, (scenario) => runProgram(scenario, launch, { vectors: false }));
  const command = `${formatCommand(name, prepared.input)} ${start}`;
  return writeProgramReport(exercises[name].title, task, { sources, account, check }, { ...source, command });
}
