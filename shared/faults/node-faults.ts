/** The active faults of one process of one node. The simulator and live nodes both ask it what to do when a timed fault ends. */
import { endOf, type NodeDeed } from './deeds.ts';
import { type ActiveFault, addFault, endTime, type FaultGroup, groupOf, overlapOf } from './overlap.ts';

interface Entry<N> extends ActiveFault {
  readonly group: FaultGroup;
  readonly deed: NodeDeed<N>;
}

export class NodeFaults<N> {
  #active: readonly Entry<N>[] = [];

  /** Records a deed that the caller carries out at `now`. */
  record(deed: NodeDeed<N>, now: number): void {
    const { group, undoes } = groupOf(deed) ?? {};
    if (group === undefined) return;
    this.#active = undoes
      ? this.#active.filter((entry) => entry.group !== group)
      : addFault(this.#active, { ...overlapOf(deed), until: endTime(deed, now), group, deed });
  }

  /** Removes the faults that are over at `now`. Returns the deeds that bring the node in line with the rest; they must not be recorded. */
  expire(now: number): readonly NodeDeed<N>[] {
    const before = this.#active;
    const ended = before.filter(({ until }) => until <= now);
    this.#active = before.filter(({ until }) => until > now);
    return [...new Map(ended.map((entry) => [entry.group, entry])).values()].flatMap((last) => {
      const rest = this.#active.filter(({ group }) => group === last.group).map(({ deed }) => deed);
      const undo = endOf(last.deed) ?? [];
      // Lies add up and can only be undone all at once.
      if (rest.length === 0 || last.group === 'lie') return [undo, rest].flat();
      const wasNewest = before.findLast(({ group }) => group === last.group) === last;
      return last.overrides && wasNewest ? rest.slice(-1) : [];
    });
  }
}
