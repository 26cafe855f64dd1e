/**
 * Each container fault, in each phase in which it matters. Afterwards the highest member leads, all clocks are
 * synchronised, the lock is free, and there is no bug. `npm run test:matrix` runs every combination; otherwise each
 * fault runs in one phase. All tests share one cluster.
 */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { fetchHistory, fetchNewestSeq, sendCommand } from '../../services/lab/client/console-client.ts';
import type { HistoryEvent } from '../../shared/runtime/history.ts';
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

/** `defaultPhase` is the only phase of the fault unless MATRIX=all is set. */
interface Fault {
  readonly defaultPhase: keyof typeof phases;
  readonly inject: (node: string) => Promise<unknown>;
}
const paused = (ms: number) => async (node: string) => {
  await here.compose('pause', node);
  await waitMs(ms)();
  await here.compose('unpause', node);
};
const faults: Readonly<Record<string, Fault>> = {
  'is killed': {
    defaultPhase: 'inside',
    async inject(node) {
      await here.compose('kill', node);
      await waitUntilDown(node);
    },
  },
  'is stopped': { defaultPhase: 'leader', inject: (node) => here.compose('stop', node) },
  'is paused for a moment': { defaultPhase: 'in a round', inject: paused(0) },
  'is paused for five seconds': { defaultPhase: 'in an election', inject: paused(5 * SECOND) },
  'is off the network for a moment': {
    defaultPhase: 'holding the token',
    inject: (node) => whileDisconnected(here, [node], waitMs(0)),
  },
  'is off the network for eight seconds': {
    defaultPhase: 'leader',
    inject: (node) => whileDisconnected(here, [node], waitMs(8 * SECOND)),
  },
  'changes addresses with another': {
    defaultPhase: 'inside',
    inject: (node) => whileDisconnected(here, [node, 'mit'], waitMs(3 * SECOND)),
  },
  'is restarted': {
    defaultPhase: 'holding the token',
    inject: (node) => here.compose('restart', '--timeout', '0', node),
  },
  'starts without its disk': {
    defaultPhase: 'idle',
    async inject(node) {
      await here.compose('rm', '--stop', '--force', node);
      await here.docker('volume', 'rm', `${here.project}_${node}-state`);
    },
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

const isAll = process.env.MATRIX === 'all';

describe.each(Object.entries(phases))('a node that is %s', (phase, { node, begin }) => {
  const selected = Object.entries(faults).filter(([, { defaultPhase }]) => isAll || defaultPhase === phase);
  test.each(selected)('%s', { timeout: 180 * SECOND }, async (what, { inject }) => {
    await begin();
    await inject(node);
    const over = performance.now();
    await here.compose('up', '--detach', '--no-deps', '--no-recreate', ...NODES);
    await eventually('all is well again', 60 * SECOND, observed.latest, isHealthy);
    await waitForEvent('mit', 'mutex.written', () => send('enter', 'mit'));
    report(`${phase}, ${what}: all well, and the section free, after ${since(over)}`);
    expect(observed.latest().verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  });
});
