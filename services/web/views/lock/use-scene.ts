/** Chooses the moment that all headings of the Lock view describe. */

import type { LockEntry as Entry } from '../../../../shared/monitor/facts/episodes.ts';
import { absentNodesOf } from '../../../../shared/monitor/facts/waits.ts';
import { hasEnded, hasEntered } from '../../../../shared/monitor/journal/lock-record.ts';
import { hasCoordinator } from '../../../../shared/monitor/sentences/algorithms.ts';
import { knowsMessagesOf, ownMessagesOf } from '../../../../shared/monitor/steps/lock/entry.ts';
import { steadyUs } from '../../components/part-view/steady.ts';
import { useSteady } from '../../components/part-view/use-steady.ts';
import { store } from '../../data/state/model.ts';
import { findKeptEpisode, type KeptEpisode, sceneOfEpisode } from './kept-episode.ts';
import { isStalled, isWorthInterrupting, presentScene, recentScene, type Scene } from './scene.ts';
import { sourceOf } from './source.ts';

export interface ShownScene {
  readonly scene: Scene;
  readonly kept: KeptEpisode | undefined;
  /** Whether the scene is the moment of a crash. */
  readonly isAtCrash: boolean;
  /** Whether the lock serves requests by their timestamps. */
  readonly isByTimestamp: boolean;
}

/** Without an exit for this long, the present changes slowly enough to read. */
const calmUs = 500_000;

const lastExitUs = (entries: readonly Entry[]): number =>
  Math.max(
    0,
    ...entries.filter((one) => hasEntered(one) && hasEnded(one) && !one.isCutShort).map(({ endUs }) => endUs),
  );

export const isCoordinator = (algorithm: string | undefined, id: number, atUs: number): boolean =>
  hasCoordinator(algorithm) && store.lanes.at(id, 'leads', atUs) !== undefined;

export function useScene(algorithm: string | undefined, allEntries: readonly Entry[], nowUs: number): ShownScene {
  // Only a lock that serves requests by their timestamps has this invariant.
  const checked = store.shown.value;
  const isByTimestamp =
    checked !== undefined &&
    checked.mutex?.algorithm === algorithm &&
    checked.verdicts.some(({ rule, under }) => rule === 'mutex.order' && under === undefined);
  const switchUs = store.journal.switchedUs('mutex', nowUs);
  const entries = allEntries.filter(({ endUs }) => endUs > switchUs);
  // After a crash or a partition, an earlier entry would show a cluster that no longer exists.
  const changeUs = Math.max(switchUs, store.journal.changeAt(nowUs)?.fromUs ?? 0);
  const source = sourceOf(store);
  // When the view has just opened, the messages have not reached the page yet.
  const hasMessages = (entry: Entry | undefined): boolean =>
    entry !== undefined &&
    entry.requestUs > switchUs &&
    !isCoordinator(algorithm, entry.node, entry.enterUs) &&
    (!knowsMessagesOf(source, entry) ||
      ownMessagesOf(entry, entries, source.messagesBetween(entry.requestUs, entry.endUs)).length > 0);
  // While a node is missing, some locks still let the others enter, too fast to follow.
  const isHeldUp = absentNodesOf(store.shown.value?.mutex?.obstacle).length > 0 && nowUs - lastExitUs(entries) > calmUs;
  const isStopped = checked?.nodes.every(({ role, up }) => role !== 'member' || !up) === true;
  const kept = checked && findKeptEpisode(checked, nowUs);
  const recent = useSteady(
    nowUs,
    (isExact) =>
      (isExact || isStopped || isHeldUp || isStalled(entries, nowUs)
        ? undefined
        : recentScene(entries, Math.max(changeUs, nowUs - steadyUs), nowUs, isByTimestamp, hasMessages)) ??
      presentScene(entries, nowUs, isByTimestamp),
    (next, shown) =>
      shown.atUs < changeUs ||
      isWorthInterrupting(next, shown) ||
      (shown.inside.length < 2 && !hasMessages(shown.subject) && hasMessages(next.subject)),
  );
  const keptScene = kept && sceneOfEpisode(kept, isByTimestamp);
  return { scene: keptScene ?? recent, kept, isAtCrash: kept?.kind === 'crash' && !!keptScene, isByTimestamp };
}
