/** The interface of an invariant checker: it handles the events of a history in order, and can give its verdicts at any time. */
import type { EventOf, HistoryEvent } from '../history.ts';
import type { TrueTime } from '../time.ts';
import type { Verdict } from './verdict.ts';

export type EventHandlers = {
  readonly [K in HistoryEvent['kind']]?: (event: EventOf<K>) => void;
} & {
  /** Called for every event, before the handler for its kind. */
  readonly each?: (event: HistoryEvent) => void;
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

/** Returns a listener that passes each event to the handlers in order. Most handlers ignore most kinds, so the list for each kind is cached. */
export function dispatchTo(handlers: readonly EventHandlers[]): HistoryListener {
  const listenersByKind = new Map<HistoryEvent['kind'], readonly HistoryListener[]>();
  const findListeners = (kind: HistoryEvent['kind']): readonly HistoryListener[] => {
    const listeners: HistoryListener[] = [];
    for (const on of handlers) {
      if (on.each !== undefined) listeners.push(on.each);
      if (on[kind] !== undefined) listeners.push(on[kind] as HistoryListener);
    }
    listenersByKind.set(kind, listeners);
    return listeners;
  };
  // Seven in ten events are of these two kinds.
  const ofSent = findListeners('message.sent');
  const ofReceived = findListeners('message.received');
  return (event) => {
    const { kind } = event;
    const listeners =
      kind === 'message.sent' ? ofSent : kind === 'message.received' ? ofReceived : (listenersByKind.get(kind) ?? findListeners(kind));
    for (let i = 0; i < listeners.length; i += 1) (listeners[i] as HistoryListener)(event);
  };
}
