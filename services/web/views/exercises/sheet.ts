/** The student's lab sheet in this browser: the numbers and the program of each task. */
import { effect, signal } from '@preact/signals';
import { type SheetTask, sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import { programNameOf } from '../../../starter/languages.ts';
import { storage } from '../../data/storage/storage.ts';
import { language as chosenLanguage, drafts } from '../editor/work/session.ts';
import { type Language, languages, type SourceFile } from '../editor/worker/messages.ts';
import type { NumberedQuestion, Work } from './record-entries.ts';
import { createRemembered, type StorageProblem, withoutEmptyFields } from './saved-work/remembered.ts';

export const remembered = createRemembered(storage);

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

const skeletons = import.meta.glob<string>(
  '../../../starter/{python,javascript}/{cristian,berkeley,bully,ring}.{py,mjs}',
  { query: '?raw', import: 'default', eager: true },
);

export const sheetAssignments = [...new Set(sheetTasks.map(({ exercise }) => exercise))];

/** An empty text is no program, and neither is the unchanged skeleton of a task. */
export function isProgram(assignment: string, language: Language, text: string): boolean {
  const skeleton = skeletons[`../../../starter/${language}/${programNameOf(assignment, language)}`];
  return text.trim() !== '' && text.trim() !== skeleton?.replaceAll('\r\n', '\n').trim();
}

export interface SavedProgram extends SourceFile {
  readonly language: Language;
  readonly hasPassed: boolean;
}

/**
 * Reads signals. The record takes the first: the one that was changed or chosen last. Earlier releases did not store
 * which that is, and took one that has passed, or else the one in the language of the Code view.
 */
export function listPrograms(assignment: SheetTask['exercise']): readonly SavedProgram[] {
  const rankOf = ({ language, hasPassed }: SavedProgram): number =>
    [language === drafts.languageOf(assignment), hasPassed, true].indexOf(true);
  return [...new Set([chosenLanguage.value, ...languages])]
    .flatMap((language) => {
      const [key, name] = [`${assignment}.${language}`, programNameOf(assignment, language)];
      const text = drafts.read(key) ?? '';
      return isProgram(assignment, language, text)
        ? [{ language, name, text, hasPassed: drafts.hasPassed(key, text) }]
        : [];
    })
    .toSorted((a, b) => rankOf(a) - rankOf(b));
}

export const findProgram = (assignment: SheetTask['exercise']): SavedProgram | undefined => listPrograms(assignment)[0];

/** The assignments are large, so they are loaded only for a student who has a program. */
export async function loadWork(assignment: SheetTask['exercise']): Promise<Work | undefined> {
  const saved = findProgram(assignment);
  if (saved === undefined) return undefined;
  const { openPackaged, starterProgram } = await import('../editor/work/starter-files.ts').catch(() => {
    throw new Error('The assignments could not be loaded.', { cause: 'download' });
  });
  const opened = openPackaged(assignment) as Work['opened'];
  const { name, text, language } = saved;
  return { opened, program: { ...starterProgram(opened.assignment, language), main: { name, text } } };
}
