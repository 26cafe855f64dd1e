/** The waits of the locks in which a node needs the permission of every peer, and may skip a suspected one. */
import {
  type ClusterRecord,
  type FoundWaits,
  findAbsent,
  findUnanswered,
  type MemberRecord,
  sendersOf,
  type Wait,
} from './explanation.ts';

export const findMissingReplies = (cluster: ClusterRecord, member: Readonly<MemberRecord>): Wait => ({
  node: member.id,
  purpose: 'reply',
  from: findUnanswered(cluster, member),
});

/** `findNeeds` gives what a waiting member lacks, before it skips any peer. */
export function findReplyWaits(
  cluster: ClusterRecord,
  findNeeds = (member: Readonly<MemberRecord>): readonly Wait[] => [findMissingReplies(cluster, member)],
): FoundWaits {
  const skipsSuspects = cluster.options.onCrash === 'suspect';
  const waits = cluster.waiting.flatMap((member) =>
    findNeeds(member)
      .map((wait) => ({ ...wait, from: wait.from.filter((id) => !(skipsSuspects && member.suspects.has(id))) }))
      .filter(({ from }) => from.length > 0),
  );
  const obstacle = findAbsent(cluster, sendersOf(waits), skipsSuspects ? 'suspicion' : undefined);
  return { waits, obstacle, isEnough: true };
}
