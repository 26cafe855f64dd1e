import type { NodeId } from '../../../core/protocol.ts';
import {
  type ClusterRecord,
  type Explanation,
  type FoundWaits,
  findAbsent,
  findUnanswered,
  type MemberRecord,
  sendersOf,
  type Wait,
} from '../explanation.ts';

export const explanation: Explanation = { findWaits };

function findWaits(cluster: ClusterRecord): FoundWaits {
  const { running, waiting, options, trustsDetector, stateOf } = cluster;
  const grants = waiting
    .map((member): Wait => ({ node: member.id, purpose: 'grant', from: findUnanswered(cluster, member) }))
    .filter(({ from }) => from.length > 0);
  // An arbiter's wait matters only if it needs its own vote, or if the vote may never come back.
  const releases = running.flatMap((arbiter): readonly Wait[] => {
    const holder = findVoteHolder(cluster, arbiter);
    const matters = holder !== undefined && (arbiter.phase === 'wanted' || stateOf(holder) !== 'running');
    return matters ? [{ node: arbiter.id, purpose: 'release', from: [holder] }] : [];
  });
  const waits = [...grants, ...releases];
  // A suspicion brings a vote back, but does not replace the vote of the suspected node.
  const obstacle = trustsDetector
    ? (findAbsent(cluster, sendersOf(grants)) ?? findAbsent(cluster, sendersOf(releases), 'suspicion'))
    : findAbsent(cluster, sendersOf(waits));
  // Without INQUIRE, the waiting nodes may also be in a deadlock.
  return { waits, obstacle, isEnough: options.yields };
}

/** An arbiter records no event when it takes its vote back, after a restart or a suspicion of the holder. */
function findVoteHolder({ trustsDetector }: ClusterRecord, { grant }: Readonly<MemberRecord>): NodeId | undefined {
  if (grant === undefined || grant.since.has('restart')) return undefined;
  return trustsDetector && grant.since.has('suspicion') ? undefined : grant.to;
}
