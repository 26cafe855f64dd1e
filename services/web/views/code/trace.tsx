/** The trace of a failure as a table. A click on a gap shows its steps. */
import { useSignal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useMemo, useRef } from 'preact/hooks';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { chooseFirstSteps } from '../../../../shared/teaching/assignments/letters.ts';
import {
  describeNote,
  type StepRow,
  type TraceTable,
  tabulateTrace,
} from '../../../../shared/teaching/assignments/trace-table.ts';
import type { Failure } from '../../../../shared/teaching/assignments/types.ts';

/** A gap can have many thousands of steps. */
const maxStepsPerClick = 100;

const labelGap = ({ length }: readonly number[]): string =>
  `Show ${length > maxStepsPerClick ? `the last ${maxStepsPerClick} of ` : ''}${pluralise(length, 'step')}`;

const rowIdOf = (letter: string): string => `trace-${letter.replaceAll(' ', '-')}`;

/** Leads to the row of a letter. It is a button, because the fragment of the URL holds the state of the page. */
export function LetterLink({ letter, children }: { readonly letter: string; readonly children: ComponentChildren }) {
  function showRow(): void {
    const row = document.getElementById(rowIdOf(letter));
    row?.scrollIntoView({ block: 'center' });
    row?.focus({ preventScroll: true });
  }
  return (
    <button type="button" class="link letter-link" title="Show this step in the trace" onClick={showRow}>
      {children}
    </button>
  );
}

const Head = ({ columns }: Pick<TraceTable, 'columns'>) => (
  <thead>
    <tr>
      {columns.map(({ key, title }) => (
        <th key={key} class={`trace-${key}`}>
          {title}
        </th>
      ))}
      <th class="trace-actions">actions</th>
    </tr>
  </thead>
);

const Cells = ({ columns, row }: Pick<TraceTable, 'columns'> & { readonly row: StepRow }) => (
  <>
    {columns.map(({ key }) => (
      <td key={key} class={`trace-${key}`}>
        {row[key]}
      </td>
    ))}
    <td class="trace-actions">
      {row.actions.map((action, i) => (
        <div key={i}>{action}</div>
      ))}
    </td>
  </>
);

/** The steps that the hint is about. On a laptop, their rows in the trace are below the screen. */
export function LetteredSteps({ failure }: { readonly failure: Failure }) {
  const { columns, rows } = useMemo(() => tabulateTrace(failure, failure.shown), [failure]);
  const steps = rows.filter((row) => row.kind === 'step');
  const lettered = chooseFirstSteps(steps, failure.facts);
  if (lettered.length === 0) return null;
  return (
    <div class="trace first-steps">
      <table>
        <caption>Key steps</caption>
        <Head columns={columns} />
        <tbody translate={false}>
          {lettered.map((row) => (
            <tr key={row.position} class="trace-marked">
              <Cells columns={columns} row={row} />
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}

export function Trace({ failure }: { readonly failure: Failure }) {
  const opened = useSignal({ failure, shown: failure.shown });
  const { shown } = opened.value.failure === failure ? opened.value : failure;
  const { columns, rows } = useMemo(() => tabulateTrace(failure, shown), [failure, shown]);
  const table = useRef<HTMLTableElement>(null);

  function openGap(positions: readonly number[]): void {
    opened.value = { failure, shown: [...shown, ...positions.slice(-maxStepsPerClick)] };
    // The button goes, and would take the keyboard's focus with it.
    table.current?.focus({ preventScroll: true });
  }

  return (
    <div class="trace">
      <table ref={table} tabIndex={-1} aria-label="Trace">
        <Head columns={columns} />
        <tbody translate={false}>
          {rows.map((row, i) =>
            row.kind === 'step' ? (
              <tr
                key={row.position}
                {...(row.mark !== '' && { class: 'trace-marked', id: rowIdOf(row.mark), tabIndex: -1 })}
              >
                <Cells columns={columns} row={row} />
              </tr>
            ) : (
              <tr key={`${row.kind} ${i}`} class={`trace-${row.kind}`}>
                <td class="trace-time">{row.time}</td>
                <td class="trace-note" colSpan={columns.length}>
                  {row.kind === 'gap' ? (
                    <button type="button" onClick={() => openGap(row.positions)}>
                      {labelGap(row.positions)}
                    </button>
                  ) : (
                    describeNote(row)
                  )}
                </td>
              </tr>
            ),
          )}
        </tbody>
      </table>
    </div>
  );
}
