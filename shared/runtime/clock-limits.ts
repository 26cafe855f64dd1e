/** How far apart correct clocks can be, for the assumed drift and the running period. Times are in microseconds. */

import type { ClockSettings } from '../algorithms/clocks/index.ts';
import { minInSyncUs } from '../core/correction-policy.ts';
import { type Duration, longest } from '../core/time.ts';
import { driftPerPeriod } from './node/clock-settings.ts';
import { type ClockAlgorithmName, settingsOf } from './node/setup.ts';
import type { NodeConfig, State } from './node/types.ts';

/** `real` clocks drift like quartz. `large` drifts are about 100 times that, so that every round can be seen. */
export const driftChoices = ['large', 'real'] as const;
export type Drifts = (typeof driftChoices)[number];

export interface ClockLimits {
  readonly drifts: Drifts;
  /** The assumed drift, rho. */
  readonly rhoPpm: number;
  /** The time between two rounds or readings, T. */
  readonly periodUs: number;
  /** The textbook's 2 rho T: how far two members drift apart in one period. */
  readonly driftUs: number;
  /** Clocks that are further apart than this are not in sync, however good their error bounds are. */
  readonly inSyncUs: number;
  /** The rate at which a follower slews its clock. */
  readonly slewPpm: number;
}

type Timing = Pick<ClockSettings['berkeley'], 'rho' | 'period' | 'policy'>;

export interface LimitSettings {
  readonly drifts?: 'large' | undefined;
  readonly cristian: Timing;
  readonly berkeley: Timing;
}

/** The configured clock algorithm, and the settings of each. */
export type ConfiguredClocks = LimitSettings & { readonly clock: ClockAlgorithmName };

/**
 * A device reads the leader at its own time, when the leader may be 2 rho T from a member, and then drifts for a period
 * itself. So clocks are in sync within 4 rho T. That also covers a member that has missed one round.
 */
export function clockLimitsOf(
  settings: LimitSettings,
  setup: { readonly clock: ClockAlgorithmName; readonly period?: Duration | undefined },
): ClockLimits {
  const configured = settings[settingsOf(setup.clock)];
  const { rho, policy } = configured;
  const period = setup.period ?? configured.period;
  const driftUs = driftPerPeriod({ rho, period });
  const inSyncUs = longest(minInSyncUs, (2 * driftUs) as Duration);
  return {
    drifts: settings.drifts ?? 'real',
    rhoPpm: rho,
    periodUs: period,
    driftUs,
    inSyncUs,
    slewPpm: policy.follower,
  };
}

/** The limits as far as one node knows them. It has no `state` before its start. */
export function nodeClockLimitsOf(config: NodeConfig, state: State | undefined): ClockLimits {
  if (state?.role === 'member') return clockLimitsOf(config, state.setup);
  return clockLimitsOf(config, state?.role === 'device' ? { clock: 'cristian', ...state.method } : config);
}
