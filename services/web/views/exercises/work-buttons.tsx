/** The buttons that save, open and remove a student's work, with their dialogs. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import { nameFile } from '../../../../shared/teaching/exercises/signature.ts';
import { download } from '../../components/input/download.ts';
import { listenToDrops } from '../../components/input/drops.ts';
import { signature } from '../../components/panels/report-dialog.tsx';
import { FormDialog } from '../../components/widgets/form-dialog.tsx';
import { LoadFailure } from '../../components/widgets/load-failure.tsx';
import { storage } from '../../data/storage/storage.ts';
import { type SavedWork, writeWorkZip } from './saved-work/zip-writer.ts';
import { remembered } from './sheet.ts';
import { collectWork, compareWith, listWork, storeWork } from './stored-work.ts';

type Status =
  | { readonly is: 'idle' | 'removing' | 'removed' | 'not-loaded' }
  | { readonly is: 'opening' | 'opened'; readonly file: string; readonly work: SavedWork }
  | { readonly is: 'refused'; readonly file: string; readonly refusal: string };

function saveWork(): void {
  storage.catchUp();
  download(writeWorkZip(collectWork()), `${nameFile('Lab programs', signature.value)}.zip`, 'application/zip');
}

const SaveButton = ({ label }: { readonly label: string }) => (
  <button type="button" disabled={listWork(collectWork()).length === 0} onClick={saveWork}>
    {label}
  </button>
);

function listUnreadable(): readonly string[] {
  const { problem } = remembered.state.value;
  return problem === 'unreadable' || problem === 'later-version' ? ['the numbers that this page cannot read'] : [];
}

/** What opening `work` replaces, and what else this browser has. */
function listOtherWork(work: SavedWork): readonly [replaced: readonly string[], extra: readonly string[]] {
  const { replaced, extra } = compareWith(work);
  const hasNumbers = Object.keys({ ...work.numbers, ...extra.numbers }).length > 0;
  return [[...listWork(replaced), ...(hasNumbers ? listUnreadable() : [])], listWork(extra)];
}

interface OpenProps {
  readonly file: string;
  readonly work: SavedWork;
  readonly onOpen: (removesExtra: boolean) => void;
  readonly onClose: () => void;
}

function OpenDialog({ file, work, onOpen, onClose }: OpenProps) {
  const removesExtra = useSignal(false);
  const [replaced, extra] = listOtherWork(work);
  return (
    <FormDialog
      title={`Open ${file}?`}
      submitLabel={replaced.length > 0 ? 'Replace' : 'Open'}
      submit={() => onOpen(removesExtra.value)}
      onClose={onClose}
    >
      {replaced.length > 0 && (
        <p>
          The file replaces this work in the browser: <b>{formatAll(replaced)}</b>.
        </p>
      )}
      {extra.length > 0 && (
        <label>
          <input type="checkbox" onChange={({ currentTarget }) => (removesExtra.value = currentTarget.checked)} /> Also
          remove the work that is not in the file: <b>{formatAll(extra)}</b>.
        </label>
      )}
      <SaveButton label="Save the browser’s work first" />
    </FormDialog>
  );
}

function Note({ status }: { readonly status: Status }) {
  if (status.is === 'refused' || status.is === 'not-loaded')
    return (
      <p class="work-note error-box warn" role="alert">
        {status.is === 'refused' ? (
          `${status.file} was not opened, because ${status.refusal}. Nothing has changed.`
        ) : (
          <LoadFailure what="The reader of zip files could not be loaded." />
        )}
      </p>
    );
  function describe(): string {
    const hasWork = listWork(collectWork()).length > 0;
    if (status.is === 'opened' && hasWork)
      return `Opened ${formatAll(listWork(status.work))}.${Object.keys(status.work.numbers).length === 0 ? ' The file has no numbers.' : ''}`;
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

  function open(file: string, work: SavedWork, removesExtra: boolean): void {
    storeWork(work, removesExtra);
    status.value = { is: 'opened', file, work };
  }
  async function read(file: File): Promise<void> {
    status.value = { is: 'idle' };
    const reader = await import('./saved-work/zip-reader.ts').catch(() => undefined);
    const work = await reader?.readWorkZip(file);
    storage.catchUp();
    if (work === undefined) status.value = { is: 'not-loaded' };
    else if ('refusal' in work) status.value = { is: 'refused', file: file.name, ...work };
    else if (listOtherWork(work).flat().length > 0) status.value = { is: 'opening', file: file.name, work };
    else open(file.name, work, false);
  }
  function remove(): void {
    storage.removeWork();
    status.value = { is: 'removed' };
  }
  // A file that waits for an answer must not outlast a removal in another tab.
  useEffect(() => {
    if (now.is !== 'removed') cancel();
  }, [storage.removals.value]);
  // The page's own listener would open a dropped file as a history.
  useEffect(() => listenToDrops(/\.zip$/i, ([file]) => file && void read(file)), []);

  return (
    <>
      <div class="exercise-buttons">
        {children}
        <SaveButton label="Save my work" />
        <button type="button" onClick={() => input.current?.click()}>
          Open saved work
        </button>
        <button type="button" onClick={() => (status.value = { is: 'removing' })}>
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
      <Note status={now} />
      {now.is === 'opening' && (
        <OpenDialog {...now} onOpen={(removesExtra) => open(now.file, now.work, removesExtra)} onClose={cancel} />
      )}
      {now.is === 'removing' && (
        <FormDialog title="Remove your work from this browser?" submitLabel="Remove" submit={remove} onClose={cancel}>
          <p>
            This removes <b>{formatAll(['your name', ...listWork(collectWork()), ...listUnreadable()])}</b>. You cannot
            undo it. Files that you have downloaded stay on this computer.
          </p>
          <SaveButton label="Save my work first" />
        </FormDialog>
      )}
    </>
  );
}
