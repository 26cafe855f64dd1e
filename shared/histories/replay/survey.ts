/**
 * The first pass over a history that is too long to hold in memory. The checkers cannot start without it: the nodes,
 * the algorithms, the missing starts and the missing stops all depend on later events.
 */

import type { NodeId } from '../../core/protocol.ts';
import type { HistoryEvent } from '../../runtime/history.ts';
import { Incarnations } from './inferred-events.ts';

interface Occurrences {
  readonly first: HistoryEvent;
  readonly firstPosition: number;
  last: HistoryEvent;
  lastPosition: number;
}

export class HistorySurvey {
  readonly incarnations = new Incarnations();
  /** By node, kind and variant. */
  readonly #occurrences = new Map<NodeId, Map<string, Map<unknown, Occurrences>>>();
  #count = 0;

  /** Events must arrive in time order. */
  observe(event: HistoryEvent): void {
    const position = this.#count++;
    this.incarnations.observe(event);
    const byVariant = innerMap(innerMap(this.#occurrences, event.node), event.kind);
    const variant = variantOf(event);
    const known = byVariant.get(variant);
    if (known === undefined)
      byVariant.set(variant, { first: event, firstPosition: position, last: event, lastPosition: position });
    else {
      known.last = event;
      known.lastPosition = position;
    }
  }

  /**
   * Each node's first and last event of each kind and variant, in order. A function that looks only for such events,
   * such as `guessScenario` or `inferStarts`, gives the same answer for the outline as for the whole history.
   */
  outline(): readonly HistoryEvent[] {
    const byPosition = new Map<number, HistoryEvent>();
    for (const byKind of this.#occurrences.values())
      for (const byVariant of byKind.values())
        for (const { first, firstPosition, last, lastPosition } of byVariant.values())
          byPosition.set(firstPosition, first).set(lastPosition, last);
    return [...byPosition].sort(([a], [b]) => a - b).map(([, event]) => event);
  }
}

/** Separates the events of one kind that the readers of an outline tell apart. */
function variantOf(event: HistoryEvent): unknown {
  if (event.kind === 'ledger.accepted') return event.stale;
  return 'message' in event && typeof event.message === 'object' ? event.message?.kind : undefined;
}

function innerMap<Key, InnerKey, Value>(outer: Map<Key, Map<InnerKey, Value>>, key: Key): Map<InnerKey, Value> {
  let inner = outer.get(key);
  if (inner === undefined) {
    inner = new Map();
    outer.set(key, inner);
  }
  return inner;
}
