/** The buttons that save, open and remove a student's work, with their dialogs. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import type { SheetTask } from '../../../../shared/teaching/exercises/examples.ts';
import { nameFile } from '../../../../shared/teaching/exercises/signature.ts';
import { download } from '../../components/input/download.ts';
import { signature } from '../../components/panels/report-dialog.tsx';
import { FormDialog } from '../../components/widgets/form-dialog.tsx';
import { LoadFailure } from '../../components/widgets/load-failure.tsx';
import { listUnreadable, stores } from '../../coursework/lab-record/sheet.ts';
import { recoverFileNames } from '../../coursework/saved-work/programs.ts';
import { collectWork, listWork, type Opening, storeWork, zipWork } from '../../coursework/saved-work/stored-work.ts';
import type { RefusedWork } from '../../coursework/saved-work/zip-reader.ts';
import type { SavedWork } from '../../coursework/saved-work/zip-writer.ts';
import { droppedWork } from '../../data/storage/dropped-work.ts';
import { storage } from '../../data/storage/storage.ts';
import { FileProblems } from './file-problems.tsx';
import { fileWords, hasOtherWork, listNotes, OpenDialog } from './open-dialog.tsx';

type Status =
  | { readonly is: 'idle' | 'removing' | 'removed' }
  | { readonly is: 'reading' | 'not-loaded'; readonly file: File }
  | { readonly is: 'opening'; readonly file: string; readonly work: SavedWork }
  | { readonly is: 'opened'; readonly work: SavedWork; readonly kept: readonly SheetTask[]; readonly removals: number }
  | ({ readonly is: 'refused'; readonly file: string } & RefusedWork);

const listOwnWork = (): readonly string[] => listWork(collectWork(stores));

async function saveWork(): Promise<void> {
  download(await zipWork(stores), `${nameFile('Lab programs', signature.value)}.zip`, 'application/zip');
}

export const SaveButton = ({ label }: { readonly label: string }) => (
  <button type="button" disabled={listOwnWork().length === 0} onClick={() => void saveWork()}>
    {label}
  </button>
);

/** `kept` are the tasks whose numbers in the file were not opened. */
function describeOpening({ numbers, programs, problems }: SavedWork, kept: readonly SheetTask[]): string {
  const entries = Object.entries(numbers).filter(([name]) => !kept.some(({ task }) => task === name));
  const opened = listWork({ numbers: Object.fromEntries(entries), programs });
  const sentences = opened.length === 0 ? [] : [`Opened ${formatAll(opened)}.`];
  if (Object.keys(numbers).length === 0 && problems === undefined) sentences.push('The file has only programs.');
  if (kept.length > 0)
    sentences.push(
      `You keep this browser’s numbers for ${formatAll(kept.map(({ number }) => number))}. The file still has its own.`,
    );
  return sentences.join(' ');
}

function Note({ status, read }: { readonly status: Status; readonly read: (file: File) => void }) {
  if (status.is === 'refused' || status.is === 'not-loaded')
    return (
      <p class="work-note error-box warn" role="alert">
        {status.is === 'refused' ? (
          `${status.file} was not opened, because ${status.refusal}. Nothing has changed.`
        ) : (
          <LoadFailure what="The reader of zip files could not be loaded." retry={() => read(status.file)} />
        )}
      </p>
    );
  function describe(): string {
    if (status.is === 'reading') return `Opening ${status.file.name}…`;
    const hasWork = listOwnWork().length > 0;
    if (status.is === 'opened' && hasWork) return describeOpening(status.work, status.kept);
    if (status.is === 'removed' && !hasWork) return 'Your work and your name are removed from this browser.';
    return storage.browser.isBlocked()
      ? ''
      : `Your work is kept only in this browser, for the address ${location.host}.`;
  }
  return (
    <p class="work-note" role="status">
      {describe()}
    </p>
  );
}

/** `children` are buttons that come first. */
export function WorkButtons({ children }: { readonly children: ComponentChildren }) {
  const status = useSignal<Status>({ is: 'idle' });
  const input = useRef<HTMLInputElement>(null);
  const now = status.value;
  const cancel = (): void => {
    if (status.peek() === now) status.value = { is: 'idle' };
  };

  function open(work: SavedWork, opening: Opening, taken?: readonly SheetTask[]): void {
    const kept = storeWork(stores, work, opening, taken);
    status.value = { is: 'opened', work, kept, removals: storage.removals.peek() };
  }
  async function read(file: File): Promise<void> {
    status.value = { is: 'reading', file };
    const reader = await import('../../coursework/saved-work/zip-reader.ts').catch(() => undefined);
    const work = await reader?.readWorkZip(file);
    storage.catchUp();
    if (work === undefined) status.value = { is: 'not-loaded', file };
    else if ('refusal' in work) status.value = { is: 'refused', file: file.name, ...work };
    else if (hasOtherWork(work)) status.value = { is: 'opening', file: file.name, work };
    else open(work, 'keep');
  }
  function remove(): void {
    storage.removeWork();
    status.value = { is: 'removed' };
  }
  // A file that waits for an answer must not outlast a removal in another tab.
  useEffect(() => {
    const isOwnRemoval = now.is === 'removed' || (now.is === 'opened' && now.removals === storage.removals.peek());
    if (!isOwnRemoval) cancel();
  }, [storage.removals.value]);
  useEffect(() => {
    const file = droppedWork.peek();
    droppedWork.value = undefined;
    if (file !== undefined) void read(file);
  }, [droppedWork.value]);
  // The names are needed to save the work, and by then the cluster that serves this page may have stopped.
  useEffect(() => void recoverFileNames(stores.drafts), [now.is]);

  return (
    <>
      <div class="exercise-buttons">
        {children}
        <SaveButton label="Save my work" />
        <button type="button" onClick={() => input.current?.click()}>
          Open saved work
        </button>
        <button type="button" class="removes" onClick={() => (status.value = { is: 'removing' })}>
          Remove my work
        </button>
      </div>
      <input
        ref={input}
        type="file"
        accept=".zip"
        hidden
        onChange={({ currentTarget }) => {
          const [file] = currentTarget.files ?? [];
          if (file !== undefined) void read(file);
          // Choosing the same file again must count as a change.
          currentTarget.value = '';
        }}
      />
      <Note status={now} read={read} />
      {now.is === 'opened' && <FileProblems problems={now.work.problems} />}
      {now.is === 'refused' && <FileProblems problems={now.problems} />}
      {now.is === 'opening' && (
        <OpenDialog
          title={`Open ${now.file}?`}
          words={fileWords}
          work={now.work}
          onOpen={(opening, taken) => open(now.work, opening, taken)}
          onClose={cancel}
        >
          <SaveButton label="Save the browser’s work first" />
        </OpenDialog>
      )}
      {now.is === 'removing' && (
        <FormDialog title="Remove your work from this browser?" submitLabel="Remove" submit={remove} onClose={cancel}>
          <p>
            This removes <b>{formatAll(['your name', ...listNotes(), ...listOwnWork(), ...listUnreadable()])}</b>. You
            cannot undo it. Files that you have downloaded stay on this computer.
          </p>
          <SaveButton label="Save my work first" />
        </FormDialog>
      )}
    </>
  );
}
