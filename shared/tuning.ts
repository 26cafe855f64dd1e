/** Builds a node's configuration from the defaults, with timeouts that are long enough for its links. Scenarios and real nodes both use it. */
import { type Config as BerkeleyConfig, defaults as berkeleyDefaults } from './clocks/berkeley/berkeley.ts';
import { type Config as CristianConfig, defaults as cristianDefaults } from './clocks/cristian/cristian.ts';
import { type Config as MarzulloConfig, defaults as marzulloDefaults } from './clocks/marzullo/marzullo.ts';
import { detectorTimeout } from './detector/heartbeat.ts';
import { answerTimeoutFor, type ElectionConfig, electionDefaults, scaleTimeouts } from './elections/config.ts';
import { type Delay, maxDelayOf, p90DelayOf } from './faults/delay.ts';
import type { LinkFault } from './faults/types.ts';
import { type MutexConfig, mutexDefaults } from './locks/config.ts';
import { matchName } from './names.ts';
import type { ClockAlgorithmName, NodeConfig, Role } from './node.ts';
import { type Duration, longest, microseconds, none } from './time.ts';

/** A cluster's overrides of the default clock settings. */
export interface Tuning {
  readonly cristian?: Partial<CristianConfig>;
  readonly berkeley?: Partial<BerkeleyConfig>;
  readonly marzullo?: Partial<MarzulloConfig>;
  /** The time servers that devices query. */
  readonly servers?: 'leader' | 'all';
}

/** Scenarios use the same defaults as a real cluster, so that their results also apply to a real cluster. */
export const nodeConfig = (
  role: Role,
  clock: ClockAlgorithmName,
  { cristian, berkeley, marzullo, servers = 'leader' }: Tuning = {},
  election?: ElectionConfig,
): NodeConfig => ({
  role,
  ...(election === undefined ? {} : { election }),
  clock,
  servers,
  cristian: { ...cristianDefaults, ...cristian },
  berkeley: { ...berkeleyDefaults, ...berkeley },
  ...(marzullo === undefined ? {} : { marzullo: { ...marzulloDefaults, ...marzullo } }),
});

/** The links of a cluster as configured: the default delay, and the exceptions to it. */
export interface Network {
  readonly delay?: Delay | undefined;
  readonly links?: readonly LinkFault<unknown>[] | undefined;
}

/**
 * The delays that timeouts must allow for. A delay that is limited to some messages or to some time is an injected fault, and does not affect
 * timeouts.
 */
export const delaysOf = ({ delay, links = [] }: Network): readonly Delay[] => [
  ...(delay === undefined ? [] : [delay]),
  ...links.flatMap((link) => (link.verb === 'delay' && (link.message ?? link.nth ?? link.lasts) === undefined ? [link.delay] : [])),
];

type Delays = Delay | readonly Delay[];
const maxDelay = (delays: Delays, measure: (delay: Delay) => Duration): Duration => longest(none, ...[delays].flat().map(measure));

/**
 * Lengthens the timeouts and periods of the clock algorithms to suit the usual delay of the slowest link. Values set in `tuning` take precedence.
 * Nothing changes if the links are fast.
 */
export function tuneForDelays(delays: Delays, tuning: Tuning = {}): Tuning {
  const wait = answerTimeoutFor(maxDelay(delays, p90DelayOf));
  if (wait <= cristianDefaults.acceptWithin) return tuning;
  const { cristian, berkeley, marzullo } = tuning;
  const periodFor = (defaults: { readonly period: Duration }, requests: number): Duration => longest(defaults.period, microseconds(requests * wait));
  return {
    ...tuning,
    cristian: {
      answerWithin: wait,
      acceptWithin: wait,
      period: periodFor(cristianDefaults, cristian?.samples ?? cristianDefaults.samples),
      ...cristian,
    },
    berkeley: { gather: wait, period: periodFor(berkeleyDefaults, berkeley?.probes ?? berkeleyDefaults.probes), ...berkeley },
    marzullo: { gather: wait, period: periodFor(marzulloDefaults, 2), ...marzullo },
  };
}

/** The election configuration. Timeouts are lengthened to suit the links, unless `answerWithin` is set. */
export function electionConfigOf({ election, ...network }: Network & { readonly election?: Partial<ElectionConfig> }): ElectionConfig {
  const config = { ...electionDefaults, ...election };
  return election?.answerWithin !== undefined ? config : scaleTimeouts(maxDelay(delaysOf(network), maxDelayOf), config);
}

/**
 * The lock configuration. `leaseMargin` is the coordinator's extra wait before it takes back an expired lease. It must exceed the longest delay.
 * Otherwise a lease that arrived late would still be valid after the coordinator has taken back the lock.
 */
export function mutexConfigOf(mutex: Partial<MutexConfig>, delays: Delays = []): MutexConfig {
  const margin = microseconds(1.25 * maxDelay(delays, maxDelayOf));
  return { ...mutexDefaults, leaseMargin: longest(mutexDefaults.leaseMargin, margin), ...mutex };
}

const electionStarts = { auto: 'by-itself', manual: 'when-told', 'by-itself': 'by-itself', 'when-told': 'when-told' } as const;

/** Parses `auto` or `manual`, in any letter case. The old names `by-itself` and `when-told` are accepted too, because histories store them. */
export function parseElectionStart(text: string): ElectionConfig['begins'] | undefined {
  const name = matchName(text, Object.keys(electionStarts) as (keyof typeof electionStarts)[]);
  return name && electionStarts[name];
}

/** The shortest silence after which a member suspects its leader. */
export const heartbeatTimeoutOf = ({ detector }: ElectionConfig): Duration => detectorTimeout(detector);
