import type { ClusterRecord, Explanation, MemberRecord, Wait } from '../explanation.ts';
import { precedes } from '../lock.ts';
import { findMissingReplies, findReplyWaits } from '../reply-waits.ts';

export const explanation: Explanation = {
  findWaits: (cluster) =>
    findReplyWaits(cluster, (member) => [findMissingReplies(cluster, member), findReleaseWait(cluster, member)]),
};

/** A peer that has acknowledged the request must also release its own, if that is earlier in the member's queue. */
function findReleaseWait({ members }: ClusterRecord, own: Readonly<MemberRecord>): Wait {
  const isAhead = ({ id, phase, timestamp }: Readonly<MemberRecord>): boolean =>
    phase !== 'idle' &&
    own.requests.get(id) === timestamp &&
    precedes({ time: timestamp, node: id }, { time: own.timestamp, node: own.id });
  const owing = members.filter(
    (peer) => own.answers.get(peer.id) === true && (isAhead(peer) || own.blockedOn.includes(peer.id)),
  );
  return { node: own.id, purpose: 'release', from: owing.map(({ id }) => id) };
}
