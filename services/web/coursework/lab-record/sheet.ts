/** The student's lab sheet in this browser: the numbers and the program of each task. */
import { effect, signal } from '@preact/signals';
import { type SheetTask, sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { type Flag, fieldOf, type Input } from '../../../../shared/teaching/exercises/fields.ts';
import { storage } from '../../data/storage/storage.ts';
import { drafts } from '../programs/session.ts';
import { listPrograms, type SavedProgram } from '../saved-work/programs.ts';
import { createRemembered, type StorageProblem, withoutEmptyFields } from '../saved-work/remembered.ts';
import type { Stores } from '../saved-work/stored-work.ts';
import type { NumberedQuestion, Work } from './record-entries.ts';

export const remembered = createRemembered(storage);
export const stores: Stores = { storage, drafts, remembered };

// The browser asks before it closes a page with work that is stored nowhere.
effect(() => {
  if (!remembered.hasUnsaved() && drafts.listUnsaved().length === 0) return undefined;
  const ask = (event: Event): void => event.preventDefault();
  addEventListener('beforeunload', ask);
  return () => removeEventListener('beforeunload', ask);
});

const untilRemoved =
  'They are left as they are. Until you remove your work, tasks open with their examples, and new numbers are not saved.';
export const storageWarnings: Readonly<Record<StorageProblem, string>> = {
  unreadable: `The numbers that this browser has saved for the lab sheet cannot be read. ${untilRemoved}`,
  'later-version': `The numbers of your lab sheet were saved by a newer version of Lockstep, which you need to open them. ${untilRemoved}`,
  refused:
    'This browser does not save your work. Press “Save my work” in the list before you close or reload the page.',
};

export function listUnreadable(): readonly string[] {
  const { problem } = remembered.state.value;
  return problem === 'unreadable' || problem === 'later-version' ? ['the numbers that this page cannot read'] : [];
}

export const formatNumbers = (task: SheetTask, input: Input): string =>
  Object.entries(withoutEmptyFields(input))
    .map(
      ([flag, text]) => `${fieldOf(task.exercise, flag as Flag).label}: ${text.trim().replaceAll(/,?\s*\n\s*/g, ', ')}`,
    )
    .join(' · ');

export const questionOf = (task: SheetTask): NumberedQuestion => ({
  exercise: task.exercise,
  input: withoutEmptyFields(remembered.inputOf(task)),
  number: task.number,
});

/** The task that was open last. */
export const lastTask = signal<SheetTask | undefined>(undefined);

/** The task for which an assignment is written. Of two, it is the one that was open last, or else the first that is no example. */
export const findTaskOf = (assignment: string): SheetTask | undefined =>
  [lastTask.value, ...sheetTasks.filter(({ task }) => task.startsWith('task-'))].find(
    (task) => task?.exercise === assignment,
  );

export const sheetAssignments = [...new Set(sheetTasks.map(({ exercise }) => exercise))];

export const findProgram = (assignment: SheetTask['exercise']): SavedProgram | undefined =>
  listPrograms(drafts, assignment)[0];

/** The assignments are large, so they are loaded only for a student who has a program. */
export async function loadWork(assignment: SheetTask['exercise']): Promise<Work | undefined> {
  const saved = findProgram(assignment);
  if (saved === undefined) return undefined;
  const { openPackaged, starterProgram } = await import('../programs/starter-files.ts').catch(() => {
    throw new Error('The assignments could not be loaded.', { cause: 'download' });
  });
  const opened = openPackaged(assignment) as Work['opened'];
  const { name, text, language } = saved;
  return { opened, program: { ...starterProgram(opened.assignment, language), main: { name, text } } };
}
