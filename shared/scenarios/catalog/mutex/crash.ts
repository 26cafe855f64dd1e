/**
 * Crashes in token-based and permission-based mutual exclusion. A token is lost with its holder, and the leader
 * regenerates it. If an algorithm needs the permission of all nodes, it either waits for a crashed node or skips it; if
 * it skips, safety depends on the failure detector.
 */

import { nodeId } from '../../../core/protocol.ts';
import { milliseconds, seconds } from '../../../core/time.ts';
import { constantDelay, uniformDelay } from '../../../runtime/faults/delay.ts';
import type { Run, Scenario } from '../../scenario.ts';
import { runEventsOfKind } from '../expectations.ts';
import { entryOrder, manualMutex, mutexNodes, requestsAt } from './cluster.ts';

const base = {
  seed: 1,
  clock: 'berkeley',
  election: {},
  delay: uniformDelay(milliseconds(2), milliseconds(8)),
  loss: 0,
} as const;

const holderKilled = (algorithm: 'token-ring' | 'suzuki-kasami' | 'raymond', how: string): Scenario => ({
  ...base,
  name: `holder-killed-${algorithm}`,
  title: `The token holder is killed in the critical section, and the leader regenerates the token ${how}.`,
  nodes: mutexNodes(),
  mutex: manualMutex(algorithm, 600),
  span: seconds(12),
  timeline: [
    ...requestsAt(3, 'kmc'),
    { at: seconds(3.4), verb: 'kill', node: 'kmc' },
    ...requestsAt(3.5, 'mit', 'sols'),
    { at: seconds(7), verb: 'restart', node: 'kmc' },
    ...requestsAt(9, 'kmc'),
  ],
  expectations: [
    {
      says: 'kmc, mit and sols enter, and kmc again',
      met: (run) => [...entryOrder(run)].toSorted().join() === 'kmc,kmc,mit,sols',
    },
    {
      says: 'exactly one token is regenerated to replace the lost one',
      met: (run) => runEventsOfKind(run, 'mutex.regenerated').filter(({ instead }) => instead !== null).length === 1,
    },
    { says: 'the ledger acknowledges three writes', met: (run) => runEventsOfKind(run, 'mutex.written').length === 3 },
  ],
});

export const tokensLost: readonly Scenario[] = [
  holderKilled('token-ring', 'on the ring'),
  holderKilled('suzuki-kasami', 'with a queue rebuilt from the state of all nodes'),
  holderKilled('raymond', 'on the same tree'),
];

const oneNodeDown = (
  onCrash: 'block' | 'suspect',
  name: string,
  title: string,
): Pick<Scenario, Exclude<keyof Scenario, 'expectations'>> => ({
  ...base,
  name,
  title,
  nodes: mutexNodes(),
  mutex: { ...manualMutex('ricart-agrawala'), onCrash },
  span: seconds(11),
  timeline: [
    { at: seconds(3), verb: 'kill', node: 'sols' },
    ...requestsAt(3.2, 'kmc', 'mit'),
    { at: seconds(8), verb: 'restart', node: 'sols' },
    ...requestsAt(10, 'tapmi'),
  ],
});

/** The nodes that entered in the first `atSeconds` seconds. */
const enteredBy = (atSeconds: number, run: Run): readonly string[] =>
  entryOrder({ ...run, history: run.history.filter(({ trueUs }) => trueUs - run.from < seconds(atSeconds)) });

export const permissionMissing: Scenario = {
  ...oneNodeDown(
    'block',
    'permission-missing',
    'Ricart-Agrawala with one node down: all requests wait until it restarts.',
  ),
  expectations: [
    {
      says: 'kmc and mit report that they are waiting for sols',
      met: (run) =>
        ['kmc', 'mit'].every((name) => runEventsOfKind(run, 'mutex.blocked', name).some(({ on }) => on.join() === '4')),
    },
    {
      says: 'no node enters before sols restarts, and then all three enter',
      met: (run) => enteredBy(8, run).length === 0 && entryOrder(run).length === 3,
    },
  ],
};

export const permissionSkipped: Scenario = {
  ...oneNodeDown(
    'suspect',
    'permission-skipped',
    'Ricart-Agrawala skips a suspected node: safety depends on the failure detector.',
  ),
  expectations: [
    {
      says: 'kmc and mit skip the permission of sols',
      met: (run) =>
        ['kmc', 'mit'].every((name) => runEventsOfKind(run, 'mutex.skipped', name).some(({ past }) => past === 4)),
    },
    {
      says: 'kmc and mit enter before sols restarts, and tapmi enters afterwards',
      met: (run) => enteredBy(8, run).toSorted().join() === 'kmc,mit' && entryOrder(run).slice(2).join() === 'tapmi',
    },
  ],
};

/**
 * Three nodes whose Maekawa quorums form a cycle: each gets its own vote first, and then waits for the next node's
 * vote.
 */
const cyclicQuorums = (
  yields: boolean,
  name: string,
  title: string,
): Pick<Scenario, Exclude<keyof Scenario, 'expectations'>> => ({
  ...base,
  name,
  title,
  nodes: mutexNodes(3),
  // The highest node is the leader from the start, so the nodes do not first listen for a leader for a random time.
  election: { begins: 'manual' },
  delay: constantDelay(milliseconds(100)),
  mutex: {
    ...manualMutex('maekawa'),
    yields,
    quorums: [
      [1, 2],
      [2, 3],
      [3, 1],
    ].map((quorum) => quorum.map(nodeId)),
  },
  span: seconds(5),
  // Real nodes get their `enter` commands at different times. The links hold the requests back for long enough that
  // each node has its own vote before another request arrives.
  timeline: [
    { at: seconds(0), verb: 'hold', links: {}, message: 'maekawa.request', lasts: seconds(3) },
    ...requestsAt(1, 'kmc', 'mit', 'tapmi'),
  ],
});

export const deadlock: Scenario = {
  ...cyclicQuorums(
    false,
    'maekawa-deadlock',
    "Maekawa's algorithm deadlocks if arbiters never revoke a grant: three nodes wait in a cycle.",
  ),
  expectedVerdicts: { 'mutex.votes': 'expected-violation' },
  expectations: [
    {
      says: 'no node ever enters',
      met: (run) => runEventsOfKind(run, 'mutex.requested').length === 3 && entryOrder(run).length === 0,
    },
  ],
};

export const yielding: Scenario = {
  ...cyclicQuorums(
    true,
    'maekawa-yields',
    "Maekawa's arbiters revoke a grant if a request with higher priority arrives later: all three nodes enter.",
  ),
  expectations: [
    {
      says: 'all three enter',
      met: (run) => [...entryOrder(run)].toSorted().join() === 'kmc,mit,tapmi',
    },
  ],
};
