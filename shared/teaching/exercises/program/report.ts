/** Writes a task of a record with a student's own program: its source, its run, its check, and the worked answer. */
import { printable, printableLines } from '../../../core/text/printable.ts';
import { keepTogether, type RecordTask, type ReportSource, tag, writeGiven } from '../record.ts';
import { outputClass, type WorkedAnswer, writeFigure, writeInput } from '../report.ts';
import type { Account } from './account.ts';
import type { ProgramTask } from './types.ts';

export interface SourceFile {
  readonly name: string;
  readonly text: string;
}

/** The sentence that says why there is no run, or no result of the check. */
export interface Missing {
  readonly reason: string;
}

export interface OwnRun extends Pick<ProgramTask, 'given' | 'remarks' | 'clocks' | 'hasRandomDelays'> {
  readonly account: Account;
}

/** The command that repeats the check, and its result. */
export interface OwnCheck {
  readonly command: string;
  readonly lines: readonly string[];
  readonly summary: string;
}

export interface OwnWork {
  readonly sources: readonly SourceFile[];
  readonly run: OwnRun | Missing;
  readonly check: OwnCheck | Missing;
}

const note = (text: string): readonly string[] => (text === '' ? [] : [tag('p', text, 'note')]);
const block = (lines: readonly string[], otherwise: string, className?: string): string =>
  lines.length === 0 ? tag('p', otherwise) : tag('pre', lines.join('\n'), className ?? 'scrolls');

export const writeSources = (sources: readonly SourceFile[]): readonly string[] =>
  sources.flatMap(({ name, text }) => [
    tag('h2', `Program: ${printable(name)}`),
    tag('pre', printableLines(text.trimEnd()).join('\n'), 'scrolls'),
  ]);

export const describeCheck = (check: OwnWork['check']): string => ('reason' in check ? check.reason : check.summary);

export const writeCheck = (check: OwnWork['check']): string =>
  keepTogether(
    '<h2>Check</h2>',
    'reason' in check
      ? tag('p', check.reason)
      : tag('pre', [`$ ${check.command}`, ...check.lines, check.summary].join('\n')),
  );

function writeRun({ account, clocks }: OwnRun, isBrief: boolean): readonly string[] {
  const { output, steps, extent, diagram, summary, result } = account;
  const figure =
    diagram === undefined || isBrief ? [] : [keepTogether('<h2>Space-time diagram</h2>', writeFigure(diagram))];
  // An election is judged by its messages, which a program's output need not show.
  const hasSteps = !isBrief || clocks === undefined || output.length === 0;
  return [
    block(
      output,
      `The program printed nothing${'error' in result ? ' before the step that failed' : ''}.`,
      outputClass(output),
    ),
    ...(hasSteps
      ? ['<h2>Steps of the program</h2>', block(steps, 'The program sent no message and made no decision.')]
      : []),
    ...note(extent),
    ...figure,
    keepTogether('<h2>Result</h2>', tag('pre', summary.join('\n'), clocks && 'scrolls')),
  ];
}

/** One run cannot show that a program is correct: a Cristian program without half the round trip passes it. */
function describeRun(run: OwnWork['run']): string {
  if ('reason' in run) return 'There is no run on these numbers.';
  if ('error' in run.account.result) return 'The program fails on these numbers.';
  if (run.account.hasOtherRing) return 'The program does not follow the ring of this question.';
  return `The run on these numbers ends ${run.account.isCorrect ? 'as expected' : 'with a wrong result'}.`;
}

/** The program and its check, for the end of a record with many tasks. */
export const toSharedProgram = ({ sources, check }: Omit<OwnWork, 'run'>): NonNullable<RecordTask['program']> => ({
  title: sources.map(({ name }) => printable(name)).join(', '),
  outcome: describeCheck(check),
  sections: [...writeSources(sources), writeCheck(check)],
});

const otherDelays =
  'The two runs need not ask at the same moment, and each message takes a random time. So they have different round trips, times and adjustments.';

/**
 * `isBrief` is for a record with many tasks. The program and its check then stand at the end of the record, and the run
 * has no diagram. A clock program then has its steps only if it printed nothing.
 */
export function toProgramEntry(
  title: string,
  worked: WorkedAnswer,
  { sources, run, check }: OwnWork,
  source: ReportSource,
  isBrief = false,
): RecordTask {
  const { given, remarks } = 'reason' in run ? worked : run;
  // The program's input leaves out what describes only Lockstep's algorithm.
  const onlyWorked = worked.given.filter(([label]) => !given.some(([other]) => other === label));
  const program = toSharedProgram({ sources, check });
  const sections = [
    ...writeInput({ exercise: worked.exercise, given, remarks }),
    ...(isBrief ? [] : writeSources(sources)),
    tag('h2', `Output of ${isBrief ? program.title : 'the program'}`),
    ...('reason' in run ? [tag('p', run.reason)] : writeRun(run, isBrief)),
    ...(isBrief ? [] : [writeCheck(check)]),
    '<h2>Worked answer</h2>',
    ...note('Lockstep worked this answer out with its own algorithm, not with the program.'),
    ...note(!('reason' in run) && run.hasRandomDelays ? otherDelays : ''),
    ...(onlyWorked.length === 0 ? [] : [writeGiven(onlyWorked)]),
    ...worked.sections,
  ];
  const entry = { title, sections, source, outputRemark: 'reason' in run ? undefined : run.account.outputRemark };
  return isBrief
    ? { ...entry, outcome: describeRun(run), program }
    : { ...entry, outcome: `${program.outcome} ${describeRun(run)}` };
}
