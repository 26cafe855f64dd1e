/**
 * How overlapping faults combine. A fault is active from its start until its own end, or until a command undoes it; the
 * end of one fault never ends another. A fault's key identifies its kind and its target. Faults with different keys all
 * apply. Of the faults with the same key, the newest one applies.
 */
import { type FaultAction, isLinkFault, type LinkEnds, type LinkFault, type NodeFault } from './types.ts';

/** The groups of node faults that have a duration. One command, such as `resume`, undoes all faults of a group. */
export type FaultGroup = 'down' | 'pause' | 'slow' | 'freeze' | 'wobble' | 'lie';

export interface Overlap {
  /**
   * Equal for faults of the same kind on the same target. `undefined` for a fault whose effect always adds to that of
   * other faults, even identical ones.
   */
  readonly key: string | undefined;
  /**
   * Whether the fault has a value, such as a probability, that replaces the value of an older fault with the same key.
   */
  readonly overrides: boolean;
}

/** The group of the fault that an action starts or undoes. Instantaneous faults, such as `step`, have no group. */
export function groupOf(
  action: NodeFault<unknown>,
): { readonly group: FaultGroup; readonly undoes: boolean } | undefined {
  const name = action.verb === 'clock' ? action.fault.fault : action.verb;
  if (action.verb === 'slow') return { group: 'slow', undoes: action.factor === 1 };
  if (action.verb === 'lie') return { group: 'lie', undoes: action.by === 0 };
  const found = groups.find(([, starts, undo]) => starts.includes(name) || name === undo);
  return found && { group: found[0], undoes: name === found[2] };
}

const groups: readonly (readonly [group: FaultGroup, starts: readonly string[], undo: string])[] = [
  ['down', ['kill', 'wipe'], 'restart'],
  ['pause', ['pause'], 'resume'],
  ['freeze', ['freeze'], 'thaw'],
  ['wobble', ['strobe', 'wander', 'sine'], 'steady'],
];

export function overlapOf<N>(action: FaultAction<N>): Overlap {
  if (isLinkFault<N>(action)) return linkOverlap(action);
  const group = groupOf(action)?.group;
  return {
    key: group === undefined || group === 'lie' ? undefined : `${group} ${action.node}`,
    overrides: group === 'slow' || group === 'wobble',
  };
}

function linkOverlap<N>(action: LinkFault<N>): Overlap {
  if (action.verb === 'partition') {
    const sides = action.sides.map(sideKey);
    return {
      key: `partition ${action.oneWay === true ? sides.join(':') : sides.toSorted().join('/')}`,
      overrides: false,
    };
  }
  if (action.verb === 'heal' || action.verb === 'break' || action.nth !== undefined)
    return { key: undefined, overrides: false };
  return { key: `${action.verb} ${linksKey(action.links)} ${action.message ?? ''}`, overrides: action.verb !== 'hold' };
}

const sideKey = (side: readonly unknown[] | undefined): string => side?.map(String).toSorted().join() ?? '*';

const linksKey = ({ from, to, both }: LinkEnds<unknown>): string =>
  both === true ? [sideKey(from), sideKey(to)].toSorted().join('/') : `${sideKey(from)}:${sideKey(to)}`;

export interface ActiveFault extends Overlap {
  /** The end, in microseconds. Infinite for a fault that lasts until it is undone. */
  readonly until: number;
}

/**
 * Appends a fault to a list that is ordered oldest first. Drops the older faults with the same key that end no later
 * than the new one.
 */
export const addFault = <F extends ActiveFault>(faults: readonly F[], added: F): readonly F[] => [
  ...faults.filter(({ key, until }) => key === undefined || key !== added.key || until > added.until),
  added,
];

/** The newer fault that applies in place of this one, if any. */
export const overriderOf = <F extends ActiveFault>(faults: readonly F[], fault: F): F | undefined => {
  const newest = fault.overrides ? faults.findLast(({ key }) => key === fault.key) : undefined;
  return newest === fault ? undefined : newest;
};

/** The end time of a fault that starts at `now`. */
export const endTime = (action: FaultAction<unknown>, now: number): number =>
  'lasts' in action && action.lasts !== undefined ? now + action.lasts : Number.POSITIVE_INFINITY;
