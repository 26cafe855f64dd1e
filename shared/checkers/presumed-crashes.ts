/**
 * A killed node cannot report its crash, so the console infers it, as an event with `seq` 0. If the same process answers
 * again, the console was wrong. The records of that crash stay, because the checkers have missed a part of the run, but
 * they then say only that, and any other cause is better.
 */
import { clause, nodeName, type Text } from '../core/text/clause.ts';
import type { EventOf, HistoryEvent } from '../runtime/history.ts';
import type { BrokenAssumption } from './broken-assumptions.ts';

export const describeInferredStart = ({ name }: EventOf<'node.started'>): Text =>
  clause`the console lost track of ${nodeName(name)} for a while`;

export class PresumedCrashes {
  /** For a stop and a start that did not happen: that start. */
  readonly #returns = new WeakMap<HistoryEvent, EventOf<'node.started'>>();

  /** `stop` is that of the node's last process. */
  noteStart(start: EventOf<'node.started'>, stop: HistoryEvent | undefined): void {
    if (start.seq === 0 && stop?.seq === 0 && stop.incarnation === start.incarnation)
      this.#returns.set(stop, start).set(start, start);
  }

  isDisproved(event: HistoryEvent): boolean {
    return this.#returns.has(event);
  }

  /** Returns the same record, unless it tells of a stop or a start that did not happen. */
  correct<T extends Pick<BrokenAssumption, 'assumption' | 'description' | 'proof'>>(record: T): T {
    const [event] = record.proof;
    const start = event && this.#returns.get(event);
    if (start === undefined || !['no-crash', 'stable-membership'].includes(record.assumption)) return record;
    return { ...record, description: describeInferredStart(start), proof: [start] };
  }
}
