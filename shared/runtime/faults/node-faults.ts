/**
 * Tracks the active faults of one incarnation of a node. The simulator and live nodes both use it to decide what to do
 * when a timed fault expires.
 */

import { type ActiveFault, addFault, endTime, type FaultGroup, groupOf, overlapOf } from './overlap.ts';
import { type NodeFault, undoActionOf } from './types.ts';

interface Entry<N> extends ActiveFault {
  readonly group: FaultGroup;
  readonly fault: NodeFault<N>;
}

export class ActiveNodeFaults<N> {
  #active: readonly Entry<N>[] = [];

  /** Records a fault that the caller injects at `now`. */
  record(fault: NodeFault<N>, now: number): void {
    const { group, undoes } = groupOf(fault) ?? {};
    if (group === undefined) return;
    this.#active = undoes
      ? this.#active.filter((entry) => entry.group !== group)
      : addFault(this.#active, { ...overlapOf(fault), until: endTime(fault, now), group, fault });
  }

  /**
   * Removes the faults that have expired at `now`. Returns the actions that leave the node with only the remaining
   * faults. The caller must not pass these actions to `record`.
   */
  expire(now: number): readonly NodeFault<N>[] {
    const before = this.#active;
    const ended = before.filter(({ until }) => until <= now);
    this.#active = before.filter(({ until }) => until > now);
    return [...new Map(ended.map((entry) => [entry.group, entry])).values()].flatMap((last) => {
      const rest = this.#active.filter(({ group }) => group === last.group).map(({ fault }) => fault);
      const undo = undoActionOf(last.fault) ?? [];
      // A lie shifts the clock readings that a node sends, and several lies add up. The undo action removes all of
      // them, so the remaining lies are injected again after it.
      if (rest.length === 0 || last.group === 'lie') return [undo, rest].flat();
      const wasNewest = before.findLast(({ group }) => group === last.group) === last;
      return last.overrides && wasNewest ? rest.slice(-1) : [];
    });
  }
}
