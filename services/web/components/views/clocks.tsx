/** The Clocks view: each clock's true error over time, its numbers now, and the selected clock's error bound. */
import { useSignal } from '@preact/signals';
import type { Curve } from '../../charts/chart.ts';
import { ClockTable } from '../panels/clock-table.tsx';
import { ClockTracking } from '../panels/clock-tracking.tsx';
import { ErrorBoundPanel } from '../panels/error-bound-panel.tsx';
import { ErrorPanel } from '../panels/error-panel.tsx';
import { EventLog } from '../panels/event-log.tsx';
import { MessageCounts } from './messages.tsx';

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
