/** The interface of an invariant checker: it handles the events of a history in order, and can give its verdicts at any time. */
import type { EventOf, HistoryEvent } from '../history.ts';
import type { TrueTime } from '../time.ts';
import type { Verdict } from './verdict.ts';

export type Fold = {
  readonly [K in HistoryEvent['kind']]?: (event: EventOf<K>) => void;
} & {
  /** Called for every event, before the handler for its kind. */
  readonly each?: (event: HistoryEvent) => void;
};

export interface Rule {
  readonly on: Fold;
  /** Empty if there was nothing to check. */
  readonly verdicts: (at: TrueTime) => readonly Verdict[];
}

/** Several checkers combined, in a fixed order. */
export interface Rules extends Pick<Rule, 'verdicts'> {
  readonly handlers: readonly Fold[];
}
export const together = (checkers: readonly Rule[]): Rules => ({
  handlers: checkers.map(({ on }) => on),
  verdicts: (at) => checkers.flatMap((checker) => checker.verdicts(at)),
});

export type Hears = (event: HistoryEvent) => void;

/** Returns a listener that passes each event to the handlers in order. Most handlers ignore most kinds, so the list for each kind is cached. */
export function telling(handlers: readonly Fold[]): Hears {
  const listenersByKind = new Map<HistoryEvent['kind'], readonly Hears[]>();
  const findListeners = (kind: HistoryEvent['kind']): readonly Hears[] => {
    const listeners = handlers.flatMap((on) => [on.each, on[kind] as Hears | undefined]).filter((handler) => handler !== undefined);
    listenersByKind.set(kind, listeners);
    return listeners;
  };
  return (event) => {
    for (const listener of listenersByKind.get(event.kind) ?? findListeners(event.kind)) listener(event);
  };
}
