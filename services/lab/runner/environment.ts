/** Converts a scenario to environment variables, for both processes and containers. */

import type { MutexConfig } from '../../../shared/algorithms/locks/config.ts';
import { type Duration, milliseconds } from '../../../shared/core/time.ts';
import { formatDelay } from '../../../shared/runtime/faults/delay.ts';
import { formatLinkFaultArguments } from '../../../shared/runtime/faults/link-fault-text.ts';
import { delaysOf, electionConfigOf, mutexConfigOf } from '../../../shared/runtime/tuning.ts';
import { configOf, type Scenario } from '../../../shared/scenarios/scenario.ts';
import type { Environment } from '../../launcher/environment.ts';

const inMs = (us: number): string => `${us / milliseconds(1)}`;
const onOrOff = (enabled: boolean): string => (enabled ? 'on' : 'off');

/**
 * The variables that both the nodes and the console need. In a scenario without elections, the highest member always
 * leads.
 */
export function sharedEnvironment(scenario: Scenario): Environment {
  const { algorithm, mode, begins, ring } = electionConfigOf(scenario);
  const { answerWithin, minAnswerWithin = electionConfigOf({}).answerWithin } = scenario.election ?? {};
  return {
    TRUE_TIME: 'counter',
    DRIFTS: scenario.tuning?.drifts ?? 'real',
    ELECTION: algorithm,
    MODE: mode,
    ELECTION_BEGINS: scenario.election === undefined ? 'manual' : begins,
    ...(ring && { ELECTION_RING: ring.join() }),
    // A scenario has the simulator's timeout, also in the containers of the Compose file.
    ELECTION_OK_MIN_MS: inMs(minAnswerWithin),
    ...(answerWithin && { ELECTION_OK_MS: inMs(answerWithin) }),
    ...lockEnvironment(scenario),
  };
}

/**
 * The variables of the nodes. The first clock correction is delayed by `settle`, so that all nodes can start before it.
 */
export function nodesEnvironment(scenario: Scenario, seed: number, settle: Duration): Environment {
  const { clock, delay, loss, links = [], tuning = {} } = scenario;
  const { servers, drifts, ...algorithmTuning } = tuning;
  // This default of a real node differs from a scenario's.
  const { firstRound } = configOf(scenario, 'member').berkeley;
  return {
    ...sharedEnvironment(scenario),
    CLOCK: clock,
    LINK_DELAY: formatDelay(delay),
    LINK_LOSS: `${loss}`,
    LINKS: links.map((fault) => [fault.verb, ...formatLinkFaultArguments(fault)].join(' ')).join('; '),
    SETTLE_MS: inMs(settle),
    // A timeline that restarts every member must take the same course as in the simulator.
    WAIT_FOR_MEMBERS: onOrOff(scenario.election?.waitsForMembers === true),
    TUNING: JSON.stringify({ ...algorithmTuning, berkeley: { ...tuning.berkeley, firstRound } }),
    ...(servers === undefined ? {} : { SERVERS: servers }),
    SEED: `${seed}`,
  };
}

/** A scenario without a lock disables mutual exclusion. */
function lockEnvironment({ mutex, fencing = true, ...network }: Scenario): Environment {
  if (mutex === undefined) return { MUTEX: 'off' };
  const { algorithm, workload, onCrash, lease, quorums, yields, tree } = mutexConfigOf(mutex, delaysOf(network));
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

const supportedElectionKeys: readonly string[] = [
  'algorithm',
  'mode',
  'begins',
  'ring',
  'waitsForMembers',
  'minAnswerWithin',
];
const supportedLockKeys: readonly string[] = [
  'algorithm',
  'workload',
  'onCrash',
  'lease',
  'quorums',
  'yields',
  'tree',
] satisfies readonly (keyof MutexConfig)[];

/**
 * Returns the scenario's settings that have no environment variable. A scenario with any such setting runs only in the
 * simulator.
 */
export const simulatorOnlySettings = ({ election = {}, mutex = {}, isLogical }: Scenario): readonly string[] => [
  ...(isLogical ? ['logical'] : []),
  ...Object.keys(election).filter((key) => !supportedElectionKeys.includes(key)),
  ...Object.keys(mutex).filter((key) => !supportedLockKeys.includes(key)),
];
