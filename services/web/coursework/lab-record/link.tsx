/** A plain click on these links does not follow the URL, because a new URL would start the simulated cluster again. */
import type { ComponentChildren } from 'preact';
import type { SheetTask } from '../../../../shared/teaching/exercises/examples.ts';
import { formatExerciseUrl } from '../../../../shared/teaching/exercises/url.ts';
import { assignment, exerciseText, openExercise, openView, view } from '../../data/state/model.ts';
import { language } from '../programs/session.ts';
import type { SavedProgram } from '../saved-work/programs.ts';
import { findProgram, lastTask, remembered } from './sheet.ts';

interface Props {
  readonly children: ComponentChildren;
}

const Link = ({ href, open, children }: Props & { readonly href: string; readonly open: () => void }) => (
  <a
    href={href}
    onClick={(event) => {
      if (event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      open();
    }}
  >
    {children}
  </a>
);

export function ExerciseLink({ to, children }: Props & { readonly to: string }) {
  function open(): void {
    if (view.peek() === 'exercises') openExercise(to);
    else {
      exerciseText.value = to;
      openView('exercises');
    }
  }
  return (
    <Link href={`#view=exercises${to && `&${to}`}`} open={open}>
      {children}
    </Link>
  );
}

/** Opens a task with the student's own numbers. */
export const TaskLink = ({ task, children }: Props & { readonly task: SheetTask }) => (
  <ExerciseLink to={formatExerciseUrl({ ...task, input: remembered.inputOf(task) })}>{children}</ExerciseLink>
);

/** A program that has not passed in this browser may have passed in another. */
const labelOf = ({ name, hasPassed }: SavedProgram): string => (hasPassed ? `${name} passes` : `Check ${name}`);

/** Opens the task's program in the Code view, and says whether it has passed its check. */
export function ProgramLink({ task }: { readonly task: SheetTask }) {
  const program = findProgram(task.exercise);
  function open(): void {
    lastTask.value = task;
    assignment.value = task.exercise;
    if (program !== undefined) language.value = program.language;
    openView('code');
  }
  return (
    <span class={program?.hasPassed ? 'program-link passes' : 'program-link'}>
      <Link href={`#view=code&assignment=${task.exercise}`} open={open}>
        {program === undefined ? 'Write the program' : labelOf(program)}
      </Link>
    </span>
  );
}
