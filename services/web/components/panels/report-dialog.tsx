/** Asks who hands a report in, and then saves or prints the report. */
import { computed } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { parseJson } from '../../../../shared/core/json.ts';
import { layOutRecord, type RecordTask, toHtml } from '../../../../shared/teaching/exercises/record.ts';
import { type Signature, signatureLabels } from '../../../../shared/teaching/exercises/signature.ts';
import { storage } from '../../data/storage/storage.ts';
import { signatureKey } from '../../data/storage/stored-data.ts';
import { download } from '../input/download.ts';
import { printAs } from '../input/print.ts';
import { Field } from '../widgets/form-dialog.tsx';

/** The name lasts only as long as the tab, and is in no URL, because students share URLs and the computers of a lab. */
export const signature = computed((): Signature => {
  const stored = Object.entries(parseJson(storage.tab.read(signatureKey) ?? '') ?? {});
  return Object.fromEntries(stored.filter(([, text]) => typeof text === 'string'));
});

const changeSignature = (changes: Signature): void =>
  void storage.tab.write(signatureKey, JSON.stringify({ ...signature.value, ...changes }));

interface Props {
  readonly heading: string;
  /** Returns the report. It is `undefined` while there is none. */
  readonly write: (() => readonly RecordTask[]) | undefined;
  readonly onClose: () => void;
  readonly children?: ComponentChildren;
}

export function ReportDialog({ heading, write, onClose, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const signed: Signature = {
    Date: new Date().toLocaleDateString('en-GB', { dateStyle: 'medium' }),
    ...signature.value,
  };
  const save = (event: Event): void => {
    event.preventDefault();
    const record = write && layOutRecord(write(), signed);
    if (record !== undefined) download(toHtml(record), `${record.title}.html`, 'text/html');
  };

  // A phone returns from `print` before it has read the page, so the report stays there while the dialog is open.
  const restorePage = useRef<(() => void) | undefined>(undefined);
  useLayoutEffect(() => () => restorePage.current?.(), []);
  const preparePrint = (): void => {
    restorePage.current?.();
    restorePage.current = write && printAs(layOutRecord(write(), signed));
  };
  // The browser's own Print command gives the report too.
  useLayoutEffect(() => {
    addEventListener('beforeprint', preparePrint);
    return () => removeEventListener('beforeprint', preparePrint);
  });
  const printReport = (): void => {
    preparePrint();
    print();
  };

  return (
    <dialog ref={dialog} class="ask" aria-labelledby="report-title" onClose={onClose}>
      <form onSubmit={save}>
        <h2 id="report-title">{heading}</h2>
        {signatureLabels.map(([key, label]) => (
          <Field key={label} label={label}>
            <input
              value={signed[key] ?? ''}
              autocomplete="off"
              onInput={({ currentTarget }) => changeSignature({ [key]: currentTarget.value })}
            />
          </Field>
        ))}
        {children}
        <div class="answers">
          <button type="button" onClick={() => dialog.current?.close()}>
            Close
          </button>
          <button type="button" disabled={write === undefined} onClick={printReport}>
            Print or PDF
          </button>
          <button type="submit" class="acts" disabled={write === undefined}>
            {signed.Name?.trim() ? 'Save' : 'Save without a name'}
          </button>
        </div>
      </form>
    </dialog>
  );
}
