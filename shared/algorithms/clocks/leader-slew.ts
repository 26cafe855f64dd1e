/**
 * How fast a leader may slew its own clock.
 *
 * Each of its messages announces a limit, and a follower's error bound grows at that rate. The limit is usually low, so
 * that the bounds stay narrow. A Berkeley leader that is far from the group's time announces a higher limit, and uses it
 * one round later. A follower that misses this announcement has a wrong bound. So that this is rare, a new leader starts
 * with a high limit, and lowers it as it becomes sure of the group's time.
 *
 * | The leader                                      | Announces                                                  |
 * |-------------------------------------------------|------------------------------------------------------------|
 * | has just taken over, under Berkeley             | a follower's rate, until its first round                   |
 * | is in its first rounds or readings              | a rate that corrects the possible error of those readings  |
 * | is far off, under Berkeley                      | a follower's rate                                          |
 * | is slewing faster than a leader's usual rate    | the rate of that slew                                      |
 * | at other times, under Berkeley                  | a leader's usual rate                                      |
 * | at other times, under Cristian                  | 0, because only the followers correct their clocks         |
 */

import { type CorrectionPolicy, rateScaleOf } from '../../core/correction-policy.ts';
import type { Adjustment, Reading } from '../../core/protocol.ts';
import { type Duration, driftOver, magnitude, none, type Ppm, ppm, sum } from '../../core/time.ts';
import type { ErrorBound, SyncState } from './sync-state.ts';

interface Settings {
  readonly policy: CorrectionPolicy;
  readonly period: Duration;
}

/** The fastest slew that the bounds of all followers allow for. Nobody follows a leader that is not synchronised. */
const allowedSlewRate = ({ policy }: Settings, sync: SyncState, now: Pick<Reading, 'slewing'>): Ppm =>
  ppm(
    Math.max(policy.leader, sync.status === 'synchronized' ? Math.max(sync.slewLimit, now.slewing) : policy.follower),
  );

const isTimely = ({ period, policy }: Settings, pending: Duration, rate: Ppm): boolean =>
  magnitude(pending) <= driftOver((policy.periodsToCatchUp * period) as Duration, rate);

/**
 * The limit that a leader announces while it has `pending` to slew: that of a follower if the leader is far off. It is
 * not far off if `limit` is fast enough, or if the distance is within `tolerance`.
 */
export const raiseLimit = (settings: Settings, limit: Ppm, pending: Duration, tolerance: Duration): Ppm =>
  magnitude(pending) <= tolerance || isTimely(settings, pending, limit)
    ? limit
    : ppm(Math.max(limit, settings.policy.follower));

/** The effects that raise a slow slew to the `announced` rate, for a leader that has no new correction to do so. */
export function hastenSlew(settings: Settings, announced: Ppm, now: Reading) {
  const rate = ppm(announced - Math.abs(now.frequency));
  return announced < settings.policy.follower || rate <= now.slewing || isTimely(settings, now.pending, now.slewing)
    ? []
    : [{ kind: 'adjust-clock', adjustment: { how: 'slew', by: none, rate } } as const];
}

/**
 * Sets the rate of the leader's `planned` correction, and returns the limit to announce from now on. The slew shares
 * that limit with the `frequency` correction. The leader may have misread the group's time by up to `uncertainty`, so
 * the limit leaves room to correct that later.
 */
export function limitLeaderSlew(
  settings: Settings,
  sync: SyncState,
  planned: Adjustment,
  { frequency, uncertainty }: { readonly frequency: Ppm; readonly uncertainty: Duration },
  now: Pick<Reading, 'pending' | 'slewing'>,
): { readonly adjustment: Adjustment; readonly limit: Ppm } {
  const rateFor = (correction: Duration, periods: number): number => {
    const needed = Math.ceil((magnitude(correction) * 1e6) / (periods * settings.period));
    return Math.min(Math.max(needed, settings.policy.leader), allowedSlewRate(settings, sync, now));
  };
  const reserve = rateFor(uncertainty, settings.policy.periodsToCatchUp);
  // After a step, a slew that is in progress continues at its old rate.
  if (planned.how === 'step') return { adjustment: planned, limit: ppm(Math.max(now.slewing, reserve)) };
  const rate = rateFor(sum(planned.by, now.pending), 1);
  return { adjustment: { ...planned, rate: ppm(rate - Math.abs(frequency)) }, limit: ppm(Math.max(rate, reserve)) };
}

/**
 * With large drifts a leader slews in every round, and has finished long before the next one. So a follower's estimate
 * assumes that such a slew is over, and its error bound covers the slew instead.
 */
export function assumeSlewOver({ policy, period }: Settings, bound: ErrorBound): ErrorBound {
  const size = magnitude(bound.leaderPending);
  const isOrdinary = rateScaleOf(policy) > 1 && size <= driftOver(period, policy.leader);
  if (!isOrdinary) return bound;
  const steady = bound.steady && { ...bound.steady, error: sum(bound.steady.error, size) };
  return { ...bound, leaderPending: none, error: sum(bound.error, size), steady };
}
