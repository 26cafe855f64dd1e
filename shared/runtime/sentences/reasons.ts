/** The words for a reason. "It" is the node that has the reason. */

import type { NodeId } from '../../core/protocol.ts';
import { encodeReason, type Reason } from '../../core/reasons.ts';

export function describeReason(reason: Reason, nameOf: (id: NodeId) => string): string {
  switch (reason.kind) {
    case 'leader-suspected':
      return `the leader, ${nameOf(reason.peer)}, seems to be down`;
    case 'asked':
      return `it received ELECTION from ${nameOf(reason.peer)}`;
    case 'lower-candidate':
      return `${nameOf(reason.peer)} forwarded the candidate ${nameOf(reason.candidate)}, which has a lower id`;
    case 'lower-leader':
      return `the leader, ${nameOf(reason.peer)}, has a lower id`;
    case 'newer-leader':
      return `${nameOf(reason.peer)} is the leader of a newer term`;
    case 'rival-claim':
      return `${nameOf(reason.peer)} claims to be the leader`;
    case 'newer-candidate':
      return `${nameOf(reason.peer)} is a candidate for a newer term`;
    case 'already-voted':
      return `its vote for ${nameOf(reason.peer)} is still valid`;
    case 'stalled':
      // A node sees only that its timers are late, and cannot tell which of the two happened.
      return 'it was paused or too busy';
    default:
      // A stored text that names no node can be read as it is.
      return encodeReason(reason satisfies { readonly kind: string; readonly peer?: never });
  }
}

/** Why a node does not use the reading of another clock. */
export const readingFailures = {
  timeout: 'no answer arrived in time',
  contradiction: 'the samples contradict each other',
  panic: 'the correction would be too large',
  'server-not-synchronized': 'that clock is not synchronised yet',
} as const;
