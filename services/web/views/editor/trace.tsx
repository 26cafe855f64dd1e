/** The trace of a failure as a table. A click on a gap shows its steps. */
import { useSignal } from '@preact/signals';
import { useMemo, useRef } from 'preact/hooks';
import { pluralise } from '../../../../shared/core/text/plural.ts';
import { describeNote, tabulateTrace } from '../../../../shared/teaching/assignments/trace-table.ts';
import type { Failure } from '../../../../shared/teaching/assignments/types.ts';

/** A gap can have many thousands of steps. */
const maxStepsPerClick = 100;

const labelGap = ({ length }: readonly number[]): string =>
  `Show ${length > maxStepsPerClick ? `the last ${maxStepsPerClick} of ` : ''}${pluralise(length, 'step')}`;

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
        <tbody translate={false}>
          {rows.map((row, i) =>
            row.kind === 'step' ? (
              <tr key={row.position} class={row.mark === '' ? undefined : 'trace-marked'}>
                {columns.map(({ key }) => (
                  <td key={key} class={`trace-${key}`}>
                    {row[key]}
                  </td>
                ))}
                <td class="trace-actions">
                  {row.actions.map((action, j) => (
                    <div key={j}>{action}</div>
                  ))}
                </td>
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
