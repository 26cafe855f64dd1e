/** Asks what happens to the browser's work when saved work is opened. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { sheetTasks } from '../../../../shared/teaching/exercises/examples.ts';
import type { Input } from '../../../../shared/teaching/exercises/fields.ts';
import { FormDialog } from '../../components/widgets/form-dialog.tsx';
import type { SavedWork } from './saved-work/zip-writer.ts';
import { formatNumbers, listUnreadable, stores } from './sheet.ts';
import { collectWork, compareWork, listWork, nameProgram, type Opening } from './stored-work.ts';

export function hasOtherWork(work: SavedWork): boolean {
  const { replaced, extra } = compareWork(collectWork(stores), work);
  return [...listWork(replaced), ...listWork(extra), ...listUnreadable()].length > 0;
}

export const MissingFiles = ({ work: { missing } }: { readonly work: SavedWork }) =>
  missing === undefined ? null : (
    <p class="work-note error-box warn" role="alert">
      Missing from the zip file: {formatAll(missing)}. If you have renamed a file, give it its old name again.
    </p>
  );

function Changes({ work }: { readonly work: SavedWork }) {
  const { replaced, extra } = compareWork(collectWork(stores), work);
  const unreadable = Object.keys(work.numbers).length > 0 ? listUnreadable() : [];
  return (
    <>
      {replaced.programs.length > 0 && (
        <p>
          The file has another text of <b>{formatAll(replaced.programs.map(nameProgram))}</b>. The browser’s text stays
          in Code, under “Show the other text”.
        </p>
      )}
      {sheetTasks
        .filter(({ task }) => task in replaced.numbers)
        .map((task) => (
          <p key={task.task}>
            The numbers of <b>{task.number}</b> change.
            <small>Now: {formatNumbers(task, replaced.numbers[task.task] as Input)}</small>
            <small>In the file: {formatNumbers(task, work.numbers[task.task] as Input)}</small>
          </p>
        ))}
      {unreadable.length > 0 && <p>The file replaces {formatAll(unreadable)}.</p>}
      {listWork(extra).length > 0 && (
        <p>
          You keep <b>{formatAll(listWork(extra))}</b>.
        </p>
      )}
    </>
  );
}

interface Props {
  readonly file: string;
  readonly work: SavedWork;
  readonly onOpen: (opening: Opening) => void;
  readonly onClose: () => void;
  /** What follows the choices. */
  readonly children: ComponentChildren;
}

export function OpenDialog({ file, work, onOpen, onClose, children }: Props) {
  const chosen = useSignal<Opening>('keep');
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
      submit={() => onOpen(chosen.value)}
      onClose={onClose}
    >
      <MissingFiles work={work} />
      <div class="opening">
        {offer('keep', 'Keep both: the work in this browser is mine')}
        <Changes work={work} />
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
