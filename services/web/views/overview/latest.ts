/** Chooses what the Overview's lower panel shows. */

import type { Convergence } from '../../../../shared/monitor/facts/episodes.ts';
import type { Journal } from '../../../../shared/monitor/facts/journal.ts';
import { isStartUp } from '../../../../shared/monitor/steps/election/diagram.ts';

/**
 * The cluster's start or a jump of clocks, if no election has followed it by `atUs`. The election with which the cluster
 * starts is part of its start.
 */
export function findLatestConvergence({ episodes }: Pick<Journal, 'episodes'>, atUs: number): Convergence | undefined {
  const latest = episodes.findLast((episode) => {
    if (episode.fromUs > atUs) return false;
    if (episode.kind === 'election') return !isStartUp(episode);
    return episode.kind === 'convergence' && (episode.origin === 'start' || episode.origin === 'jump');
  });
  return latest?.kind === 'convergence' ? latest : undefined;
}
