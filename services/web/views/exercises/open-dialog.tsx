/** Asks what happens to the browser's work when saved work is opened. */
import { type Signal, useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import type { SheetTask } from '../../../../shared/teaching/exercises/examples.ts';
import type { Input } from '../../../../shared/teaching/exercises/fields.ts';
import { FormDialog } from '../../components/widgets/form-dialog.tsx';
import { formatNumbers, listUnreadable, remembered, stores } from '../../coursework/lab-record/sheet.ts';
import {
  collectWork,
  compareWork,
  listWork,
  nameProgram,
  type Opening,
} from '../../coursework/saved-work/stored-work.ts';
import type { SavedWork } from '../../coursework/saved-work/zip-writer.ts';
import { hasNotes } from '../../data/storage/notes.ts';
import { storage } from '../../data/storage/storage.ts';
import { adoptStyles } from '../../styles/adopt.ts';
import { FileProblems } from './file-problems.tsx';
import styles from './open-dialog.css?inline';

adoptStyles(styles);

/** What the dialog calls the work that is opened, and the work that is already here. */
export const fileWords = {
  source: 'The file',
  inSource: 'In the file',
  inOwn: 'In this browser',
  own: 'the browser’s',
  untaken: '',
};
export const localhostWords: Words = {
  source: 'localhost',
  inSource: 'At localhost',
  inOwn: 'At this address',
  own: 'this address’s',
  untaken: 'Otherwise those of localhost are saved as a zip file.',
};
type Words = Readonly<typeof fileWords>;

export const listNotes = (): readonly string[] => (hasNotes(storage) ? ['the notes of your report'] : []);

export function hasOtherWork(work: SavedWork): boolean {
  const { replaced, conflicts, extra } = compareWork(collectWork(stores), work);
  return [...replaced, ...conflicts, ...listWork(extra), ...listUnreadable()].length > 0;
}

interface ChangesProps extends Pick<Props, 'work' | 'words'> {
  /** The tasks that get the file's numbers in place of the browser's. */
  readonly taken: Signal<readonly SheetTask[]>;
}

function Changes({ work, words, taken }: ChangesProps) {
  const { replaced, conflicts, extra } = compareWork(collectWork(stores), work);
  const untaken = conflicts.filter((task) => !taken.value.includes(task));
  const numbers = {
    ...extra.numbers,
    ...Object.fromEntries(untaken.map((task) => [task.task, remembered.inputOf(task)])),
  };
  const kept = [...listWork({ ...extra, numbers }), ...listUnreadable()];
  function toggle(task: SheetTask): void {
    taken.value = taken.value.includes(task) ? taken.value.filter((each) => each !== task) : [...taken.value, task];
  }
  return (
    <>
      {replaced.length > 0 && (
        <p>
          {words.source} has another version of <b>{formatAll(replaced.map(nameProgram))}</b>. The one{' '}
          {words.inOwn.toLowerCase()} stays in Code, under “Show the other version”.
        </p>
      )}
      {conflicts.map((task) => (
        <p key={task.task}>
          {words.source} has other numbers for <b>{task.number}</b>.
          <small>
            {words.inOwn}: {formatNumbers(task, remembered.inputOf(task))}
          </small>
          <small>
            {words.inSource}: {formatNumbers(task, work.numbers[task.task] as Input)}
          </small>
          <label>
            <input type="checkbox" checked={taken.value.includes(task)} onChange={() => toggle(task)} /> Replace{' '}
            {words.own} numbers for {task.number}
          </label>
          <small>{words.untaken}</small>
        </p>
      ))}
      {kept.length > 0 && (
        <p>
          You keep <b>{formatAll(kept)}</b>.
        </p>
      )}
    </>
  );
}

interface Props {
  readonly title: string;
  readonly words: Words;
  readonly work: SavedWork;
  readonly onOpen: (opening: Opening, taken: readonly SheetTask[]) => void;
  readonly onClose: () => void;
  /** What follows the choices. */
  readonly children: ComponentChildren;
}

export function OpenDialog({ title, words, work, onOpen, onClose, children }: Props) {
  const chosen = useSignal<Opening>('keep');
  const taken = useSignal<readonly SheetTask[]>([]);
  const offer = (opening: Opening, label: string) => (
    <label>
      <input
        type="radio"
        name="opening"
        value={opening}
        checked={chosen.value === opening}
        onChange={() => (chosen.value = opening)}
      />{' '}
      {label}
    </label>
  );
  return (
    <FormDialog
      title={title}
      submitLabel={chosen.value === 'keep' ? 'Open' : 'Remove and open'}
      submit={() => onOpen(chosen.value, taken.value)}
      onClose={onClose}
    >
      <FileProblems problems={work.problems} />
      <div class="opening">
        {offer('keep', `Keep both: the work ${words.inOwn.toLowerCase()} is mine`)}
        <Changes work={work} words={words} taken={taken} />
      </div>
      <div class="opening">
        {offer('remove', `Remove the work ${words.inOwn.toLowerCase()} first`)}
        <p>
          For a shared computer. This removes{' '}
          <b>
            {formatAll(['the student’s name', ...listNotes(), ...listWork(collectWork(stores)), ...listUnreadable()])}
          </b>
          . You cannot undo it.
        </p>
      </div>
      {children}
    </FormDialog>
  );
}
