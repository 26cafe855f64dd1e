/** The Clocks view: each node's clock, its true error and its error bound. */
import { explainErrorAndBound } from '../../analysis/error-and-bound.ts';
import { clocks, store } from '../../state/model.ts';
import { ClockTracking } from '../panels/clock-tracking.tsx';
import { ErrorBoundPanel } from '../panels/error-bound-panel.tsx';
import { ErrorPanel } from '../panels/error-panel.tsx';
import { EventLog } from '../panels/event-log.tsx';
import { ClockCard } from '../widgets/clock-card.tsx';
import { NumbersTable } from '../widgets/numbers-table.tsx';

export const Clocks = () => (
  <>
    <section class={`clocks ${clocks.value.length > 8 ? 'dense' : ''}`} aria-label="Clocks">
      {clocks.value.map((node, i) => (
        <ClockCard key={node.name} node={node} digit={i < 9 ? i + 1 : undefined} />
      ))}
    </section>
    <ErrorNote />
    <div class="course">
      <ErrorPanel />
      <ErrorBoundPanel />
      <EventLog />
    </div>
    <ClockTracking />
    <NumbersTable />
  </>
);

/** Explains why a clock's error exceeds its error bound. If several clocks have such an error, the selected clock is preferred. */
function ErrorNote() {
  const nodes = store.shown.value?.nodes ?? [];
  const node = [...nodes.filter(({ name }) => name === store.selected.value), ...nodes].find(explainErrorAndBound);
  return <p class="note error-note">{node && `Why is the error of ${node.name} larger than its bound? ${explainErrorAndBound(node)}`}</p>;
}
