/**
 * What a node runs where little is said of it: the live defaults, and time-outs that are long enough for its links. Scenarios and real nodes are
 * set up by it alike.
 */
import { type Config as BerkeleyConfig, defaults as berkeleyDefaults } from './clocks/berkeley/berkeley.ts';
import { type Config as CristianConfig, defaults as cristianDefaults } from './clocks/cristian/cristian.ts';
import { type Config as MarzulloConfig, defaults as marzulloDefaults } from './clocks/marzullo/marzullo.ts';
import { allowingFor, answeredWithin, type ElectionConfig, electionDefaults } from './elections/config.ts';
import type { LinkDeed } from './faults/deeds.ts';
import { type Delay, longestOf, usualOf } from './faults/delay.ts';
import { type MutexConfig, mutexDefaults } from './locks/config.ts';
import { matchName } from './names.ts';
import type { ClockRule, NodeConfig, Role } from './node.ts';
import { type Duration, longest, microseconds, none } from './time.ts';

/** How a cluster departs from the live defaults. */
export interface Tuning {
  readonly cristian?: Partial<CristianConfig>;
  readonly berkeley?: Partial<BerkeleyConfig>;
  readonly marzullo?: Partial<MarzulloConfig>;
  /** Whom devices ask. */
  readonly servers?: 'leader' | 'all';
}

/** Scenarios run with the live defaults where they say nothing else, so that what holds here is what the live lab does. */
export const nodeConfig = (
  role: Role,
  clock: ClockRule,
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
  readonly links?: readonly LinkDeed<unknown>[] | undefined;
}

/**
 * The delays that time-outs must allow for. A delay that is limited to some messages or to some time is an injected fault, and
 * time-outs do not follow it.
 */
export const delaysOf = ({ delay, links = [] }: Network): readonly Delay[] => [
  ...(delay === undefined ? [] : [delay]),
  ...links.flatMap((link) => (link.verb === 'delay' && (link.message ?? link.nth ?? link.lasts) === undefined ? [link.delay] : [])),
];

type Delays = Delay | readonly Delay[];
const slowest = (delays: Delays, measure: (delay: Delay) => Duration): Duration => longest(none, ...[delays].flat().map(measure));

/**
 * Clocks wait for answers as long as links usually take, and ask no more often than they are answered. What `tuning` says stays as it is, and
 * so does everything where links are fast.
 */
export function atPaceOf(delays: Delays, tuning: Tuning = {}): Tuning {
  const wait = answeredWithin(slowest(delays, usualOf));
  if (wait <= cristianDefaults.acceptWithin) return tuning;
  const { cristian, berkeley, marzullo } = tuning;
  const every = (defaults: { readonly period: Duration }, asked: number): Duration => longest(defaults.period, microseconds(asked * wait));
  return {
    ...tuning,
    cristian: { answerWithin: wait, acceptWithin: wait, period: every(cristianDefaults, cristian?.samples ?? cristianDefaults.samples), ...cristian },
    berkeley: { gather: wait, period: every(berkeleyDefaults, berkeley?.probes ?? berkeleyDefaults.probes), ...berkeley },
    marzullo: { gather: wait, period: every(marzulloDefaults, 2), ...marzullo },
  };
}

/** Time-outs that are not said are long enough for its links. */
export function electionOf({ election, ...network }: Network & { readonly election?: Partial<ElectionConfig> }): ElectionConfig {
  const config = { ...electionDefaults, ...election };
  return election?.answerWithin !== undefined ? config : allowingFor(slowest(delaysOf(network), longestOf), config);
}

/** A grant that took longer than the margin of its lease would count for longer than its coordinator waits. */
export function mutexOf(mutex: Partial<MutexConfig>, delays: Delays = []): MutexConfig {
  const margin = microseconds(1.25 * slowest(delays, longestOf));
  return { ...mutexDefaults, leaseMargin: longest(mutexDefaults.leaseMargin, margin), ...mutex };
}

const electionStarts = { auto: 'by-itself', manual: 'when-told', 'by-itself': 'by-itself', 'when-told': 'when-told' } as const;

/** Reads `auto` or `manual`, in any letter case. Histories store the old names, which are accepted too. */
export function parseElectionStart(text: string): ElectionConfig['begins'] | undefined {
  const name = matchName(text, Object.keys(electionStarts) as (keyof typeof electionStarts)[]);
  return name && electionStarts[name];
}
