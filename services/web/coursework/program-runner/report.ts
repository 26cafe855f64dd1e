/** What a report says about a program, as in `lockstep exercise --report`: its check, and its run on a question. */
import type { TrueTime } from '../../../../shared/core/time.ts';
import { drawFigure } from '../../../../shared/diagrams/figure.ts';
import type { Launch } from '../../../../shared/runtime/program/process.ts';
import { runProgram } from '../../../../shared/simulation/simulator/run-program.ts';
import { columnsOf } from '../../../../shared/teaching/assignments/columns.ts';
import { fontSize, heightOf, layOutFailure } from '../../../../shared/teaching/assignments/diagram.ts';
import { formatPassed, formatStage } from '../../../../shared/teaching/assignments/result-lines.ts';
import { describeNote, tabulateTrace } from '../../../../shared/teaching/assignments/trace-table.ts';
import type { Failure, ShownRun } from '../../../../shared/teaching/assignments/types.ts';
import { exerciseNames, exercises } from '../../../../shared/teaching/exercises/index.ts';
import { playTask } from '../../../../shared/teaching/exercises/program/play.ts';
import type { OwnCheck, OwnWork } from '../../../../shared/teaching/exercises/program/report.ts';
import { toProgramTask } from '../../../../shared/teaching/exercises/program/task.ts';
import { tag } from '../../../../shared/teaching/exercises/record.ts';
import { type CheckReport, type CheckRequest, formatStart, type Language, type PassedRun } from './messages.ts';

export interface CheckOutcome {
  /** At most one for each stage. */
  readonly failures: readonly Failure[];
  readonly passedRuns: readonly PassedRun[];
}

function describeStages(
  { name, stages }: CheckRequest['assignment'],
  failures: readonly Failure[],
): Omit<OwnCheck, 'command'> {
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
const rowColumns = 8;
const maxRows = 3;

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

function writeTrace(failure: Failure): string {
  const { columns, rows } = tabulateTrace(failure, failure.shown);
  const head = [...columns.map(({ title }) => tag('th', title)), tag('th', 'actions')];
  const body = rows.map((row) =>
    row.kind === 'step'
      ? [...columns.map(({ key }) => tag('td', row[key], key)), tag('td', row.actions.join('\n'))]
      : [tag('td', row.time), `<td colspan="${columns.length}">${tag('i', describeNote(row))}</td>`],
  );
  const writeRow = (cells: readonly string[]): string => `<tr>${cells.join('')}</tr>`;
  return `<table class="failing-run"><thead>${writeRow(head)}</thead><tbody>${body.map(writeRow).join('\n')}</tbody></table>`;
}

function writeRun({ failures: [failure], passedRuns: [passed] }: CheckOutcome): readonly string[] {
  const nameOf = ({ trial }: PassedRun): string => `stage ${trial.stage}, seed ${trial.seed}`;
  if (failure !== undefined) return [tag('h2', `A failing run: ${nameOf(failure)}`), writeTrace(failure)];
  return passed === undefined
    ? []
    : [tag('h2', `The first steps of a run: ${nameOf(passed)}`), ...drawFirstSteps(passed)];
}

export function describeCheck({ assignment, program, reportAs }: CheckRequest, outcome: CheckOutcome): CheckReport {
  const exercise = exerciseNames.find((each) => exercises[each].assignment === reportAs);
  return {
    command: `npx lockstep check ${reportAs} ${formatStart(program)}`,
    ...describeStages(assignment, outcome.failures),
    shows: exercise === undefined ? { sections: writeRun(outcome) } : { exercise },
  };
}

export function runQuestion(
  { exercise, input }: NonNullable<CheckRequest['question']>,
  launch: Launch,
  language: Language,
): OwnWork['run'] {
  const task = toProgramTask(exercise, exercises[exercise].prepare(input, false));
  const { given, remarks, clocks, hasRandomDelays } = task;
  const setting = { language, zoneUs: -new Date(0).getTimezoneOffset() * 60e6 };
  const account = playTask(task, (scenario, options) => runProgram(scenario, launch, options), setting);
  return { given, remarks, hasRandomDelays, ...(clocks && { clocks }), account };
}
