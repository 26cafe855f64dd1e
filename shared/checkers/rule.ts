/** A rule is a fold over the history: what it does with each kind of event, and what it has found at any time. */
import type { EventOf, HistoryEvent } from '../history.ts';
import type { TrueTime } from '../time.ts';
import type { Verdict } from './verdict.ts';

export type Fold = {
  readonly [K in HistoryEvent['kind']]?: (event: EventOf<K>) => void;
} & {
  /** With every event, before what is done with its kind. */
  readonly each?: (event: HistoryEvent) => void;
};

export interface Rule {
  readonly on: Fold;
  /** None where there was nothing to judge. */
  readonly verdicts: (at: TrueTime) => readonly Verdict[];
}

/** Several rules as one, in this order. */
export interface Rules extends Pick<Rule, 'verdicts'> {
  readonly folds: readonly Fold[];
}
export const together = (rules: readonly Rule[]): Rules => ({
  folds: rules.map(({ on }) => on),
  verdicts: (at) => rules.flatMap((rule) => rule.verdicts(at)),
});

/** A listener that is told of each event. */
export type Hears = (event: HistoryEvent) => void;

/** Tells several folds of an event, in their order. Which of them hear of its kind is looked up once: most do not. */
export function telling(folds: readonly Fold[]): Hears {
  const audiences = new Map<HistoryEvent['kind'], readonly Hears[]>();
  const audience = (kind: HistoryEvent['kind']): readonly Hears[] => {
    const hear = folds.flatMap((on) => [on.each, on[kind] as Hears | undefined]).filter((heard) => heard !== undefined);
    audiences.set(kind, hear);
    return hear;
  };
  return (event) => {
    for (const hear of audiences.get(event.kind) ?? audience(event.kind)) hear(event);
  };
}
