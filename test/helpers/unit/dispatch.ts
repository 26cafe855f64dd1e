import { callAll, type EventHandlers, RouteCache, routeTo } from '../../../shared/checkers/invariant-checker.ts';
import type { HistoryEvent } from '../../../shared/runtime/history.ts';

export type HistoryListener = (event: HistoryEvent) => void;

/** Returns a listener that passes each event to the handlers in order, without a cluster. */
export function dispatchTo(handlers: readonly EventHandlers[]): HistoryListener {
  const cache = new RouteCache(routeTo(handlers));
  return (event) => callAll(cache.handlersOf(event, event.kind), event, event.node, event.trueUs);
}
