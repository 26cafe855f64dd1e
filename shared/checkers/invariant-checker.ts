/**
 * The interface of an invariant checker: it handles the events of a history in order, and can give its verdicts at any
 * time.
 */

import type { NodeId } from '../core/protocol.ts';
import type { TrueTime } from '../core/time.ts';
import type { EventOf, HistoryEvent } from '../runtime/history.ts';
import type { Verdict } from './verdict.ts';

export type EventKind = HistoryEvent['kind'];

/**
 * `node` and `at` are those of the event. Events have many shapes, which makes their fields slow to read, so these two
 * are read once for all.
 */
export type Handler<E = HistoryEvent> = (event: E, node: NodeId, at: TrueTime) => void;

export type EventHandlers = {
  readonly [K in EventKind]?: Handler<EventOf<K>>;
} & {
  /** Called for every event, before the handler for its kind. */
  readonly each?: Handler;
  /** The same, but not for sends and receipts. It finds a change by comparing the cluster's `state` and `next`. */
  readonly compareState?: Handler;
  /**
   * Selects the message kinds for which the handlers of `message.sent` and `message.received` are called. Default: all.
   * The answer for a kind must never change.
   */
  readonly readsMessage?: (kind: string) => boolean;
};

export interface InvariantChecker {
  readonly on: EventHandlers;
  /** Empty if there was nothing to check. */
  readonly verdicts: (at: TrueTime) => readonly Verdict[];
}

/** Several checkers combined, in a fixed order. */
export interface InvariantGroup extends Pick<InvariantChecker, 'verdicts'> {
  readonly handlers: readonly EventHandlers[];
}
export const combineCheckers = (checkers: readonly InvariantChecker[]): InvariantGroup => ({
  handlers: checkers.map(({ on }) => on),
  verdicts: (at) => checkers.flatMap((checker) => checker.verdicts(at)),
});

/**
 * Selects the handlers for one kind of event, in the order in which they are called. `messageKind` is given for sends
 * and receipts only.
 */
export type Route = (kind: EventKind, messageKind: string | undefined) => readonly Handler[];

export function routeTo(handlers: readonly EventHandlers[]): Route {
  const tables = handlers.map((on) => ({
    each: on.each,
    compareState: on.compareState,
    readsMessage: on.readsMessage,
    ofKind: new Map(Object.entries(on)),
  }));
  return (kind, messageKind) => {
    const selected: Handler[] = [];
    for (const { each, compareState, readsMessage, ofKind } of tables) {
      if (each !== undefined) selected.push(each);
      if (compareState !== undefined && messageKind === undefined) selected.push(compareState);
      const handler = ofKind.get(kind) as Handler | undefined;
      if (handler !== undefined && (messageKind === undefined || readsMessage?.(messageKind) !== false))
        selected.push(handler);
    }
    return selected;
  };
}

export function callAll(handlers: readonly Handler[], event: HistoryEvent, node: NodeId, at: TrueTime): void {
  for (let i = 0; i < handlers.length; i += 1) (handlers[i] as Handler)(event, node, at);
}

/**
 * Caches a route. Most handlers ignore most events, so there is a list for each kind of event. Seven in ten events are
 * sends and receipts, and these have a list for each kind of message.
 */
export class RouteCache {
  readonly #route: Route;
  readonly #byKind = new Map<string, readonly Handler[]>();
  readonly #bySentKind = new Map<string, readonly Handler[]>();
  readonly #byReceivedKind = new Map<string, readonly Handler[]>();

  constructor(route: Route) {
    this.#route = route;
  }

  /** `kind` is that of the event. */
  handlersOf(event: HistoryEvent, kind: EventKind): readonly Handler[] {
    if (kind !== 'message.sent' && kind !== 'message.received')
      return this.#byKind.get(kind) ?? this.#add(this.#byKind, kind);
    const cache = kind === 'message.sent' ? this.#bySentKind : this.#byReceivedKind;
    const messageKind = (event as EventOf<typeof kind>).message.kind;
    return cache.get(messageKind) ?? this.#add(cache, kind, messageKind);
  }

  #add(cache: Map<string, readonly Handler[]>, kind: EventKind, messageKind?: string): readonly Handler[] {
    const handlers = this.#route(kind, messageKind);
    cache.set(messageKind ?? kind, handlers);
    return handlers;
  }
}
