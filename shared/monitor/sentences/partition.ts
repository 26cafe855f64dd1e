/** Words who led during a partition, and after it. */

import type { NameOf } from '../../core/text/names.ts';
import { formatAll } from '../../core/text/plural.ts';
import type { Cut, Partition } from '../facts/episodes.ts';
import { describeCuts } from './changes.ts';
import { formatTimeSpan } from './format.ts';
import type { Ids, Wordings } from './wordings.ts';

/** `isRest` is set for the cuts that are left after one of several partitions has ended. */
type Cuts = { cuts: readonly Cut[]; isRest?: boolean };
type Rivals = NonNullable<Partition['rivals']>;

const moments = {
  beginning: 'At that moment',
  heal: 'At that moment',
  'still-cut': 'With the links still cut',
  end: 'At the end of the partition',
  afterwards: 'After that',
} as const;

function describeLeaders({ moment, leaders }: { moment: keyof typeof moments; leaders: Ids }, nameOf: NameOf): string {
  const names = formatAll(leaders.map(nameOf));
  if (leaders.length > 1) return `${moments[moment]}, ${names} lead at the same time`;
  return leaders.length === 0
    ? `${moments[moment]}, there is no leader`
    : `${moments[moment]}, ${names} is the only leader`;
}

function describeRivals({ nodes, forUs }: Rivals, nameOf: NameOf): string {
  // Those of one side may have led one after another.
  const names = `${nodes.length > 2 ? 'at least two of ' : ''}${formatAll(nodes.map(nameOf))}`;
  return forUs === null
    ? `${names} led at the same time`
    : `${names} led at the same time for ${formatTimeSpan(forUs)}`;
}

export const partitionWordings = {
  partition: ({ cuts, isRest, rivals, lastedUs }: Cuts & { rivals: Rivals | null; lastedUs: number | null }, nameOf) =>
    [
      describeCuts(cuts, nameOf, isRest),
      ...(rivals === null ? [] : [describeRivals(rivals, nameOf)]),
      ...(lastedUs === null ? [] : [`the partition ended after ${formatTimeSpan(lastedUs)}`]),
    ].join('; '),
  cuts: ({ cuts, isRest }: Cuts, nameOf) => describeCuts(cuts, nameOf, isRest),
  rivals: describeRivals,
  leaders: describeLeaders,
  'partition-length': ({ lastedUs }: { lastedUs: number }) => `The partition ended after ${formatTimeSpan(lastedUs)}`,
  'later-steps-omitted': () => 'Later steps are left out',
} satisfies Wordings;
