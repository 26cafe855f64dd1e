/** Writes the input of an exercise and its worked answer, as sections of a record. */

import { element, escapeXml } from '../../diagrams/markup.ts';
import { drawDiagram } from './diagram.ts';
import { type AnyExerciseName, fieldOf } from './fields.ts';
import { pageColumns, type WorkingBlock } from './format.ts';
import { keepTogether, type RecordTask, type ReportSource, tag, writeGiven, writeRecord } from './record.ts';
import { describeRemark } from './sentences/remarks.ts';
import { labelVoice } from './sentences/voice.ts';
import type { AnyDiagram, ExerciseDescription, Solution, Task } from './types.ts';

/** It has no functions, so a worker can send it. */
export interface WorkedAnswer extends Pick<Task, 'given' | 'remarks'> {
  readonly exercise: AnyExerciseName;
  /** HTML. */
  readonly sections: readonly string[];
}

/** Output with many short lines is set in two columns, to save paper. */
export const outputClass = (lines: readonly string[]): string | undefined =>
  lines.length > 8 && lines.every(({ length }) => length <= 44) ? 'short-lines' : undefined;

/** A sentence may wrap, but a table may not. A table that is wider than the page gets a smaller font. */
function writeWorking(blocks: readonly WorkingBlock[]): string {
  const parts = blocks.map(({ kind, lines }) => {
    const text = escapeXml(lines.map((line) => `${line}\n`).join(''));
    if (kind === 'text') return text;
    const percent = Math.floor(100 * Math.min(1, pageColumns / Math.max(...lines.map(({ length }) => length))));
    return element('span', { class: `table size-${percent}` }, text);
  });
  return element('pre', { class: 'working' }, parts.join(''));
}

const chartCaption = tag('figcaption', 'The skew grows until the clocks are synchronised.');

export const writeFigure = (diagram: AnyDiagram): string =>
  `<figure>\n${drawDiagram(diagram)}${diagram.kind === 'skew' ? chartCaption : ''}\n</figure>`;

export const writeInput = ({ exercise, given, remarks }: Omit<WorkedAnswer, 'sections'>): readonly string[] => [
  '<h2>Input</h2>',
  writeGiven(given),
  // The input already lists the processes.
  ...remarks
    .filter(({ kind }) => kind !== 'numbered')
    .map((remark) =>
      tag(
        'p',
        `${fieldOf(exercise, remark.flag).label}: ${describeRemark(remark, labelVoice(exercise), 'report')}`,
        'note',
      ),
    ),
];

/** A page may begin with any of these headings, so each says that what follows is not the student's. */
const writeHeading = (subject: string): string => tag('h3', `Lockstep’s ${subject}`);

export function writeWorkedAnswer({ name, difference }: ExerciseDescription, solution: Solution): WorkedAnswer {
  const { given, remarks, blocks, diagram } = solution;
  const lines = solution.workedLines ?? solution.lines;
  const sections = [
    writeHeading('output'),
    tag('pre', lines.join('\n'), outputClass(lines)),
    tag('p', difference, 'note'),
    ...(diagram === undefined
      ? []
      : [
          keepTogether(
            writeHeading(diagram.kind === 'skew' ? 'chart of the skew' : 'space-time diagram'),
            writeFigure(diagram),
          ),
        ]),
    keepTogether(writeHeading('arithmetic'), writeWorking(blocks)),
  ];
  return { exercise: name, given, remarks, sections };
}

const withoutProgram = 'Lockstep worked this answer out. No program of the student was run.';

export const toWorkedEntry = (title: string, worked: WorkedAnswer, source: ReportSource): RecordTask => ({
  title,
  outcome: 'No program. Lockstep worked the answer out.',
  sections: [...writeInput(worked), '<h2>Worked answer</h2>', tag('p', withoutProgram, 'note'), ...worked.sections],
  source,
});

export const writeReport = (description: ExerciseDescription, solution: Solution, source: ReportSource): string =>
  writeRecord([toWorkedEntry(description.title, writeWorkedAnswer(description, solution), source)]);
