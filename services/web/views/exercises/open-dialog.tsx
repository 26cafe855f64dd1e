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
import { FileProblems } from './file-problems.tsx';

export function hasOtherWork(work: SavedWork): boolean {
  const { replaced, conflicts, extra } = compareWork(collectWork(stores), work);
  return [...replaced, ...conflicts, ...listWork(extra), ...listUnreadable()].length > 0;
}

/** `taken` has the tasks that get the file's numbers in place of the browser's. */
function Changes({ work, taken }: { readonly work: SavedWork; readonly taken: Signal<readonly SheetTask[]> }) {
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
          The file has another version of <b>{formatAll(replaced.map(nameProgram))}</b>. The browser’s stays in Code,
          under “Show the other version”.
        </p>
      )}
      {conflicts.map((task) => (
        <p key={task.task}>
          The file has other numbers for <b>{task.number}</b>.
          <small>In this browser: {formatNumbers(task, remembered.inputOf(task))}</small>
          <small>In the file: {formatNumbers(task, work.numbers[task.task] as Input)}</small>
          <label>
            <input type="checkbox" checked={taken.value.includes(task)} onChange={() => toggle(task)} /> Replace the
            browser’s numbers for {task.number}
          </label>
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
  readonly file: string;
  readonly work: SavedWork;
  readonly onOpen: (opening: Opening, taken: readonly SheetTask[]) => void;
  readonly onClose: () => void;
  /** What follows the choices. */
  readonly children: ComponentChildren;
}

export function OpenDialog({ file, work, onOpen, onClose, children }: Props) {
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
      title={`Open ${file}?`}
      submitLabel={chosen.value === 'keep' ? 'Open' : 'Remove and open'}
      submit={() => onOpen(chosen.value, taken.value)}
      onClose={onClose}
    >
      <FileProblems problems={work.problems} />
      <div class="opening">
        {offer('keep', 'Keep both: the work in this browser is mine')}
        <Changes work={work} taken={taken} />
      </div>
      <div class="opening">
        {offer('remove', 'Remove the work in this browser first')}
        <p>
          For a shared computer. This removes{' '}
          <b>{formatAll(['the student’s name', ...listWork(collectWork(stores)), ...listUnreadable()])}</b>. You cannot
          undo it.
        </p>
      </div>
      {children}
    </FormDialog>
  );
}
