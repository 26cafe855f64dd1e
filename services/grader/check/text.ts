/** The results of a check as text, for the terminal and for reports. */

import { pluralise } from '../../../shared/core/text/plural.ts';
import { printableLines } from '../../../shared/core/text/printable.ts';
import { formatTable } from '../../../shared/core/text/table.ts';
import { chooseFirstSteps } from '../../../shared/teaching/assignments/letters.ts';
import { formatPassed } from '../../../shared/teaching/assignments/result-lines.ts';
import { hasPoints } from '../../../shared/teaching/assignments/text.ts';
import { formatTrace, tabulateTrace } from '../../../shared/teaching/assignments/trace-table.ts';
import type { Assignment, Failure } from '../../../shared/teaching/assignments/types.ts';
import { findUsualMistakes, mistakesHeading } from '../../../shared/teaching/assignments/usual-mistakes.ts';
import { countPassed, type StageResult, scoreOf } from './stages.ts';

const indent = (lines: readonly string[]): readonly string[] =>
  lines.flatMap(printableLines).map((line) => `  ${line}`.trimEnd());

export const formatAssignments = (assignments: readonly Assignment[]): readonly string[] =>
  formatTable(
    assignments.map(({ name, description }) => [name, description]),
    { leftColumns: 2 },
  );

export const formatStages = ({ stages }: Assignment): readonly string[] =>
  formatTable(
    stages.map(({ name, seeds, points, isHidden, description }) => [
      name,
      pluralise(seeds, 'seed'),
      ...(hasPoints(stages) ? [pluralise(points, 'point')] : []),
      isHidden ? `(hidden) ${description}` : description,
    ]),
    { leftColumns: 4 },
  );

/** A step that is further down in the trace does not share a terminal's screen with the hint that names it. */
const maxLinesToLetter = 12;

/** Repeats the steps with a letter, as the Code view does, if the trace reaches them late. */
export function formatLetteredSteps(failure: Failure): readonly string[] {
  const { columns, rows } = tabulateTrace(failure, failure.shown);
  const steps = rows.filter((row) => row.kind === 'step');
  const lettered = chooseFirstSteps(steps, failure.facts);
  const [first] = lettered;
  if (first === undefined) return [];
  const linesAbove = formatTrace({ columns, rows: rows.slice(0, rows.indexOf(first)) }).length;
  return linesAbove <= maxLinesToLetter ? [] : ['', 'Key steps:', ...indent(formatTrace({ columns, rows: lettered }))];
}

export function formatDetails({ scenario, original, trace, output }: Failure): readonly string[] {
  const { nodes, timeline } = scenario;
  const isShrunk = nodes.length < original.nodes || timeline.length < original.timeline;
  const heading = `${isShrunk ? 'The smallest failing run that was found' : 'The failing run'}, with ${pluralise(nodes.length, 'node')}:`;
  return [
    ...(trace.length === 0 ? [] : ['', heading, ...indent(trace)]),
    ...(output === '' ? [] : ['', 'The last output of the program:', ...indent([output])]),
  ];
}

/** A crash has its own explanation, which the list must not push off the screen. */
export function formatUsualMistakes({ task }: Assignment, { output }: Failure): readonly string[] {
  const mistakes = findUsualMistakes(task);
  if (mistakes === undefined) return [];
  if (output !== '') return [`See also "${mistakesHeading}" in TASK.md.`, ''];
  return [`${mistakesHeading} in this assignment:`, ...indent([mistakes.replaceAll('`', '')]), ''];
}

export const formatStep = (purpose: string, command: string): readonly string[] => [`${purpose}:`, `  ${command}`];

export function formatSummary(assignment: string, results: readonly StageResult[]): string {
  const notRun = results.filter(({ status }) => status === 'not-run').map(({ stage }) => stage.name);
  const { score, maxScore } = scoreOf(results);
  const points = hasPoints(results.map(({ stage }) => stage)) ? `, ${score} of ${pluralise(maxScore, 'point')}` : '';
  const passed = `${formatPassed(assignment, countPassed(results), results.length)}${points}.`;
  return notRun.length === 0 ? passed : `${passed} Not run: ${notRun.join(', ')}.`;
}
