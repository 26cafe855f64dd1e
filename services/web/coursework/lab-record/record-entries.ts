/**
 * Writes the tasks of a record. The exercises' worker gives each worked answer, and the checker runs each program. A
 * function that takes a `signal` throws once that is aborted. It also throws if a worker cannot be loaded, because the
 * record would then lack results for which the student is not to blame.
 */
import { effect } from '@preact/signals';
import { release } from '../../../../shared/core/release.ts';
import type { Assignment } from '../../../../shared/teaching/assignments/types.ts';
import { type Flag, fieldOf } from '../../../../shared/teaching/exercises/fields.ts';
import type { ExerciseName } from '../../../../shared/teaching/exercises/index.ts';
import {
  describeCheck,
  type Missing,
  toProgramEntry,
  toSharedProgram,
  writeCheck,
  writeSources,
} from '../../../../shared/teaching/exercises/program/report.ts';
import { type RecordTask, tag, writeGiven } from '../../../../shared/teaching/exercises/record.ts';
import { toWorkedEntry } from '../../../../shared/teaching/exercises/report.ts';
import type { Answered, Question, Reply } from '../answers/answer.ts';
import { formatTitle, solver } from '../answers/catalogue.ts';
import type { Opened } from '../assignment/opened.ts';
import { type CheckReport, formatStart, type Program } from '../program-runner/messages.ts';
import type { Check, Status } from '../programs/checker.ts';
import { checker, checkProgram, findReport } from '../programs/session.ts';

export interface NumberedQuestion extends Question {
  /** The number on the lab sheet, as in `Task 1`. */
  readonly number?: string | undefined;
}

export interface Work {
  readonly opened: Opened;
  readonly program: Program;
}

async function answer({ exercise, input }: Question, signal: AbortSignal): Promise<Reply> {
  signal.throwIfAborted();
  const question = { exercise, input };
  const known = solver.replyTo(question);
  if (known !== undefined && known.is !== 'failed') return known;
  solver.ask(question);
  let stopWaiting = (): void => undefined;
  return new Promise<Reply>((resolve, reject) => {
    stopWaiting = effect(() => {
      const reply = solver.replyTo(question);
      if (reply !== undefined && reply !== known) resolve(reply);
    });
    signal.addEventListener('abort', () => reject(signal.reason));
  }).finally(stopWaiting);
}

async function runChecker(start: () => Promise<Check>, signal: AbortSignal): Promise<Check> {
  signal.throwIfAborted();
  signal.addEventListener('abort', checker.stop);
  const check = await start();
  signal.removeEventListener('abort', checker.stop);
  signal.throwIfAborted();
  const { status } = check;
  if (status.is === 'error' && status.cause !== undefined) throw new Error(status.message, { cause: status.cause });
  return check;
}

/** Without an error of the browser, only a program that gives no answer keeps the worker from finishing. */
const explainEnd = (subject: string, status: Status): Missing => ({
  reason:
    status.is === 'error'
      ? `${subject} could not be made. ${status.message}`
      : `${subject} was stopped, because the program gave no answer. Look for an endless loop.`,
});

/**
 * The checks that gave no report, by their record and their assignment. Two tasks share each program. A busy machine can
 * stop a correct program, so the next record tries again.
 */
const unfinishedChecks = new WeakMap<AbortSignal, Map<Assignment, Missing>>();

async function checkEveryStage({ opened, program }: Work, signal: AbortSignal): Promise<CheckReport | Missing> {
  const unfinished = unfinishedChecks.get(signal) ?? new Map<Assignment, Missing>();
  const known = findReport(opened, program) ?? unfinished.get(opened.assignment);
  if (known !== undefined) return known;
  const { report, status } = await runChecker(() => checkProgram(opened, program, { keepsGoing: true }), signal);
  if (report !== undefined) return report;
  const missing = explainEnd('The check', status);
  unfinishedChecks.set(signal, unfinished.set(opened.assignment, missing));
  return missing;
}

function toUnansweredEntry(
  { exercise, input, number }: NumberedQuestion,
  reply: Exclude<Reply, Answered>,
  programSections: readonly string[],
): RecordTask {
  const labelOf = (flag: string): string => fieldOf(exercise, flag as Flag).label;
  const [outcome, ...details] =
    reply.is === 'refused'
      ? [
          `There is a mistake in “${labelOf(reply.flag)}”, so this task has no answer.`,
          `${labelOf(reply.flag)}: ${reply.reason}`,
        ]
      : [reply.reason];
  const sections = [
    '<h2>Input</h2>',
    writeGiven(Object.entries(input).map(([flag, text]) => [labelOf(flag), text])),
    ...[outcome, ...details].map((sentence) => tag('p', sentence)),
    ...programSections,
  ];
  return { title: formatTitle(exercise, number), outcome, sections, source: undefined };
}

/** `work` is a program for the question's exercise. `isBrief` is for a record with many tasks. */
export async function writeQuestionEntry(
  question: NumberedQuestion,
  work: Work | undefined,
  signal: AbortSignal,
  isBrief = false,
): Promise<RecordTask> {
  const reply = await answer(question, signal);
  if (reply.is === 'failed' && reply.cause !== undefined) throw new Error(reply.reason, { cause: reply.cause });
  const title = formatTitle(question.exercise, question.number);
  if (work === undefined)
    return reply.is === 'answered'
      ? toWorkedEntry(title, reply.worked, { command: reply.command, runtime: reply.runtime, release })
      : toUnansweredEntry(question, reply, []);
  const { opened, program } = work;
  const sources = [program.main];
  const check = await checkEveryStage(work, signal);
  if (reply.is !== 'answered') {
    const shared = toSharedProgram({ sources, check });
    return isBrief
      ? { ...toUnansweredEntry(question, reply, []), program: shared }
      : toUnansweredEntry(question, reply, shared.sections);
  }
  const asked = { exercise: question.exercise as ExerciseName, input: question.input };
  const played = await runChecker(
    () => checker.start({ assignment: opened.assignment, program, question: asked }),
    signal,
  );
  const run = played.run ?? explainEnd('The run', played.status);
  const command = 'reason' in run ? reply.command : `${reply.command} ${formatStart(program)}`;
  return toProgramEntry(
    title,
    reply.worked,
    { sources, run, check },
    { command, runtime: reply.runtime, release },
    isBrief,
  );
}

/** For a program that belongs to no task of the lab sheet. If it has an exercise, it runs on the example numbers. */
export async function writeAssignmentEntry(work: Work, signal: AbortSignal): Promise<RecordTask> {
  const check = await checkEveryStage(work, signal);
  const { shows, command } = 'reason' in check ? { shows: { sections: [] }, command: undefined } : check;
  if ('exercise' in shows) return writeQuestionEntry({ exercise: shows.exercise, input: {} }, work, signal);
  const { name, description } = work.opened.assignment;
  const outcome = describeCheck(check);
  return {
    title: `The assignment ${name}`,
    outcome,
    sections: [
      '<h2>Input</h2>',
      writeGiven([['Task', description]]),
      '<h2>Result</h2>',
      tag('p', outcome),
      ...writeSources([work.program.main]),
      ...shows.sections,
      writeCheck(check),
    ],
    source: command === undefined ? undefined : { command, runtime: 'in the simulator', release },
  };
}
