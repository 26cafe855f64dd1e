/** What pages are told of all that the control room knows. */
import { isMessageEvent } from '../../../shared/history.ts';
import type { ConsoleEvent, MomentView, StateView, TotalsView } from '../protocol/live-frames.ts';

/** What is sent with every tick, and what only where it has changed. */
export function parted(state: StateView): { readonly moment: MomentView; readonly totals: TotalsView } {
  const { leader, term, nodes, spreadUs, mutex, ledger, ...totals } = state;
  return { moment: { leader, term, nodes, spreadUs, mutex, ledger }, totals };
}

/**
 * Lines of clocks are for the oracle, and single messages are most of the history: what both come to is in every tick. So is what the
 * ledger took in good order.
 */
const isShown = ({ kind, stale }: ConsoleEvent): boolean =>
  kind !== 'clock.line' && !isMessageEvent(kind) && (kind !== 'ledger.accepted' || stale === true);

/** Without the two clocks that name every process or instant again: a page keeps thousands of events. */
export const shownOf = (events: readonly ConsoleEvent[]): readonly ConsoleEvent[] =>
  events.filter(isShown).map(({ vector, hybrid, ...event }) => event as ConsoleEvent);
