/**
 * Exponential backoff with jitter for the elections that one node starts. Without it, a link that works in only one
 * direction would cause elections to repeat quickly and without end.
 */

import type { Reading, Term } from '../../core/protocol.ts';
import type { Reason } from '../../core/reasons.ts';
import { type Duration, elapsed, type MonoTime, microseconds, none, seconds, shortest } from '../../core/time.ts';

/**
 * The backoff state: how many elections this node started in quick succession, when it started the last, and the
 * postponed one, if any.
 */
export interface ElectionBackoff {
  readonly streak: number;
  readonly last: MonoTime | undefined;
  readonly postponed: PostponedElection | undefined;
}

interface PostponedElection {
  readonly reason: Reason;
  /**
   * The term that the node followed when it wanted the election. That term's leader may be down, so the election is
   * still needed if the node follows the same term later.
   */
  readonly followed: Term | undefined;
}

/** The backoff resets after this long without an election. */
const resetAfter = seconds(10);
/** The maximum backoff. */
export const maxElectionBackoff = seconds(10);

export const initialBackoff: ElectionBackoff = { streak: 0, last: undefined, postponed: undefined };

/**
 * The delay before the next election. The first two elections in a row have no delay. The third waits 2 × `unit`, and
 * each later one twice as long as the one before. Jitter shortens the delay by up to half.
 */
export function backoffDelay({ streak, last }: ElectionBackoff, unit: Duration, now: Reading): Duration {
  if (last === undefined || elapsed(last, now.mono) >= resetAfter || streak < 2) return none;
  return microseconds(shortest(maxElectionBackoff, (unit * 2 ** (streak - 1)) as Duration) * (1 - now.random / 2));
}

/** Records that this node starts an election now. */
export function recordElection({ streak, last }: ElectionBackoff, now: Reading): ElectionBackoff {
  const recent = last !== undefined && elapsed(last, now.mono) < resetAfter + maxElectionBackoff;
  return { streak: recent ? streak + 1 : 1, last: now.mono, postponed: undefined };
}
