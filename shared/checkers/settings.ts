/**
 * Finds settings that cannot work together, such as a timeout that is shorter than a round trip. A conflict follows
 * from the numbers alone, before the cluster runs. The default settings have none, whatever the links are
 * (`shared/runtime/tuning.ts`).
 */
import { minClocksFor } from '../algorithms/clocks/berkeley/averaging-rules.ts';
import type { Config as BerkeleyConfig } from '../algorithms/clocks/berkeley/berkeley.ts';
import type { Config as CristianConfig } from '../algorithms/clocks/cristian/cristian.ts';
import type { ElectionConfig } from '../algorithms/elections/config.ts';
import { electionDescriptorOf } from '../algorithms/elections/index.ts';
import { detectorTimeout, maxDetectorTimeout } from '../algorithms/failure-detector/heartbeat.ts';
import type { MutexConfig } from '../algorithms/locks/config.ts';
import { locks } from '../algorithms/locks/index.ts';
import type { Assumption } from '../core/assumptions.ts';
import type { ProgramPart } from '../core/program.ts';
import {
  type Delay,
  formatDelay,
  jitterOf,
  maxDelayOf,
  medianDelayOf,
  minDelayOf,
  p90DelayOf,
  slowestOf,
} from '../runtime/faults/delay.ts';

export interface ClusterSettings {
  readonly nodes: readonly { readonly role: 'member' | 'device' | 'ledger' }[];
  readonly clock: 'cristian' | 'berkeley' | 'program';
  readonly servers: 'leader' | 'all';
  readonly cristian: Omit<CristianConfig, 'policy'>;
  readonly berkeley: Omit<BerkeleyConfig, 'policy' | 'firstRound'>;
  readonly election?: ElectionConfig | null | undefined;
  readonly mutex?: MutexConfig | null | undefined;
  /** The configured delays of the links (`delaysOf`). */
  readonly delays: readonly Delay[];
  /** Whether an `elect` command is given at any time. */
  readonly hasElect: boolean;
}

export interface SettingsConflict {
  readonly assumption: Assumption;
  /** The part whose settings conflict. The parts that need a leader can also be affected by a conflict of the election. */
  readonly part: ProgramPart;
  /** Names the settings and their values as in a scenario file. It has no full stop. */
  readonly sentence: string;
}

/**
 * The conflicts among the algorithms that `settings` selects. After a switch, call this again with the new algorithms.
 */
export const findSettingsConflicts = (settings: ClusterSettings): readonly SettingsConflict[] => [
  ...findMissingLeader(settings),
  ...findElectionConflicts(settings),
  ...findLeaseConflicts(settings),
  ...findCristianConflicts(settings),
  ...findBerkeleyConflicts(settings),
];

const countOf = ({ nodes }: ClusterSettings, role: string): number => nodes.filter((node) => node.role === role).length;

const conflictIf = (
  isConflict: boolean,
  part: ProgramPart,
  assumption: Assumption,
  sentence: string,
): readonly SettingsConflict[] => (isConflict ? [{ assumption, part, sentence }] : []);

const units = [
  ['h', 3_600e6, 3_600e6],
  ['s', 1e6, 1_000],
  ['ms', 1_000, 1],
] as const;

/** Formats microseconds exactly, as a user would write them: `300ms`, `1.5s`. */
function formatTime(us: number): string {
  const [unit, size] = units.find(([, least, step]) => (Math.abs(us) >= least || us === 0) && us % step === 0) ?? [
    'us',
    1,
  ];
  return us === 0 ? '0s' : `${us / size}${unit}`;
}

/** Formats a calculated time with three digits. */
const formatRounded = (us: number): string => formatTime(Math.round(Number(us.toPrecision(3))));

/** Names the delay with the highest `measure`. */
function describeDelay({ delays }: ClusterSettings, measure: (delay: Delay) => number): string {
  const [delay] = delays.toSorted((a, b) => measure(b) - measure(a));
  return delay === undefined ? '' : ` with the delay ${formatDelay(delay, formatTime)}`;
}

/** In safe mode no node leads without votes, and in a manual election nobody asks for them. */
function findMissingLeader({ election, mutex, hasElect }: ClusterSettings): readonly SettingsConflict[] {
  if (election?.mode !== 'safe' || election.begins !== 'manual' || hasElect) return [];
  const needsLeader = mutex && locks[mutex.algorithm].basis !== 'permission';
  const parts: readonly ProgramPart[] = needsLeader ? ['election', 'clock', 'mutex'] : ['election', 'clock'];
  const sentence =
    'election.mode is safe and election.begins is manual, so there is no leader until an elect command is given';
  return parts.map((part) => ({ assumption: 'one-coordinator', part, sentence }));
}

function findElectionConflicts(settings: ClusterSettings): readonly SettingsConflict[] {
  const { election, delays } = settings;
  if (!election || countOf(settings, 'member') < 2) return [];
  const delay = slowestOf(delays, maxDelayOf);
  const { every, missed } = election.detector;
  const gap = every + slowestOf(delays, jitterOf);
  const first = every + slowestOf(delays, p90DelayOf);
  const timeout = detectorTimeout(election.detector);
  const firstTimeout = maxDetectorTimeout(election.detector);
  const interval = `election.detector.every is ${formatTime(every)}`;
  return [
    ...electionDescriptorOf(election.algorithm, election.mode).timeouts.flatMap(({ setting, covers, longerThan }) => {
      const needed = longerThan(delay, election);
      const what = covers(election, formatTime);
      const sentence = `election.${setting} is ${formatTime(election[setting])}, but ${what} can take ${formatRounded(needed)}`;
      return conflictIf(
        election[setting] <= needed,
        'election',
        'bounded-delay',
        sentence + describeDelay(settings, maxDelayOf),
      );
    }),
    ...conflictIf(
      timeout <= gap,
      'election',
      'accurate-detector',
      `${interval} and missed is ${missed}, so a node is suspected after ${formatRounded(timeout)}, but two heartbeats can arrive ` +
        `${formatRounded(gap)} apart${describeDelay(settings, jitterOf)}`,
    ),
    ...conflictIf(
      timeout > gap && firstTimeout <= first,
      'election',
      'accurate-detector',
      `${interval}, so a new node is suspected after ${formatRounded(firstTimeout)}, but its first heartbeat can take ` +
        `${formatRounded(first)}${describeDelay(settings, p90DelayOf)}`,
    ),
  ];
}

/**
 * A holder asks for a renewal after half of its lease. A critical section longer than the lease is a conflict only if
 * the renewal comes too late.
 */
function findLeaseConflicts(settings: ClusterSettings): readonly SettingsConflict[] {
  const { mutex, delays } = settings;
  if (mutex?.algorithm !== 'central-lease') return [];
  const { lease, workload } = mutex;
  if (lease <= 0)
    return conflictIf(
      true,
      'mutex',
      'unexpired-lease',
      `mutex.lease is ${formatTime(lease)}, so every lease expires at once`,
    );
  const roundTrip = 2 * slowestOf(delays, p90DelayOf);
  // A critical section writes to the ledger at its start and at its end.
  const hasLedger = countOf(settings, 'ledger') > 0;
  const section = hasLedger ? Math.max(workload.longest, roundTrip) + roundTrip : workload.longest;
  return conflictIf(
    section >= lease && roundTrip >= lease / 2 && countOf(settings, 'member') > 1,
    'mutex',
    'unexpired-lease',
    `mutex.lease is ${formatTime(lease)} and mutex.hold is up to ${formatTime(workload.longest)}${hasLedger ? ' plus the writes to the ledger' : ''}, ` +
      `but a renewal is requested after half of the lease and can take ${formatRounded(roundTrip)}${describeDelay(settings, p90DelayOf)}`,
  );
}

/**
 * A clock algorithm needs only some of its replies, so a wait conflicts only if it is too short for a typical round
 * trip.
 */
function findShortWait(settings: ClusterSettings, wait: number, stated: string): readonly SettingsConflict[] {
  const roundTrip = 2 * slowestOf(settings.delays, medianDelayOf);
  const sentence = `${stated}, but a typical round trip takes ${formatRounded(roundTrip)}${describeDelay(settings, medianDelayOf)}`;
  return conflictIf(wait <= roundTrip, 'clock', 'bounded-delay', sentence);
}

/** Devices use Cristian's algorithm whatever the members use, unless they ask all members. */
function findCristianConflicts(settings: ClusterSettings): readonly SettingsConflict[] {
  const { clock, servers, cristian, delays, nodes } = settings;
  const members = countOf(settings, 'member');
  if (!(clock === 'cristian' && members > 1) && !(servers === 'leader' && nodes.length > members)) return [];
  const { period, samples, discipline, leastDelay } = cristian;
  const state = (key: 'answerWithin' | 'acceptWithin' | 'period' | 'leastDelay'): string =>
    `tuning.cristian.${key} is ${formatTime(cristian[key])}`;
  const fastest = delays.length === 0 ? 0 : Math.min(...delays.map(minDelayOf));
  return [
    ...findShortWait(settings, cristian.answerWithin, state('answerWithin')),
    ...findShortWait(settings, cristian.acceptWithin, state('acceptWithin')),
    ...(discipline === 'offset'
      ? findShortWait(settings, period, state('period'))
      : findShortWait(
          settings,
          period / samples,
          `${state('period')} and samples is ${samples}, so a reply has ${formatRounded(period / samples)}`,
        )),
    ...conflictIf(
      delays.length > 0 && leastDelay > fastest,
      'clock',
      'least-delay',
      `${state('leastDelay')}, but a message can take as little as ${formatRounded(fastest)}${describeDelay(settings, (delay) => -minDelayOf(delay))}`,
    ),
  ];
}

function findBerkeleyConflicts(settings: ClusterSettings): readonly SettingsConflict[] {
  if (settings.clock !== 'berkeley') return [];
  const { gather, period, average, gamma } = settings.berkeley;
  const members = countOf(settings, 'member');
  const tooFew = `tuning.berkeley.average is ${average}, which needs ${minClocksFor(average)} members, but the cluster has ${members}`;
  return [
    ...conflictIf(members < minClocksFor(average), 'clock', 'agreeing-clocks', tooFew),
    ...conflictIf(
      average === 'gamma' && (gamma < 0 || (gamma === 0 && members > 1)),
      'clock',
      'agreeing-clocks',
      `tuning.berkeley.gamma is ${formatTime(gamma)}, so no two clocks count as agreeing`,
    ),
    ...(members > 1 ? findShortWait(settings, gather, `tuning.berkeley.gather is ${formatTime(gather)}`) : []),
    ...(members > 1 ? findShortWait(settings, period, `tuning.berkeley.period is ${formatTime(period)}`) : []),
  ];
}
