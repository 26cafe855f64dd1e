/** The diagram of a failing run in the Code view. */
import { useMemo } from 'preact/hooks';
import { diagramKey, fontSize, heightOf, lanesOf, layOutFailure } from '../../../shared/assignments/diagram.ts';
import type { Failure } from '../../../shared/assignments/types.ts';
import { StepDrawing } from '../components/widgets/step-diagram.tsx';

const maxColumns = 120;
/** Space for a scroll bar below the lanes, in pixels. */
const scrollBarHeight = 12;

export function FailureDiagram({ failure }: { readonly failure: Failure }) {
  const layOut = useMemo(() => (width: number) => layOutFailure(failure, width, maxColumns), [failure]);
  const lanes = lanesOf(failure);
  return (
    <figure class="failure-diagram">
      <div style={{ height: `${heightOf(lanes) + scrollBarHeight}px` }}>
        <StepDrawing
          lanes={lanes}
          layOut={layOut}
          fontSize={fontSize}
          label="Space-time diagram of the failing run. The trace lists the same steps."
        />
      </div>
      <figcaption>{diagramKey} Earlier steps are to the left.</figcaption>
    </figure>
  );
}
