/** What programs are told of a scenario, in their environment; the same for processes and containers. */
import { deedArguments } from '../../../shared/faults/deed-text.ts';
import { formatDelay } from '../../../shared/faults/delay.ts';
import type { MutexConfig } from '../../../shared/locks/config.ts';
import type { Scenario } from '../../../shared/scenario/scenario.ts';
import { type Duration, milliseconds } from '../../../shared/time.ts';
import { electionOf, mutexOf } from '../../../shared/tuning.ts';

type Environment = Readonly<Record<string, string>>;

const inMs = (us: number): string => `${us / milliseconds(1)}`;
const onOrOff = (is: boolean): string => (is ? 'on' : 'off');

/** What nodes and console alike must know. Without elections in it, the highest leads for ever. */
export function everyonesEnvironment(scenario: Scenario): Environment {
  const { algorithm, mode, begins, ring } = electionOf(scenario);
  return {
    TRUE_TIME: 'counter',
    ELECTION: algorithm,
    MODE: mode,
    ELECTION_BEGINS: scenario.election === undefined ? 'when-told' : begins,
    ...(ring && { ELECTION_RING: ring.join() }),
    ...lockEnvironment(scenario),
  };
}

/** What nodes must know. Clocks that were never corrected are left alone for `settle`, so that all can be there by then. */
export function nodesEnvironment(scenario: Scenario, seed: number, settle: Duration): Environment {
  const { clock, delay, loss, links = [], tuning = {} } = scenario;
  const { servers, ...rules } = tuning;
  return {
    ...everyonesEnvironment(scenario),
    CLOCK: clock,
    LINK_DELAY: formatDelay(delay),
    LINK_LOSS: `${loss}`,
    LINKS: links.map((deed) => [deed.verb, ...deedArguments(deed)].join(' ')).join('; '),
    SETTLE_MS: inMs(settle),
    TUNING: JSON.stringify(rules),
    ...(servers === undefined ? {} : { SERVERS: servers }),
    SEED: `${seed}`,
  };
}

/** Nobody takes the critical section in a scenario without a lock. */
function lockEnvironment({ mutex, fencing = true }: Pick<Scenario, 'mutex' | 'fencing'>): Environment {
  if (mutex === undefined) return { MUTEX: 'off' };
  const { algorithm, workload, onCrash, lease, quorums, yields, tree } = mutexOf(mutex);
  return {
    MUTEX: algorithm,
    MUTEX_THINK_MS: typeof workload.think === 'number' ? inMs(workload.think) : workload.think,
    MUTEX_HOLD_MS: `${inMs(workload.shortest)}:${inMs(workload.longest)}`,
    MUTEX_LEASE_MS: inMs(lease),
    MUTEX_ON_CRASH: onCrash,
    MUTEX_QUORUMS: typeof quorums === 'string' ? quorums : quorums.map((quorum) => quorum.join()).join('/'),
    MUTEX_YIELDS: onOrOff(yields),
    MUTEX_TREE: tree,
    FENCING: onOrOff(fencing),
  };
}

const toldOfElections: readonly string[] = ['algorithm', 'mode', 'begins', 'ring'];
const toldOfLocks: readonly string[] = [
  'algorithm',
  'workload',
  'onCrash',
  'lease',
  'quorums',
  'yields',
  'tree',
] satisfies readonly (keyof MutexConfig)[];

/** What of a scenario has no variable: such a one runs in the simulator only. */
export const untold = ({ election = {}, mutex = {} }: Scenario): readonly string[] => [
  ...Object.keys(election).filter((key) => !toldOfElections.includes(key)),
  ...Object.keys(mutex).filter((key) => !toldOfLocks.includes(key)),
];
