/** Writes a record, one task after another, and shows the result of each. Closing the dialog stops the work. */

import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import type { SheetTask } from '../../../../shared/teaching/exercises/examples.ts';
import { type RecordTask, recordTitle } from '../../../../shared/teaching/exercises/record.ts';
import { ReportDialog } from '../../components/panels/report-dialog.tsx';
import { LoadFailure } from '../../components/widgets/load-failure.tsx';
import { OutputRemarkBox } from '../../components/widgets/output-remark.tsx';
import { adoptStyles } from '../../styles/adopt.ts';
import { checker, drafts } from '../programs/session.ts';
import { listPrograms } from '../saved-work/programs.ts';
import { findProgram, remembered, storageWarnings } from './sheet.ts';

adoptStyles(`
.record-programs { padding-bottom: 10px; border-bottom: 1px solid var(--edge); }
.record-programs button { padding: 0 8px; }
.record-programs, .record-outcomes { display: grid; align-content: start; gap: 4px; font-size: 0.9em; }
.ask:has(.output-remark) :is(form, .answers) { background: inherit; }
.ask:has(.output-remark) .answers { position: sticky; bottom: -18px; padding-block: 8px 16px; }
.record-outcomes.many { min-height: 13em; }
.ask:has(.record-outcomes.many) { width: min(92vw, 54em); }
`);

interface Props {
  /** One for each task. */
  readonly writers: readonly ((signal: AbortSignal) => Promise<RecordTask>)[];
  /** Whether the numbers are the remembered ones. */
  readonly usesSheet: boolean;
  /** The assignments whose stored programs the writers take. */
  readonly assignments?: readonly SheetTask['exercise'][];
  /** Returns the entries that follow the tasks. */
  readonly writeMore?: () => readonly RecordTask[];
  readonly onClose: () => void;
  readonly children?: ComponentChildren;
}

function describeProgress(done: number, all: number): string {
  const { status, request } = checker.check.value ?? {};
  const start = all === 1 ? 'Writing the report' : `Writing task ${done + 1} of ${all}`;
  if (status?.is === 'loading') return `${start}: loading Python (14 MB)…`;
  return status?.is === 'running' ? `${start}: checking ${request?.program.main.name}…` : `${start}…`;
}

function TakenProgram({
  assignment,
  entries,
}: {
  readonly assignment: SheetTask['exercise'];
  readonly entries: readonly RecordTask[];
}) {
  const [taken, other] = listPrograms(drafts, assignment);
  if (taken === undefined) return <p class="soft">No program for {assignment}.</p>;
  return (
    <p>
      <b>{taken.name}</b>, {pluralise(taken.text.trimEnd().split('\n').length, 'line')}.{' '}
      {entries.find(({ program }) => program?.title === taken.name)?.program?.outcome}{' '}
      {other !== undefined && (
        <button type="button" onClick={() => drafts.chooseLanguage(assignment, other.language)}>
          Take {other.name} instead
        </button>
      )}
    </p>
  );
}

/** Two tasks share a program, and its remark is shown once. */
function OutputRemarks({ entries }: { readonly entries: readonly RecordTask[] }) {
  const remarks = new Map(
    entries.flatMap(({ program, outputRemark }) => (outputRemark ? [[program?.title, outputRemark]] : [])),
  );
  return [...remarks].map(([name, remark]) => <OutputRemarkBox key={name} name={name} remark={remark} />);
}

export function RecordDialog({ writers, usesSheet, assignments = [], writeMore = () => [], onClose, children }: Props) {
  const progress = useSignal<{ readonly done: readonly RecordTask[]; readonly failure?: Error }>({ done: [] });
  const attempt = useSignal(1);
  const { numbers, problem } = remembered.state.value;
  // If the work changes, here or in another tab, the record is written again.
  const work = JSON.stringify([
    usesSheet && numbers,
    assignments.map(findProgram).map((taken) => [taken?.name, taken?.text]),
  ]);
  useLayoutEffect(() => {
    const controller = new AbortController();
    const show = (next: typeof progress.value): void => {
      if (!controller.signal.aborted) progress.value = next;
    };
    async function writeAll(): Promise<void> {
      show({ done: [] });
      for (const write of writers) show({ done: [...progress.peek().done, await write(controller.signal)] });
    }
    writeAll().catch((error: Error) => show({ done: [], failure: error }));
    return () => controller.abort();
  }, [work, attempt.value]);
  const { done, failure } = progress.value;
  const write = done.length < writers.length ? undefined : () => [...done, ...writeMore()];
  return (
    <ReportDialog heading={writers.length === 1 ? 'Report to hand in' : recordTitle} write={write} onClose={onClose}>
      {usesSheet && problem !== undefined && problem !== 'refused' && <p role="alert">{storageWarnings[problem]}</p>}
      <OutputRemarks entries={done} />
      {assignments.length > 0 && (
        <section class="record-programs" aria-label="Programs">
          {assignments.map((assignment) => (
            <TakenProgram key={assignment} assignment={assignment} entries={done} />
          ))}
        </section>
      )}
      <div role="status" class={writers.length === 1 ? 'record-outcomes' : 'record-outcomes many'}>
        {done.map(({ title, outcome }) => (
          <p key={title}>
            <b>{title}.</b> {outcome}
          </p>
        ))}
      </div>
      {failure !== undefined ? (
        <p class="error-box warn" role="alert">
          {failure.cause === 'download' ? (
            <LoadFailure what={failure.message} retry={() => (attempt.value += 1)} />
          ) : (
            `The document could not be written. ${failure.message}`
          )}
        </p>
      ) : (
        write === undefined && <p role="status">{describeProgress(done.length, writers.length)}</p>
      )}
      {children}
    </ReportDialog>
  );
}
