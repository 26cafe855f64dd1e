/**
 * Builds a node's configuration. A default timeout grows if the links or the other settings need a longer one. It never
 * gets shorter, and a value that the user has set never changes. `simulate`, scenarios and real nodes use this file.
 */

import { defaults as berkeleyDefaults } from '../algorithms/clocks/berkeley/berkeley.ts';
import { defaults as cristianDefaults } from '../algorithms/clocks/cristian/cristian.ts';
import { type ElectionConfig, type ElectionSettings, electionDefaults } from '../algorithms/elections/config.ts';
import { detectorTimeout } from '../algorithms/failure-detector/heartbeat.ts';
import { type MutexConfig, mutexDefaults } from '../algorithms/locks/config.ts';
import { type Duration, longest, microseconds, seconds, sum } from '../core/time.ts';
import { type Delay, jitterOf, maxDelayOf, p90DelayOf, slowestOf } from './faults/delay.ts';
import type { LinkFault } from './faults/types.ts';
import { clockSettingsOf, goodRoundTrip, leaseDriftOf, type Tuning } from './node/clock-settings.ts';
import type { ClockAlgorithmName, NodeConfig, Role } from './node/node.ts';

export type { Tuning };

/** Disables Cristian's algorithm: its first reading is due after the end of any run. */
export const withoutClockSync: Tuning = { cristian: { settle: seconds(1_000_000_000) } };

/** Scenarios use the same defaults as a real cluster, so that their results also apply to a real cluster. */
export const nodeConfig = (
  role: Role,
  clock: ClockAlgorithmName,
  tuning: Tuning = {},
  election?: ElectionConfig,
): NodeConfig => ({
  role,
  ...(election === undefined ? {} : { election }),
  clock,
  servers: tuning.servers ?? 'leader',
  ...clockSettingsOf(tuning),
});

/** The links of a cluster as configured: the default delay, and the exceptions to it. */
export interface Network {
  readonly delay?: Delay | undefined;
  readonly links?: readonly LinkFault<unknown>[] | undefined;
}

/**
 * The delays that timeouts must allow for. A delay that is limited to some messages or to some time is an injected
 * fault, and does not affect timeouts.
 */
export const delaysOf = ({ delay, links = [] }: Network): readonly Delay[] => [
  ...(delay === undefined ? [] : [delay]),
  ...links.flatMap((link) =>
    link.verb === 'delay' && (link.message ?? link.nth ?? link.lasts) === undefined ? [link.delay] : [],
  ),
];

type Delays = Delay | readonly Delay[];

/** The timeout for an answer, given the one-way delay: a round trip plus 25%. */
const answerTimeoutFor = (delay: Duration): Duration => microseconds(2.5 * delay);
const times = (factor: number, duration: Duration): Duration => microseconds(factor * duration);

/** Lengthens the timeouts and periods of the clock algorithms to suit the usual delay of the slowest link. */
export function tuneForDelays(delays: Delays, tuning: Tuning = {}): Tuning {
  const usual = slowestOf(delays, p90DelayOf);
  const wait = answerTimeoutFor(usual);
  const { drifts, cristian, marzullo } = tuning;
  const berkeley =
    drifts === 'large' && wait > goodRoundTrip ? { repeatAbove: wait, ...tuning.berkeley } : tuning.berkeley;
  const { samples = cristianDefaults.samples } = cristian ?? {};
  const { period } = clockSettingsOf(drifts ? { drifts } : {}).cristian;
  const periodFor = (requests: number): Duration => longest(period, times(requests, wait));
  if (wait <= cristianDefaults.acceptWithin) {
    // Cristian's requests are sent one after another, so a period needs room for all their round trips.
    const hasRoom = 2 * usual * samples <= period;
    return {
      ...tuning,
      ...(berkeley && { berkeley }),
      ...(!hasRoom && { cristian: { period: periodFor(samples), ...cristian } }),
    };
  }
  return {
    ...tuning,
    cristian: { answerWithin: wait, acceptWithin: wait, period: periodFor(samples), ...cristian },
    berkeley: { gather: wait, period: periodFor(berkeley?.probes ?? berkeleyDefaults.probes), ...berkeley },
    marzullo: { gather: wait, period: periodFor(2), ...marzullo },
  };
}

/** The election configuration. `defaults` are the values for fast links. */
export function electionConfigOf(
  {
    election: { minAnswerWithin: least, ...election } = {},
    tuning = {},
    ...network
  }: Network & { readonly election?: ElectionSettings; readonly tuning?: Tuning },
  defaults: ElectionConfig = electionDefaults,
): ElectionConfig {
  const config = electionConfigForLinks({ ...leaseDriftOf(clockSettingsOf(tuning)), ...election }, network, defaults);
  if (election.answerWithin !== undefined || least === undefined || least <= config.answerWithin) return config;
  return {
    ...config,
    answerWithin: least,
    coordinatorWithin: election.coordinatorWithin ?? times(3, least),
    hopWithin: config.answerWithin,
    // With the longer unit, a user who kills three leaders in a row would wait for seconds.
    backoffUnit: config.coordinatorWithin,
  };
}

function electionConfigForLinks(
  election: ElectionSettings,
  network: Network,
  defaults: ElectionConfig,
): ElectionConfig {
  const delays = delaysOf(network);
  const delay = slowestOf(delays, maxDelayOf);
  const { every = heartbeatIntervalFor(delays, defaults), missed = defaults.detector.missed } = election.detector ?? {};
  const { answerWithin = longest(defaults.answerWithin, answerTimeoutFor(delay)) } = election;
  return {
    ...defaults,
    answerWithin,
    coordinatorWithin: announcementTimeoutFor(election.answerWithin, delay, defaults),
    lease: leaseFor(every, delay, defaults),
    ...election,
    detector: { every, missed },
  };
}

/**
 * The failure detector allows a heartbeat to be two and a half intervals late, and waits twelve intervals for the first
 * one. It adapts to rare long delays, so only the usual ones count here.
 */
const heartbeatIntervalFor = (delays: Delays, { detector }: ElectionConfig): Duration =>
  longest(detector.every, times(1 / 2, slowestOf(delays, jitterOf)), times(1 / 8, slowestOf(delays, p90DelayOf)));

/**
 * The winner's announcement can take the timeout for an answer plus a round trip. `answerWithin` is that timeout, if
 * the user has set it.
 */
function announcementTimeoutFor(
  answerWithin: Duration | undefined,
  delay: Duration,
  { coordinatorWithin }: ElectionConfig,
): Duration {
  if (answerWithin !== undefined && coordinatorWithin > answerWithin + 2 * delay) return coordinatorWithin;
  return longest(coordinatorWithin, times(3, longest(answerWithin ?? delay, answerTimeoutFor(delay))));
}

/**
 * A leader's lease must outlast a lost heartbeat. On slow links it also needs two round trips, because four messages
 * travel before it is first renewed: the proposal, the votes, a heartbeat and its acknowledgements.
 */
function leaseFor(every: Duration, delay: Duration, defaults: ElectionConfig): Duration {
  const lease = defaults.lease >= 3 * every ? defaults.lease : times(4, every);
  const roundTrip = answerTimeoutFor(delay);
  const isLongEnough = roundTrip <= defaults.answerWithin && lease > every + 2 * roundTrip + defaults.leaseMargin;
  return isLongEnough ? lease : sum(lease, roundTrip, roundTrip);
}

/** The lock configuration. */
export function mutexConfigOf(mutex: Partial<MutexConfig>, delays: Delays = [], tuning: Tuning = {}): MutexConfig {
  const { lease, leaseMargin, grace, resend } = mutexDefaults;
  const roundTrip = answerTimeoutFor(slowestOf(delays, p90DelayOf));
  return {
    ...mutexDefaults,
    // A holder asks for a renewal after half of its lease.
    lease: longest(lease, times(2, roundTrip)),
    // A lease that arrived late must not be valid after the coordinator has taken back the lock.
    leaseMargin: longest(leaseMargin, times(1.25, slowestOf(delays, maxDelayOf))),
    // A holder must learn of the new coordinator, open a session with it, and report.
    grace: longest(grace, times(2, roundTrip)),
    resend: longest(resend, roundTrip),
    ...leaseDriftOf(clockSettingsOf(tuning)),
    ...mutex,
  };
}

export { electionStarts } from '../algorithms/elections/options.ts';

/** The shortest silence after which a member suspects its leader. */
export const heartbeatTimeoutOf = ({ detector }: ElectionConfig): Duration => detectorTimeout(detector);
