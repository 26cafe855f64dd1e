/**
 * What a time server says about its clock, so that a client can compute an error bound. A follower serves the time too,
 * and adds its own error bound on the leader's clock.
 *
 * During a slew, a clock changes far faster than the drift that clients allow for. So the server reports its target
 * clock. It also reports the part that remains to be slewed, so the client can compute what the server's clock really
 * shows.
 */
import type { Reading } from '../../../../core/protocol.ts';
import { type Duration, none, type Ppm, ppm } from '../../../../core/time.ts';
import { asReference, boundOf, type SyncState, targetOf } from '../../sync-state.ts';
import type { Reply } from '../messages.ts';

/**
 * The fields of a reply that describe the server's clock, apart from its time. `selfSlew` is the rate at which the
 * clock algorithm slews a leader.
 */
export function describeServer(
  sync: SyncState,
  now: Reading,
  selfSlew: Ppm,
): Pick<Reply, 'corrected' | 'frequency' | 'updates' | 'pending' | 'bound' | 'limit' | 'synchronized'> {
  return {
    corrected: (targetOf(now) - now.raw) as Duration,
    frequency: now.frequency,
    updates: sync.updates,
    ...accuracyOf(sync, now, selfSlew),
  };
}

/** The fields of a reply that say how well the server knows the leader's clock. */
function accuracyOf(
  sync: SyncState,
  now: Reading,
  selfSlew: Ppm,
): Pick<Reply, 'pending' | 'bound' | 'limit' | 'synchronized'> {
  const { leading, errorBound, status } = sync;
  const bound = boundOf(sync, now);
  if (leading)
    return {
      pending: now.pending,
      bound: none,
      limit: ppm(Math.max(now.slewing, selfSlew)),
      synchronized: status === 'synchronized',
    };
  if (errorBound === undefined || bound === undefined)
    return { pending: none, bound: none, limit: ppm(0), synchronized: false };
  // A follower's target clock is its estimate of the leader's, so it reports the leader's pending correction instead of
  // its own.
  return { pending: errorBound.leaderPending, bound, limit: errorBound.growth, synchronized: true };
}

/** The state of a leader whose clock the clients may follow. The error of that clock is zero by definition. */
export const startServing = (sync: SyncState, now: Pick<Reading, 'raw'>): SyncState => ({
  ...asReference(sync),
  corrected: { error: none, asOf: now.raw, in: sync.term && { term: sync.term, round: 0 } },
});
