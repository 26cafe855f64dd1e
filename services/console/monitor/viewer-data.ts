/** Selects the parts of the monitor's state and history that are sent to the web UI. */
import { isMessageEvent } from '../../../shared/history.ts';
import type { ConsoleEvent, StateView, TickView, TotalsView } from '../protocol/live-frames.ts';

/** Splits a state into the part that is sent with every tick and the part that is sent only when it changes. */
export function splitState(state: StateView): { readonly moment: TickView; readonly totals: TotalsView } {
  const { leader, term, nodes, spreadUs, mutex, ledger, ...totals } = state;
  return { moment: { leader, term, nodes, spreadUs, mutex, ledger }, totals };
}

/**
 * Clock segments, individual messages and normal ledger writes make up most of the history. They are left out, because the ticks and totals already
 * summarise them.
 */
const isShown = ({ kind, stale }: ConsoleEvent): boolean =>
  kind !== 'clock.line' && !isMessageEvent(kind) && (kind !== 'ledger.accepted' || stale === true);

/** Also removes the vector and hybrid clocks, which are large: the web UI retains thousands of events. */
export const eventsForViewers = (events: readonly ConsoleEvent[]): readonly ConsoleEvent[] =>
  events.filter(isShown).map(({ vector, hybrid, ...event }) => event as ConsoleEvent);
