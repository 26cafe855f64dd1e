/** Asks who hands a report in, and then saves or prints the report. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { type Signature, signatureLabels, signReport } from '../../../../shared/teaching/exercises/signature.ts';
import { download } from '../input/download.ts';
import { printReport } from '../input/print.ts';
import { Field } from '../widgets/form-dialog.tsx';

/** It is stored nowhere, because students share URLs and the computers of a lab. */
const signature = signal<Signature>({ Date: new Date().toLocaleDateString('en-GB', { dateStyle: 'medium' }) });

interface Props {
  /** `undefined` while it is being written. */
  readonly report: string | undefined;
  readonly fileName: string;
  readonly onClose: () => void;
  readonly children?: ComponentChildren;
}

export function ReportDialog({ report, fileName, onClose, children }: Props) {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  const sign = (): string => signReport(report ?? '', signature.value);
  const save = (event: Event): void => {
    event.preventDefault();
    download(sign(), fileName, 'text/html');
  };
  return (
    <dialog ref={dialog} class="ask" aria-labelledby="report-title" onClose={onClose}>
      <form onSubmit={save}>
        <h2 id="report-title">Report to hand in</h2>
        {signatureLabels.map((label) => (
          <Field key={label} label={label}>
            <input
              value={signature.value[label] ?? ''}
              autocomplete="off"
              onInput={({ currentTarget }) => (signature.value = { ...signature.value, [label]: currentTarget.value })}
            />
          </Field>
        ))}
        {children}
        <div class="answers">
          <button type="button" onClick={() => dialog.current?.close()}>
            Close
          </button>
          <button type="button" disabled={report === undefined} onClick={() => printReport(sign())}>
            Print or PDF
          </button>
          <button type="submit" class="acts" disabled={report === undefined}>
            Save
          </button>
        </div>
      </form>
    </dialog>
  );
}
