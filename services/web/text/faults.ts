/** Short descriptions of active faults. */

import type { FaultView } from '../../../shared/monitor/frames/live-frames.ts';
import { shortenDurations } from '../../../shared/scenarios/text.ts';

/**
 * For example `mit down`, `cut off: sols, master` or `delay kmc/mit constant:50ms`. For a partition, the text names
 * the smallest side as cut off. If the sides are equally large, it names the side without the leader.
 */
export function describeFault({ verb, args }: Pick<FaultView, 'verb' | 'args'>, leader: string | null = null): string {
  const [first = '', ...rest] = args.map(String);
  if (verb === 'kill') return `${first} down`;
  if (verb === 'pause') return `${first} paused`;
  if (verb === 'freeze') return `${first}’s clock frozen`;
  if (verb !== 'partition') return [verb, first, ...rest.map(shortenDurations)].join(' ');
  const sides = first.split(/[/:]/).map((side) => side.split(','));
  const hasLeader = (side: readonly string[]): number => Number(side.includes(`${leader}`));
  const [smallest = []] = sides.toSorted((a, b) => a.length - b.length || hasLeader(a) - hasLeader(b));
  return `cut off: ${smallest.join(', ')}`;
}
