/**
 * Measures durations on the monotonic counter, which cannot jump or freeze. No sample may be taken on that counter, so this
 * is the only file of the clock algorithms that reads it.
 */
import type { Reading } from '../../../../core/protocol.ts';
import { type Duration, elapsed, magnitude, minus } from '../../../../core/time.ts';

export type Instant = Pick<Reading, 'raw' | 'mono'>;

export const instantOf = ({ raw, mono }: Reading): Instant => ({ raw, mono });

export const timeSince = (before: Instant, now: Instant): Duration => elapsed(before.mono, now.mono);

/** Whether the raw clock has jumped by more than `limit`. Drift or a freeze explains at most the time that has passed. */
export const hasJumpedSince = (before: Instant, now: Instant, limit: Duration): boolean =>
  magnitude(minus(elapsed(before.raw, now.raw), timeSince(before, now))) > timeSince(before, now) + limit;

export const isFrozenSince = (before: Instant, now: Instant): boolean =>
  before.raw === now.raw && timeSince(before, now) > 0;
