/**
 * How overlapping faults combine. A fault is active from its start until its own end, or until a command undoes it; the
 * end of one fault never ends another. A fault's key identifies its kind and its target. Faults with different keys all
 * apply. Of the faults with the same key, the newest one applies.
 */
import {
  cutsOf,
  directionsOf,
  type FaultAction,
  isLinkFault,
  type LinkEnds,
  type LinkFault,
  type NodeFault,
} from './types.ts';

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

/** Whether the node has no process after this command, until a `restart`. */
export const takesDown = ({ verb }: { readonly verb: string }): boolean =>
  verb === 'kill' || verb === 'wipe' || verb === 'stop' || verb === 'crash';

/** Whether the node's process takes no step during this fault. */
export const suspends = ({ verb }: { readonly verb: string }): boolean => verb === 'pause' || verb === 'stall';

/** Whether the action stays active for a time. A `step` or a `drift` does not, because nothing undoes it. */
export function isLasting(action: FaultAction<unknown>): boolean {
  if (isLinkFault(action)) return action.verb !== 'heal' && action.verb !== 'break';
  return takesDown(action) || action.verb === 'stall' || groupOf(action)?.undoes === false;
}

/** Whether a command ends a fault that is active. The faults of a process end with it, but link faults stay. */
export function ends<N>(command: FaultAction<N>, fault: FaultAction<N>): boolean {
  if (isLinkFault<N>(fault)) return command.verb === 'heal';
  if (isLinkFault<N>(command) || command.node !== fault.node) return false;
  if (command.verb === 'restart') return true;
  if (takesDown(command)) return !takesDown(fault);
  const undone = groupOf(command);
  return undone?.undoes === true && undone.group === groupOf(fault)?.group;
}

/** Whether the effect of a fault that expires goes on, because of the `older` and `newer` faults that stay active. */
export function continues<N>(
  fault: FaultAction<N>,
  older: readonly FaultAction<N>[],
  newer: readonly FaultAction<N>[],
): boolean {
  const others = [...older, ...newer];
  if (!isLinkFault<N>(fault) && suspends(fault))
    return others.some((one) => !isLinkFault<N>(one) && suspends(one) && one.node === fault.node);
  if (fault.verb === 'partition')
    return coversLinks(
      others.flatMap((one) => (one.verb === 'partition' ? cutsOf(one) : [])),
      cutsOf(fault),
    );
  if (fault.verb === 'hold') {
    const holds = others.filter(
      (one) => one.verb === 'hold' && one.nth === undefined && (one.message ?? fault.message) === fault.message,
    );
    return coversLinks(
      holds.flatMap((one) => ('links' in one ? directionsOf(one.links) : [])),
      directionsOf(fault.links),
    );
  }
  const { key, overrides } = overlapOf(fault);
  // An older fault that applies again has another effect, unless its value is the same.
  const alike = overrides ? older.filter((one) => settingOf(one) === settingOf(fault)) : older;
  return key !== undefined && [...alike, ...newer].some((one) => overlapOf(one).key === key);
}

const settingOf = (fault: FaultAction<unknown>): string =>
  JSON.stringify({ ...fault, at: undefined, lasts: undefined, links: undefined });

/** Whether `some` select every directed link that `others` select. */
function coversLinks<N>(some: readonly LinkEnds<N>[], others: readonly LinkEnds<N>[]): boolean {
  const has = (side: readonly N[] | undefined, node: N | undefined): boolean => side?.includes(node as N) ?? true;
  return others.every(({ from = [undefined], to = [undefined] }) =>
    from.every((a) => to.every((b) => some.some((one) => has(one.from, a) && has(one.to, b)))),
  );
}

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
