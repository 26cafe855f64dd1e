/**
 * The settings of the clock algorithms. Their own defaults suit a real quartz, and are tuned for precision. With large
 * drifts they run as in the textbook, and each limit follows from the assumed drift and the period.
 */

import { type Config as BerkeleyConfig, defaults as berkeleyDefaults } from '../../algorithms/clocks/berkeley/types.ts';
import { type Config as CristianConfig, defaults as cristianDefaults } from '../../algorithms/clocks/cristian/types.ts';
import type { ClockSettings } from '../../algorithms/clocks/index.ts';
import { type Config as MarzulloConfig, defaults as marzulloDefaults } from '../../algorithms/clocks/marzullo/types.ts';
import { type CorrectionPolicy, defaultPolicy, maxSlewRate } from '../../core/correction-policy.ts';
import {
  type Duration,
  longest,
  maxDriftOver,
  milliseconds,
  minus,
  none,
  type Ppm,
  ppm,
  seconds,
  sum,
} from '../../core/time.ts';

/** A cluster's overrides of the default clock settings. */
export interface Tuning {
  readonly drifts?: 'large';
  readonly cristian?: Partial<CristianConfig>;
  readonly berkeley?: Partial<BerkeleyConfig>;
  readonly marzullo?: Partial<MarzulloConfig>;
  /** The time servers that devices query. */
  readonly servers?: 'leader' | 'all';
}

/** 2 rho T */
export const driftPerPeriod = ({ rho, period }: Pick<BerkeleyConfig, 'rho' | 'period'>): Duration =>
  maxDriftOver(period, ppm(2 * rho));

/** The period is the lab sheet's. */
const largeDriftDefaults = { period: seconds(5), rho: ppm(10_000) };

/** A reading is wrong by at most half its round trip, so this keeps the error far below the drift of a period. */
export const goodRoundTrip = milliseconds(25);

/** The clocks drift fast, so a round or a reading that has failed is repeated before the period is over. */
const retryAfter = milliseconds(500);

const slewRateFor = (rate: number, usual: Ppm): Ppm => ppm(Math.min(Math.max(rate, usual), maxSlewRate));

/** A leader must be able to follow a mean that is 2 rho away, and a rate correction must cancel as much. */
const policyFor = (rho: Ppm): CorrectionPolicy => ({
  ...defaultPolicy,
  follower: slewRateFor(10 * rho, defaultPolicy.follower),
  leader: slewRateFor(2.5 * rho, defaultPolicy.leader),
  frequency: ppm(Math.max(5 * rho, defaultPolicy.frequency)),
  periodsToCatchUp: 1,
});

export function clockSettingsOf({ drifts, cristian, berkeley, marzullo }: Tuning): ClockSettings {
  if (drifts === undefined)
    return {
      cristian: { ...cristianDefaults, ...cristian },
      berkeley: { ...berkeleyDefaults, ...berkeley },
      ...(marzullo && { marzullo: { ...marzulloDefaults, ...marzullo } }),
    };
  const limitsOf = ({ period = largeDriftDefaults.period, rho = largeDriftDefaults.rho } = {}) => ({
    period,
    rho,
    policy: policyFor(rho),
  });
  const discipline = 'offset';
  return {
    drifts,
    cristian: { ...cristianDefaults, ...limitsOf(cristian), discipline, retryAfter, ...cristian },
    berkeley: {
      ...berkeleyDefaults,
      ...limitsOf(berkeley),
      discipline,
      // Correct clocks differ by their drift since the last round, and by the errors of the readings.
      gamma: sum(berkeleyDefaults.gamma, driftPerPeriod(limitsOf(berkeley))),
      repeatAbove: goodRoundTrip,
      retryAfter,
      ...berkeley,
    },
    marzullo: { ...marzulloDefaults, ...limitsOf(cristian), ...marzullo },
  };
}

/** The settings after a switch to another period. Gamma grows with the drift of a longer one. */
export function withPeriod<Settings extends ClockSettings>(settings: Settings, period: Duration | undefined): Settings {
  if (period === undefined) return settings;
  const { cristian, berkeley, marzullo = marzulloDefaults } = settings;
  const extraDrift = minus(driftPerPeriod({ ...berkeley, period }), driftPerPeriod(berkeley));
  return {
    ...settings,
    cristian: { ...cristian, period },
    berkeley: { ...berkeley, period, gamma: sum(berkeley.gamma, longest(none, extraDrift)) },
    marzullo: { ...marzullo, period },
  };
}

/** The largest rate correction that any of the algorithms may make. */
export const maxFrequencyOf = ({ cristian, berkeley }: ClockSettings): Ppm =>
  ppm(Math.max(cristian.policy.frequency, berkeley.policy.frequency));

/** Leases are timed on the drifting clocks, so they must assume at least the same drift. */
export const leaseDriftOf = ({ drifts, cristian, berkeley }: ClockSettings): { readonly leaseRho?: Ppm } =>
  drifts === undefined ? {} : { leaseRho: ppm(Math.max(cristian.rho, berkeley.rho)) };
