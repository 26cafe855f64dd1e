/** Selects the parts of the monitor's state and history that are sent to the web UI. */

import { isMessageEvent } from '../runtime/history.ts';
import { toRecord } from './facts/records.ts';
import type { ConsoleEvent, StateView, TickView, TotalsView } from './frames/live-frames.ts';

/**
 * Splits a state into the part that is sent with every tick (a regular update of the web UI) and the part that is sent
 * only when it changes.
 */
export function splitState(state: StateView): { readonly moment: TickView; readonly totals: TotalsView } {
  const { leader, term, nodes, spreadUs, mutex, ledger, ...totals } = state;
  return { moment: { leader, term, nodes, spreadUs, mutex, ledger }, totals };
}

/**
 * Most events describe a clock's rate (`clock.line`), an individual message or a normal ledger write. They are not
 * sent, because the ticks and totals already summarise them.
 */
export const isShown = (event: ConsoleEvent): boolean =>
  event.kind === 'ledger.accepted' ? event.stale : event.kind !== 'clock.line' && !isMessageEvent(event.kind);

export const eventsForViewers = (events: readonly ConsoleEvent[]): readonly ConsoleEvent[] =>
  events.filter(isShown).map(toRecord);
