/** The waits of the locks whose coordinator is the leader. */
import type { Duration } from '../../core/time.ts';
import { type ClusterRecord, type FoundWaits, findAbsent, sendersOf, type Wait } from './explanation.ts';

interface Rules {
  /** The purpose of the coordinator's answer. */
  readonly purpose: 'grant' | 'lease';
  /** What makes the coordinator take the lock back from a holder that does not run. */
  readonly timeout: 'lease' | 'suspicion' | undefined;
  readonly grace: Duration;
}

export function findCoordinatorWaits(cluster: ClusterRecord, { purpose, timeout, grace }: Rules): FoundWaits {
  const { running, waiting, willHaveLeader } = cluster;
  const coordinators = running.filter(({ id, leader }) => leader === id);
  // A coordinator starts each term without a grant.
  const releases = coordinators.flatMap(({ id, grant }): readonly Wait[] =>
    grant === undefined || grant.since.has('term') ? [] : [{ node: id, purpose: 'release', from: [grant.to] }],
  );
  const grants = waiting.flatMap(({ id, leader }): readonly Wait[] =>
    leader === undefined || leader === id ? [] : [{ node: id, purpose, from: [leader] }],
  );
  const waits = [...releases, ...grants];
  const absent = findAbsent(cluster, sendersOf(releases), timeout);
  // Another coordinator would know nothing of the grant.
  if (absent !== undefined)
    return { waits, obstacle: absent, isEnough: cluster.leader !== undefined && willHaveLeader };
  if (waiting.length === 0) return { waits };
  if (coordinators.length === 0) return { waits, ...explainNoCoordinator(cluster) };
  const fresh = coordinators.find(({ id }) => cluster.termAgeOf(id) < grace);
  return { waits, obstacle: fresh && { until: 'grace', coordinator: fresh.id, graceUs: grace } };
}

function explainNoCoordinator(cluster: ClusterRecord): Omit<FoundWaits, 'waits'> {
  const { fixedLeader, willHaveLeader } = cluster;
  if (fixedLeader === undefined) return { obstacle: { until: 'election' }, isEnough: willHaveLeader };
  const absent = findAbsent(cluster, [fixedLeader]);
  return { obstacle: absent && { ...absent, fixedLeader }, isEnough: true };
}
