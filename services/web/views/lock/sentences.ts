/** The Lock view's title, and what it finds wrong with the lock. */

import { describeAge } from '../../../../shared/core/text/duration.ts';
import type { NameOf } from '../../../../shared/core/text/names.ts';
import { formatAll } from '../../../../shared/core/text/plural.ts';
import type { LockEntry as Entry, Overlap } from '../../../../shared/monitor/facts/episodes.ts';
import { absentNodesOf } from '../../../../shared/monitor/facts/waits.ts';
import { leadersOf } from '../../../../shared/monitor/frames/leaders.ts';
import type { StateView } from '../../../../shared/monitor/frames/live-frames.ts';
import { hasEnded, hasEntered } from '../../../../shared/monitor/journal/lock-record.ts';
import { hasCoordinator } from '../../../../shared/monitor/sentences/algorithms.ts';
import { describeHolders, describeObstacle, describeQueue } from '../../../../shared/monitor/sentences/waits.ts';
import { findDeadlock, findLongWait } from '../../data/analysis/conditions.ts';
import { isStalled, presentScene, type Scene } from './scene.ts';

const namesOf = (entries: readonly Entry[], nameOf: NameOf): readonly string[] =>
  entries.map(({ node }) => nameOf(node));

export function describeScene({ inside, waiting, isPresent }: Scene, nameOf: NameOf, grantee?: string): string {
  const isPast = !isPresent;
  const holders = describeHolders(namesOf(inside, nameOf), { isPast, grantee });
  if (inside.length > 1) return holders;
  const nobody = inside.length === 1 ? 'nobody else' : 'nobody';
  const queue = describeQueue(namesOf(waiting, nameOf), { isPast, nobody });
  return `${holders}; ${queue}`;
}

export const describeQueueAtCrash = ({ inside, waiting }: Scene, nameOf: NameOf): string =>
  `When ${formatAll(namesOf(inside, nameOf))} crashed, ${describeQueue(namesOf(waiting, nameOf), { isPast: true })}`;

/** The status line must not be green above a picture of two holders. */
export const describeEarlierOverlap = ({ inside, atUs }: Scene, nowUs: number): string | undefined =>
  inside.length > 1 ? `Mutual exclusion was violated ${describeAge(Math.max(1e6, nowUs - atUs))} ago` : undefined;

/** What is wrong with the lock at `nowUs`, as a clause. `overlap` is the last one by then. */
export function lockProblemOf(
  state: StateView,
  entries: readonly Entry[],
  overlap: Overlap | undefined,
  nowUs: number,
  nameOf: NameOf,
): string | undefined {
  const { inside, waiting } = presentScene(entries, nowUs, false);
  const leaders = leadersOf(state).map(({ name }) => name);
  if (leaders.length > 1 && hasCoordinator(state.mutex?.algorithm))
    return `${formatAll(leaders)} each grant the lock, so two nodes can be inside at once`;
  // Each overlap is short, but the next one comes for as long as a partition lasts.
  if (state.faults.some(({ verb, sinceUs }) => verb === 'partition' && sinceUs < (overlap?.toUs ?? 0)))
    return 'Both sides of the partition take the lock; two nodes have held it at once';
  if (inside.length > 1) return describeHolders(namesOf(inside, nameOf));
  if (state.nodes.some(({ id, up }) => !up && id === inside[0]?.node))
    return `${formatAll(namesOf(inside, nameOf))} has not left the critical section`;
  const { obstacle, waits = [] } = state.mutex ?? {};
  if (obstacle != null && obstacle.until !== 'grace' && obstacle.until !== 'message') {
    if (absentNodesOf(obstacle).length === 0) return describeObstacle(obstacle, waits);
    // The picture of the crash says who waits for what. Some locks still let other nodes enter.
    return isStalled(entries, nowUs) ? 'The lock is stuck' : 'A fault is affecting the lock';
  }
  const sinceUs = (id: number): number | undefined => waiting.find(({ node }) => node === id)?.requestUs;
  if (inside.length === 0 && isStalled(entries, nowUs)) {
    const deadlock = findDeadlock(state);
    if (deadlock !== undefined) return deadlock;
    const lastUs = Math.max(
      waiting[0]?.requestUs ?? 0,
      ...entries
        .filter(hasEntered)
        .filter(hasEnded)
        .map(({ endUs }) => endUs),
    );
    return `Nodes are waiting, but nobody has entered for ${describeAge(nowUs - lastUs)}`;
  }
  return findLongWait(state, sinceUs, nowUs);
}
