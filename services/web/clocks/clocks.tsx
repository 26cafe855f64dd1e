/** The Clocks view: each clock's true error over time, its numbers now, and the selected clock's error bound. */
import { useSignal } from '@preact/signals';
import type { Curve } from '../charts/chart.ts';
import { ErrorBoundPanel } from '../components/panels/error-bound-panel.tsx';
import { ErrorPanel } from '../components/panels/error-panel.tsx';
import { EventLog } from '../components/panels/event-log.tsx';
import { MessageCounts } from '../components/panels/message-counts.tsx';
import { ClockTable } from './clock-table.tsx';
import { ClockTracking } from './clock-tracking.tsx';

export function Clocks() {
  const pointedMs = useSignal<Curve | undefined>(undefined);
  return (
    <>
      <div class="first-screen">
        <ErrorPanel onPoint={(values) => (pointedMs.value = values)} />
        <ClockTable pointedMs={pointedMs.value} />
        <ErrorBoundPanel />
        <EventLog part="clock" />
      </div>
      <ClockTracking />
      <MessageCounts families={['clock']} />
    </>
  );
}
