/** Places the members in the Overview's picture of the leader, and writes its sentences. Lengths are in pixels. */

import { formatAll } from '../../../../shared/core/text/plural.ts';
import { isLeading } from '../../../../shared/monitor/frames/leaders.ts';
import type { NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';

export interface Place {
  readonly node: NodeView;
  readonly x: number;
  readonly y: number;
  readonly radius: number;
}

export interface LeaderLayout {
  readonly places: readonly Place[];
  /** The horizontal positions between the sides of a partition. */
  readonly cuts: readonly number[];
  /** Whether the followers stand in one row, with their names and their lines to the leader. */
  readonly isOneRow: boolean;
}

/**
 * The members on each side of the newest partition, or all members as one side. Members that the partition does not
 * name are a side of their own.
 */
export function sidesOf({ nodes, faults }: Pick<StateView, 'nodes' | 'faults'>): readonly (readonly NodeView[])[] {
  const members = nodes.filter(({ role }) => role === 'member');
  const named = `${faults.findLast(({ verb }) => verb === 'partition')?.args[0] ?? ''}`
    .split(/[/:]/)
    .map((side) => side.split(','));
  const sideOf = ({ name, id }: NodeView): number =>
    named.findIndex((side) => side.includes(name) || side.includes(`${id}`));
  return [...Map.groupBy(members, sideOf).values()];
}

const minSlotWidth = 40;
/** The height of the crown and the name. */
const aboveLeader = 52;
/** The height of the texts and the button. */
const belowFollower = 54;

/** The leaders stand above the other members of their side. */
export function layOutMembers(sides: readonly (readonly NodeView[])[], width: number, height: number): LeaderLayout {
  // Followers of one leader stand together, so that the lines do not cross.
  const rankOf = (side: readonly NodeView[], { leader }: NodeView): number =>
    side.filter(isLeading).length > 1 ? side.findIndex(({ name }) => name === leader) : 0;
  const groups = sides.map((side) => {
    const leaders = side.filter(isLeading);
    const others = side.filter((node) => !isLeading(node)).toSorted((a, b) => rankOf(side, a) - rankOf(side, b));
    return { leaders, others, slots: Math.max(others.length, 2 * leaders.length) };
  });
  const slotWidth = width / groups.reduce((sum, { slots }) => sum + slots, 0);
  const isOneRow = slotWidth >= minSlotWidth;
  const leaderRadius = Math.max(12, Math.min(42, height / 7, slotWidth * (isOneRow ? 0.9 : 4)));
  const leaderY = aboveLeader + leaderRadius;
  const places: Place[] = [];
  const cuts: number[] = [];
  let left = 0;
  for (const { leaders, others, slots } of groups) {
    const sideWidth = slots * slotWidth;
    const xOf = (i: number, count: number): number => left + ((i + 0.5) * sideWidth) / count;
    const rows = isOneRow ? 1 : Math.ceil((others.length * minSlotWidth) / sideWidth);
    const perRow = Math.ceil(others.length / rows);
    const rowHeight = (height - leaderY - leaderRadius - 10) / rows;
    const radius = isOneRow
      ? Math.min(30, height / 10, slotWidth / 2 - 6)
      : Math.min(sideWidth / perRow, rowHeight) / 2 - 2;
    const yOf = (i: number): number =>
      isOneRow ? height - belowFollower - radius : height - rowHeight * (rows - Math.floor(i / perRow) - 0.5);
    places.push(
      ...leaders.map((node, i) => ({ node, x: xOf(i, leaders.length), y: leaderY, radius: leaderRadius })),
      ...others.map((node, i) => ({ node, x: xOf(i % perRow, perRow), y: yOf(i), radius })),
    );
    if (left > 0) cuts.push(left);
    left += sideWidth;
  }
  return { places: places.toSorted((a, b) => a.node.id - b.node.id), cuts, isOneRow };
}

export function describeLeaders(leaders: readonly NodeView[]): string {
  const names = formatAll(leaders.map(({ name }) => name));
  if (leaders.length === 0) return 'There is no leader';
  return leaders.length === 1
    ? `${names} is the leader`
    : `${leaders.length === 2 ? 'Two' : leaders.length} leaders: ${names}`;
}
