/** Words who led during a partition, and after it. */

import type { NameOf } from '../../core/text/names.ts';
import { formatAll } from '../../core/text/plural.ts';
import type { Partition } from '../journal/episodes.ts';
import { describeCuts } from './changes.ts';
import { formatTimeSpan } from './format.ts';

export function describeLeaders(ids: readonly number[], nameOf: NameOf): string {
  if (ids.length > 1) return `${formatAll(ids.map(nameOf))} lead at the same time`;
  return ids[0] === undefined ? 'there is no leader' : `${nameOf(ids[0])} is the only leader`;
}

export const describeBeginning = ({ cuts, cause }: Partition, nameOf: NameOf): string =>
  describeCuts(cuts, nameOf, cause?.kind === 'healed');

/** One clause, or none if there was never more than one leader. */
export function describeRivals({ rivals }: Partition, nameOf: NameOf): readonly string[] {
  if (rivals === null) return [];
  const names = formatAll(rivals.nodes.map(nameOf));
  if (rivals.forUs === null) return [`${names} led at the same time`];
  return [`${names} led at the same time for ${formatTimeSpan(rivals.forUs)}`];
}

export function describePartition(partition: Partition, nameOf: NameOf): string {
  const { fromUs, healedUs } = partition;
  return [
    describeBeginning(partition, nameOf),
    ...describeRivals(partition, nameOf),
    ...(healedUs === null ? [] : [`the partition ended after ${formatTimeSpan(healedUs - fromUs)}`]),
  ].join('; ');
}
