/**
 * Combines the results of several runs: message counts are added, and the worst verdict of each invariant is retained.
 */
import type { MessageCount } from '../../runtime/history.ts';

export const addCounts = (a: MessageCount, b: MessageCount): MessageCount => ({
  attempted: a.attempted + b.attempted,
  delivered: a.delivered + b.delivered,
  dropped: a.dropped + b.dropped,
  unanswered: a.unanswered + b.unanswered,
});
