/** The Clocks view: each node's clock, its true error and its error bound. */
import { clocks } from '../../state/model.ts';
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
    <div class="course">
      <ErrorPanel />
      <ErrorBoundPanel />
      <EventLog />
    </div>
    <ClockTracking />
    <NumbersTable />
  </>
);
