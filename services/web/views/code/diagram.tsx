/** The diagram of a run in the Code view. */

import { useMemo } from 'preact/hooks';
import { formatElapsed } from '../../../../shared/core/text/duration.ts';
import type { TrueTime } from '../../../../shared/core/time.ts';
import type { Lane } from '../../../../shared/diagrams/types.ts';
import { columnsOf } from '../../../../shared/teaching/assignments/columns.ts';
import {
  explainArrows,
  explainFailure,
  fontSize,
  heightOf,
  lanesOf,
  layOutFailure,
} from '../../../../shared/teaching/assignments/diagram.ts';
import type { Failure, ShownRun } from '../../../../shared/teaching/assignments/types.ts';
import { StepDrawing } from '../../components/widgets/step-diagram.tsx';

const maxColumns = 120;
/** Space for a scroll bar below the lanes, in pixels. */
const scrollBarHeight = 12;

const styleOf = (lanes: readonly Lane[]) => ({ height: `${heightOf(lanes) + scrollBarHeight}px` });

export function FailureDiagram({ failure }: { readonly failure: Failure }) {
  const layOut = useMemo(() => (width: number) => layOutFailure(failure, width, maxColumns), [failure]);
  const caption = useMemo(() => explainFailure(layOut(0)), [layOut]);
  const lanes = lanesOf(failure);
  return (
    <figure class="run-diagram">
      <div style={styleOf(lanes)}>
        <StepDrawing
          lanes={lanes}
          layOut={layOut}
          fontSize={fontSize}
          label="Space-time diagram of the failing run. The trace lists the same steps."
        />
      </div>
      <figcaption>{caption} Earlier steps are to the left.</figcaption>
    </figure>
  );
}

/** Chooses at most `maxColumns` columns, which include the time `focusUs`. */
function planDiagram(whole: ShownRun, focusUs: number) {
  const { columns } = columnsOf(whole);
  const focus = Math.max(
    0,
    columns.findIndex((atUs) => atUs >= focusUs),
  );
  const first = Math.max(0, Math.min(focus, columns.length - maxColumns));
  const fromUs = columns[first] ?? 0;
  const nextUs = columns[first + maxColumns];
  const shown = nextUs === undefined ? whole : { ...whole, at: Math.max(fromUs, nextUs - 1) as TrueTime };
  const count = Math.min(maxColumns, columnsOf(shown).columns.length - first);
  return {
    firstTime: focus - first,
    extent: count < columns.length ? `from ${formatElapsed(fromUs, 1)} to ${formatElapsed(shown.at, 1)}` : undefined,
    layOut(width: number) {
      const layout = layOutFailure(shown, width, count);
      return { ...layout, times: (layout.times ?? []).filter(({ isViolation }) => isViolation !== true) };
    },
  };
}

/** The diagram opens at `focusUs`. */
export function PassedDiagram({ shown, focusUs }: { readonly shown: ShownRun; readonly focusUs: number }) {
  const { layOut, firstTime, extent } = useMemo(() => planDiagram(shown, focusUs), [shown, focusUs]);
  const caption = useMemo(() => explainArrows(layOut(0)), [layOut]);
  const lanes = lanesOf(shown);
  return (
    <figure class="run-diagram">
      <div style={styleOf(lanes)}>
        <StepDrawing
          lanes={lanes}
          layOut={layOut}
          fontSize={fontSize}
          showsEnd={false}
          firstTime={firstTime}
          label="Space-time diagram of the run"
        />
      </div>
      <figcaption>
        {caption} Scroll sideways for the other steps.
        {extent !== undefined && ` The run is long, so this is only the part ${extent}.`}
      </figcaption>
    </figure>
  );
}
