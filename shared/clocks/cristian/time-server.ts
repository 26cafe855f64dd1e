/**
 * The server's side of Cristian's algorithm: the leader tells its time to everyone who asks, and so does a follower, with
 * its own uncertainty about the leader's clock beside it.
 *
 * It tells its *target* clock, where its own corrections lead, because a clock that is being slewed runs far outside any
 * drift allowance. What is not yet slewed in travels beside it, so that the client can tell both clocks.
 */
import type { Reading } from '../../protocol.ts';
import { type Duration, none, type Ppm, ppm, type RawTime } from '../../time.ts';
import { boundOf, reference, type SyncState, targetOf } from '../sync-state.ts';
import type { Reply, Request } from './messages.ts';

/**
 * The answer to a request that departed at `origin` on the client's raw clock; none from a node that knows of no leader. `selfSlew` is how
 * fast the clock rule slews a leader.
 */
export function answer(sync: SyncState, { attempt, incarnation }: Request, origin: RawTime, now: Reading, selfSlew: Ppm): Reply | undefined {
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
  // A follower's target is the leader's, as far as it knows; what leads from there to the leader's clock is the leader's.
  return { ...common, pending: errorBound.leaderPending, bound, limit: errorBound.growth, synchronized: true };
}

/** The state of a leader that serves its clock: it is in step with itself. */
export const serving = (sync: SyncState, now: Pick<Reading, 'raw'>): SyncState => ({
  ...reference(sync),
  corrected: { error: none, asOf: now.raw, in: sync.term && { term: sync.term, round: 0 } },
});
