/**
 * What is visibly wrong with the cluster now, as clauses. An invariant may still hold, because a checker gives the
 * algorithm time to recover.
 */

import { describeAge } from '../../../../shared/core/text/duration.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';

/** One clause for each state of the nodes that are not running, such as `kmc and mit are down`. */
export const describeAbsent = ({ nodes }: Pick<StateView, 'nodes'>): readonly string[] =>
  [
    ...Map.groupBy(
      nodes.filter(({ up }) => !up),
      ({ state }) => state,
    ),
  ].map(
    ([state, group]) => `${formatAll(group.map(({ name }) => name))} ${group.length === 1 ? 'is' : 'are'} ${state}`,
  );

/** Critical sections last a fraction of a second, so a wait this long is not a queue. */
const longWaitUs = 10_000_000;

/** Returns the time at which a node began to wait for the lock, if it waits. */
export type WaitingSince = (id: number) => number | undefined;

/** The checkers decide. Nodes that lack each other's message are not deadlocked if that message is only slow. */
export function findDeadlock({ verdicts }: StateView): string | undefined {
  const names = verdicts.find(({ ongoing }) => ongoing?.kind === 'deadlock')?.ongoing?.nodes;
  return names && `${formatAll(names)} are waiting for each other: a deadlock`;
}

export function findLongWait({ nodes }: StateView, sinceUs: WaitingSince, atUs: number): string | undefined {
  const [longest] = nodes
    .map(({ id, name }) => ({ name, us: atUs - (sinceUs(id) ?? atUs) }))
    .sort((a, b) => b.us - a.us);
  if (longest === undefined || longest.us <= longWaitUs) return undefined;
  return `${longest.name} has waited for the lock for ${describeAge(longest.us)}`;
}
