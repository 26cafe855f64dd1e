/** Tells which clock faults an error bound can depend on, and how well each of them fits the error that was found. */

import { log } from '../../core/maths.ts';
import type { NodeId } from '../../core/protocol.ts';
import type { TrueTime } from '../../core/time.ts';
import type { EventOf, HistoryEvent } from '../../runtime/history.ts';
import type { Cause } from '../broken-assumptions.ts';

/** The latest correction of a node, and the time of the reading behind it. */
export interface LastReading {
  readonly kind: HistoryEvent['kind'];
  readonly at: TrueTime;
}

interface WrongBound {
  readonly node: NodeId;
  readonly leader: NodeId;
  readonly at: TrueTime;
  /** The difference between the reported and the true offset. */
  readonly errorUs: number;
  readonly reading: LastReading | undefined;
}

export class FaultEffects {
  /** By liar: the nodes that it has ever lied to. */
  readonly #listeners = new Map<NodeId, readonly NodeId[] | 'all'>();

  noteLie({ node, by, to }: EventOf<'node.lies'>): void {
    const earlier = this.#listeners.get(node) ?? [];
    if (by !== 0)
      this.#listeners.set(node, to.length === 0 || earlier === 'all' ? 'all' : [...new Set([...earlier, ...to])]);
  }

  criteriaFor(wrong: WrongBound): Required<Pick<Cause, 'canDependOn' | 'misfitOf'>> {
    return {
      canDependOn: ({ assumption, of }) => assumption !== 'honest-clocks' || of.some((id) => this.#isHeard(id, wrong)),
      misfitOf: compareSizes(wrong.errorUs, wrong.at, wrong.reading?.at),
    };
  }

  /** A lie changes only what the liar reports. So it matters only if the bound comes from a reading of the liar. */
  #isHeard(liar: NodeId, { node, leader, reading }: WrongBound): boolean {
    const listeners = this.#listeners.get(liar) ?? 'all';
    const liesTo = (id: NodeId): boolean => listeners === 'all' || listeners.includes(id);
    switch (reading?.kind) {
      case 'cristian.read':
        return liar === leader && liesTo(node);
      case 'berkeley.adjusted':
        return liar === node && liesTo(leader);
      case 'marzullo.selected':
        return liar !== node;
      default:
        return true;
    }
  }
}

/**
 * Rates a fault by the logarithm of the factor between `errorUs` and the nearest error that the fault can have caused
 * by `at`. `readAt` is the time of the last reading, if that has removed the earlier error.
 */
export function compareSizes(errorUs: number, at: TrueTime, readAt = at): NonNullable<Cause['misfitOf']> {
  const misfit = (us: number): number => (us > 0 ? Math.abs(log(us / Math.max(1, errorUs))) : Number.POSITIVE_INFINITY);
  return ({ assumption, from, until, size }) => {
    if (size === undefined) return undefined;
    if ('us' in size) return misfit(assumption === 'honest-clocks' && from > readAt ? 0 : size.us);
    const gainedSince = (start: number): number => (size.ppm * (Math.min(until, at) - start)) / 1e6;
    if (until < at) return misfit(gainedSince(from));
    // The readings since the start of a wrong rate may have removed any part of the error until then.
    const least = gainedSince(Math.max(from, readAt));
    return misfit(Math.min(Math.max(errorUs, least), gainedSince(from)));
  };
}
