/**
 * The server of Cristian's algorithm. The leader answers every request with its time. A follower does too, and adds its own error bound on the
 * leader's clock.
 *
 * The server reports its target clock, which includes all decided corrections, because a slew is far faster than any allowed drift. It also reports
 * the part that remains to be slewed, so the client can compute the disciplined clock.
 */
import type { Reading } from '../../protocol.ts';
import { type Duration, none, type Ppm, ppm, type RawTime } from '../../time.ts';
import { asReference, boundOf, type SyncState, targetOf } from '../sync-state.ts';
import type { Reply, Request } from './messages.ts';

/**
 * Builds the reply to a request that left at `origin` on the client's raw clock. Returns `undefined` if this node has not seen any term yet.
 * `selfSlew` is the rate at which the clock algorithm slews a leader.
 */
export function answerTimeRequest(
  sync: SyncState,
  { attempt, incarnation }: Request,
  origin: RawTime,
  now: Reading,
  selfSlew: Ppm,
): Reply | undefined {
  const { term, leading, errorBound, status, updates } = sync;
  if (term === undefined) return undefined;
  const common = {
    kind: 'cristian.reply',
    attempt,
    incarnation,
    origin,
    arrived: now.raw,
    term,
    clock: targetOf(now),
    corrected: (targetOf(now) - now.raw) as Duration,
    frequency: now.frequency,
    updates,
  } as const;
  const bound = boundOf(sync, now);
  if (leading)
    return { ...common, pending: now.pending, bound: none, limit: ppm(Math.max(now.slewing, selfSlew)), synchronized: status === 'synchronized' };
  if (errorBound === undefined || bound === undefined) return { ...common, pending: none, bound: none, limit: ppm(0), synchronized: false };
  // A follower's target clock is its estimate of the leader's, so it reports the leader's pending correction instead of its own.
  return { ...common, pending: errorBound.leaderPending, bound, limit: errorBound.growth, synchronized: true };
}

/** The state of a leader that serves its clock. Its error is zero by definition. */
export const startServing = (sync: SyncState, now: Pick<Reading, 'raw'>): SyncState => ({
  ...asReference(sync),
  corrected: { error: none, asOf: now.raw, in: sync.term && { term: sync.term, round: 0 } },
});
