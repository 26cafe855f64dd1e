import type { Explanation } from '../explanation.ts';
import { findMissingReplies, findReplyWaits } from '../reply-waits.ts';

export const explanation: Explanation = {
  findWaits: (cluster) =>
    findReplyWaits(cluster, (member) => {
      // A peer that restarts loses the permission, so the member may have it without a REPLY.
      const { from, ...wait } = findMissingReplies(cluster, member);
      return [{ ...wait, from: from.filter((id) => !member.restartedPeers.has(id) || member.blockedOn.includes(id)) }];
    }),
};
