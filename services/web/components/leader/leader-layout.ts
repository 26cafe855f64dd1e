/** Groups the members in the Overview's picture of the leader, and writes its title. */

import { formatAll } from '../../../../shared/core/text/plural.ts';
import { isLeading } from '../../../../shared/monitor/frames/leaders.ts';
import type { NodeView, StateView } from '../../../../shared/monitor/frames/live-frames.ts';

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

/** The followers of one leader stand together, so that the lines do not cross. */
export function sortSide(side: readonly NodeView[]): readonly NodeView[] {
  const rankOf = ({ leader }: NodeView): number => side.findIndex(({ name }) => name === leader);
  return side.filter(isLeading).length > 1 ? side.toSorted((a, b) => rankOf(a) - rankOf(b)) : side;
}

export function describeLeaders(leaders: readonly NodeView[]): string {
  const names = formatAll(leaders.map(({ name }) => name));
  if (leaders.length === 0) return 'There is no leader';
  if (leaders.length === 1) return `${names} is the leader`;
  if (leaders.length === 2) return `Two leaders: ${names}`;
  return `${leaders.length} leaders: ${names}`;
}
