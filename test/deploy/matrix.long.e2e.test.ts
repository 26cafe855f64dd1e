/**
 * Container faults, in the phases in which they matter. Afterwards the highest member leads, all clocks are
 * synchronised, the lock is free, and there is no bug. One run has every fault and every phase, and pairs them
 * differently each day. `npm run test:suite -- matrix` runs every combination. All tests share one cluster.
 */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { fetchHistory, fetchNewestSeq, sendCommand } from '../../services/lab/client/console-client.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
import { shareOfDay } from '../../tools/suites/long/date.ts';
import {
  type Cluster,
  clockNodes,
  eventually,
  inStep,
  named,
  type Running,
  report,
  since,
  start,
  type Watch,
  whileDisconnected,
} from '../helpers/e2e/cluster.ts';

const SECOND = 1_000;
const TOKEN = randomUUID();
const NODES = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop', 'ledger'];
// The token stays with its last holder. An election takes a second, so that a fault can be injected during it.
const SETTINGS = {
  OPERATOR_TOKEN: TOKEN,
  MUTEX: 'suzuki-kasami',
  MUTEX_THINK_MS: 'off',
  MUTEX_HOLD_MS: '2000:2000',
  ELECTION_OK_MS: '1000',
};

let here: Cluster;
let observed: Watch;
let end: Running['end'] | undefined;
const endpoint = () => ({ consoleUrl: here.console, token: TOKEN });

async function send(verb: string, ...args: readonly string[]): Promise<void> {
  expect(await sendCommand(endpoint(), { id: randomUUID(), verb, args })).toEqual({ ok: true });
}

/** Runs `cause`, and waits until `node` reports a new event of this kind. */
async function waitForEvent(
  node: string,
  kind: HistoryEvent['kind'],
  cause: () => Promise<unknown> = async () => undefined,
): Promise<void> {
  const before = await fetchNewestSeq(endpoint());
  const { id } = named(observed.latest(), node);
  await cause();
  const events = () => fetchHistory(endpoint(), before);
  await eventually(`${kind} of ${node}`, 60 * SECOND, events, (history) =>
    history.some((e) => e.kind === kind && e.node === id),
  );
}

const waitMs = (ms: number) => async (): Promise<void> => {
  const began = performance.now();
  await eventually(
    `${ms} ms`,
    2 * ms + SECOND,
    () => performance.now() - began,
    (gone) => gone >= ms,
  );
};
const waitUntilDown = (node: string) =>
  eventually(`${node} is down`, 60 * SECOND, observed.latest, (state) => !named(state, node).up);

interface Phase {
  /** The node that gets the fault. */
  readonly node: string;
  readonly begin: () => Promise<void>;
}
const phases: Readonly<Record<string, Phase>> = {
  idle: { node: 'kmc', begin: async () => undefined },
  leader: { node: 'master', begin: async () => undefined },
  inside: { node: 'tapmi', begin: () => waitForEvent('tapmi', 'mutex.entered', () => send('enter', 'tapmi')) },
  'holding the token': {
    node: 'tapmi',
    begin: () => waitForEvent('tapmi', 'mutex.exited', () => send('enter', 'tapmi')),
  },
  'in an election': {
    node: 'sols',
    begin: () => waitForEvent('sols', 'election.started', () => here.compose('kill', 'master')),
  },
  'in a round': { node: 'master', begin: () => waitForEvent('master', 'berkeley.round-started') },
};

type Fault = (node: string) => Promise<unknown>;
const paused = (ms: number) => async (node: string) => {
  await here.compose('pause', node);
  await waitMs(ms)();
  await here.compose('unpause', node);
};
const faults: Readonly<Record<string, Fault>> = {
  async 'is killed'(node) {
    await here.compose('kill', node);
    await waitUntilDown(node);
  },
  'is stopped': (node) => here.compose('stop', node),
  'is paused for a moment': paused(0),
  'is paused for five seconds': paused(5 * SECOND),
  'is off the network for a moment': (node) => whileDisconnected(here, [node], waitMs(0)),
  'is off the network for eight seconds': (node) => whileDisconnected(here, [node], waitMs(8 * SECOND)),
  'changes addresses with another': (node) => whileDisconnected(here, [node, 'mit'], waitMs(3 * SECOND)),
  'is restarted': (node) => here.compose('restart', '--timeout', '0', node),
  async 'starts without its disk'(node) {
    await here.compose('rm', '--stop', '--force', node);
    await here.docker('volume', 'rm', `${here.project}_${node}-state`);
  },
};

/** True if all nodes are up, synchronised, and follow the highest member. */
const isHealthy = (state: ReturnType<Watch['latest']>): boolean =>
  state.leader === 'master' && inStep(state) && clockNodes(state).every(({ leader }) => leader === 'master');

beforeAll(async () => {
  ({ here, observed, end } = await start(SETTINGS, 'console', ...NODES));
  await eventually('all in step', 90 * SECOND, observed.latest, isHealthy);
}, 600 * SECOND);

afterAll(() => end?.(), 120 * SECOND);

const phaseNames = Object.keys(phases);
/** Each round gives every fault one phase. Together, the rounds have every combination. */
const rounds = phaseNames.map((_, round) =>
  Object.keys(faults).map((fault, i) => [phaseNames[(round + i) % phaseNames.length], fault]),
);
const pairs = (process.env.MATRIX === 'all' ? rounds : shareOfDay(rounds)).flat();

test.each(pairs)('a node that is %s %s', { timeout: 180 * SECOND }, async (phase, what) => {
  const { node, begin } = phases[phase];
  await begin();
  await faults[what](node);
  const over = performance.now();
  await here.compose('up', '--detach', '--no-deps', '--no-recreate', ...NODES);
  await eventually('all is well again', 60 * SECOND, observed.latest, isHealthy);
  await waitForEvent('mit', 'mutex.written', () => send('enter', 'mit'));
  report(`${phase}, ${what}: all well, and the section free, after ${since(over)}`);
  expect(observed.latest().verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
});
