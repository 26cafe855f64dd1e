/** The interface of an invariant checker: it handles the events of a history in order, and can give its verdicts at any time. */
import type { EventOf, HistoryEvent } from '../history.ts';
import type { TrueTime } from '../time.ts';
import type { Verdict } from './verdict.ts';

export type EventHandlers = {
  readonly [K in HistoryEvent['kind']]?: (event: EventOf<K>) => void;
} & {
  /** Called for every event, before the handler for its kind. */
  readonly each?: (event: HistoryEvent) => void;
  /**
   * Selects the message kinds for which the handlers of `message.sent` and `message.received` are called. Default: all. The answer for a kind must
   * never change.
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

export type HistoryListener = (event: HistoryEvent) => void;

/**
 * Returns a listener that passes each event to the handlers in order. Most handlers ignore most events, so the list for each kind of event is cached.
 * Seven in ten events are sends and receipts, and their lists are cached for each kind of message.
 */
export function dispatchTo(handlers: readonly EventHandlers[]): HistoryListener {
  const byKind = new Map<string, readonly HistoryListener[]>();
  const bySentKind: typeof byKind = new Map();
  const byReceivedKind: typeof byKind = new Map();

  function findListeners(cache: typeof byKind, kind: HistoryEvent['kind'], messageKind?: string): readonly HistoryListener[] {
    const listeners: HistoryListener[] = [];
    for (const on of handlers) {
      if (on.each !== undefined) listeners.push(on.each);
      const handler = on[kind] as HistoryListener | undefined;
      if (handler !== undefined && (messageKind === undefined || on.readsMessage?.(messageKind) !== false)) listeners.push(handler);
    }
    cache.set(messageKind ?? kind, listeners);
    return listeners;
  }

  function listenersOf(event: HistoryEvent): readonly HistoryListener[] {
    const { kind } = event;
    if (kind !== 'message.sent' && kind !== 'message.received') return byKind.get(kind) ?? findListeners(byKind, kind);
    const cache = kind === 'message.sent' ? bySentKind : byReceivedKind;
    const messageKind = event.message.kind;
    return cache.get(messageKind) ?? findListeners(cache, kind, messageKind);
  }

  return (event) => {
    const listeners = listenersOf(event);
    for (let i = 0; i < listeners.length; i += 1) (listeners[i] as HistoryListener)(event);
  };
}
