/** Asks who hands a report in, and then saves or prints the report. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { parseJson } from '../../../../shared/core/json.ts';
import {
  nameFile,
  type Signature,
  signatureLabels,
  signReport,
} from '../../../../shared/teaching/exercises/signature.ts';
import { download } from '../input/download.ts';
import { printAs } from '../input/print.ts';
import { Field } from '../widgets/form-dialog.tsx';

/** The name lasts only as long as the tab, and is in no URL, because students share URLs and the computers of a lab. */
const storageKey = 'lockstep.signature';

function readSignature(): Signature {
  try {
    const stored = Object.entries(parseJson(sessionStorage.getItem(storageKey) ?? '') ?? {});
    return Object.fromEntries(stored.filter(([, text]) => typeof text === 'string'));
  } catch {
    return {};
  }
}

/** What the student has typed. */
export const signature = signal(readSignature());

function changeSignature(changes: Signature): void {
  signature.value = { ...signature.value, ...changes };
  try {
    sessionStorage.setItem(storageKey, JSON.stringify(signature.value));
  } catch {
    // The name then lasts until the page is reloaded.
  }
}

interface Props {
  readonly heading: string;
  /** `undefined` while it is being written. */
  readonly report: { readonly title: string; readonly html: string } | undefined;
  readonly onClose: () => void;
  readonly children?: ComponentChildren;
}

export function ReportDialog({ heading, report, onClose, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const signed: Signature = {
    Date: new Date().toLocaleDateString('en-GB', { dateStyle: 'medium' }),
    ...signature.value,
  };
  const sign = (): string => signReport(report?.html ?? '', report?.title ?? '', signed);
  const save = (event: Event): void => {
    event.preventDefault();
    if (report !== undefined) download(sign(), `${nameFile(report.title, signed)}.html`, 'text/html');
  };

  // A phone returns from `print` before it has read the page, so the report stays there while the dialog is open.
  const restorePage = useRef<(() => void) | undefined>(undefined);
  useLayoutEffect(() => () => restorePage.current?.(), []);
  const preparePrint = (): void => {
    restorePage.current?.();
    restorePage.current = report && printAs(sign());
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
        {signatureLabels.map((label) => (
          <Field key={label} label={label}>
            <input
              value={signed[label] ?? ''}
              autocomplete="off"
              onInput={({ currentTarget }) => changeSignature({ [label]: currentTarget.value })}
            />
          </Field>
        ))}
        {children}
        <div class="answers">
          <button type="button" onClick={() => dialog.current?.close()}>
            Close
          </button>
          <button type="button" disabled={report === undefined} onClick={printReport}>
            Print or PDF
          </button>
          <button type="submit" class="acts" disabled={report === undefined}>
            {signed.Name?.trim() ? 'Save' : 'Save without a name'}
          </button>
        </div>
      </form>
    </dialog>
  );
}
