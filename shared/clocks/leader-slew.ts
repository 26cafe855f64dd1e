/**
 * How fast a leader may slew its own clock.
 *
 * Each of its messages announces a limit, and a follower's error bound grows at that rate. A follower may miss every
 * later message, so a limit is a promise for the whole term: the leader may lower it, but not raise it. A new leader
 * therefore starts with a high limit, and lowers it as it becomes sure of the group's time.
 *
 * The exception is a jump of the leader's own clock, which has made the old bounds wrong already
 * (`shared/clocks/berkeley/safeguards/own-jump.ts`).
 */
import type { Adjustment, Reading } from '../protocol.ts';
import { type Duration, driftOver, magnitude, type Ppm, ppm, sum } from '../time.ts';
import type { CorrectionPolicy } from './correction.ts';
import type { SyncState } from './sync-state.ts';

interface Settings {
  readonly policy: CorrectionPolicy;
  readonly period: Duration;
}

/** A leader should complete any correction within this many periods. */
const periodsToCatchUp = 5;

/** The fastest slew that the bounds of all followers allow for. Nobody follows a leader that is not synchronised. */
const allowedSlewRate = ({ policy }: Settings, sync: SyncState, now: Pick<Reading, 'slewing'>): Ppm =>
  ppm(
    Math.max(policy.leader, sync.status === 'synchronized' ? Math.max(sync.slewLimit, now.slewing) : policy.follower),
  );

/** The largest correction that the leader can complete in time. */
export const maxTimelyCorrection = (settings: Settings, sync: SyncState, now: Pick<Reading, 'slewing'>): Duration =>
  driftOver((periodsToCatchUp * settings.period) as Duration, allowedSlewRate(settings, sync, now));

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
  const reserve = rateFor(uncertainty, periodsToCatchUp);
  // After a step, a slew that is in progress continues at its old rate.
  if (planned.how === 'step') return { adjustment: planned, limit: ppm(Math.max(now.slewing, reserve)) };
  const rate = rateFor(sum(planned.by, now.pending), 1);
  return { adjustment: { ...planned, rate: ppm(rate - Math.abs(frequency)) }, limit: ppm(Math.max(rate, reserve)) };
}
