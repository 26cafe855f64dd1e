/** What was done to the cluster and is in force, in a few words. */
import type { FaultView, StateView } from '../../console/protocol/live-frames.ts';

/** Whether a node stands still since it was paused: to the others that looks like a crash. */
export const isPaused = (state: Pick<StateView, 'faults'> | undefined, name: string): boolean =>
  state?.faults.some(({ verb, args }) => verb === 'pause' && args[0] === name) ?? false;

/** `mit killed`, `cut off: sols, master`, `delay kmc/mit constant:50ms`. Of two sides alike, that is cut off which is without the leader. */
export function worded({ verb, args }: Pick<FaultView, 'verb' | 'args'>, leader: string | null = null): string {
  const [first = '', ...rest] = args.map(String);
  if (verb === 'kill') return `${first} killed`;
  if (verb === 'pause') return `${first} paused`;
  if (verb === 'freeze') return `clock of ${first} frozen`;
  if (verb !== 'partition') return [verb, first, ...rest].join(' ');
  const sides = first.split(/[/:]/).map((side) => side.split(','));
  const leads = (side: readonly string[]): number => Number(side.includes(`${leader}`));
  const [fewest = []] = sides.toSorted((a, b) => a.length - b.length || leads(a) - leads(b));
  return `cut off: ${fewest.join(', ')}`;
}
