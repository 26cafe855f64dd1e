/**
 * What the engine can do to a container, in each phase in which that matters: afterwards the highest leads again, all are in step, the critical
 * section is free, and no rule is broken. `npm run test:matrix` does all to all; otherwise each is done in one phase. One cluster bears it all.
 */
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { fetchHistory, fetchNewestSeq, sendCommand } from '../../services/lab/client/console-client.ts';
import type { HistoryEvent } from '../../shared/history.ts';
import { apart, type Cluster, eventually, inStep, named, type Running, report, since, start, timed, type Watch } from './cluster.ts';

const SECOND = 1_000;
const TOKEN = randomUUID();
const NODES = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop', 'ledger'];
// The token stays with whoever was inside last. An election lasts for a second, so that the engine can strike in the middle of it.
const SETTINGS = { OPERATOR_TOKEN: TOKEN, MUTEX: 'suzuki-kasami', MUTEX_THINK_MS: 'off', MUTEX_HOLD_MS: '2000:2000', ELECTION_OK_MS: '1000' };

let here: Cluster;
let observed: Watch;
let end: Running['end'] | undefined;
const place = () => ({ consoleUrl: here.console, token: TOKEN });

async function order(verb: string, ...args: readonly string[]): Promise<void> {
  expect(await sendCommand(place(), { id: randomUUID(), verb, args })).toEqual({ ok: true });
}

/** Waits until `node` tells of this, after what `cause` does. */
async function told(node: string, kind: HistoryEvent['kind'], cause: () => Promise<unknown> = async () => undefined): Promise<void> {
  const before = await fetchNewestSeq(place());
  const { id } = named(observed.latest(), node);
  await cause();
  const events = () => fetchHistory(place(), before);
  await eventually(`${kind} of ${node}`, 30 * SECOND, events, (history) => history.some((e) => e.kind === kind && e.node === id));
}

const lasts = (ms: number) => async (): Promise<void> => {
  const began = performance.now();
  await eventually(
    `${ms} ms`,
    2 * ms + SECOND,
    () => performance.now() - began,
    (gone) => gone >= ms,
  );
};
const isDown = (node: string) => eventually(`${node} is down`, 60 * SECOND, observed.latest, (state) => !named(state, node).up);

interface Phase {
  /** To whom it is done. */
  readonly node: string;
  readonly comes: () => Promise<void>;
}
const phases: Readonly<Record<string, Phase>> = {
  idle: { node: 'kmc', comes: async () => undefined },
  leader: { node: 'master', comes: async () => undefined },
  inside: { node: 'tapmi', comes: () => told('tapmi', 'mutex.entered', () => order('enter', 'tapmi')) },
  'holding the token': { node: 'tapmi', comes: () => told('tapmi', 'mutex.exited', () => order('enter', 'tapmi')) },
  'in an election': { node: 'sols', comes: () => told('sols', 'election.started', () => here.compose('kill', 'master')) },
  'in a round': { node: 'master', comes: () => told('master', 'berkeley.round-started') },
};

/** `usually`: the phase in which it is done where not all are asked for. */
interface Fault {
  readonly usually: keyof typeof phases;
  readonly strikes: (node: string) => Promise<unknown>;
}
const paused = (ms: number) => async (node: string) => {
  await here.compose('pause', node);
  await lasts(ms)();
  await here.compose('unpause', node);
};
const faults: Readonly<Record<string, Fault>> = {
  'is killed': {
    usually: 'inside',
    async strikes(node) {
      await here.compose('kill', node);
      await isDown(node);
    },
  },
  'is stopped': { usually: 'leader', strikes: (node) => here.compose('stop', node) },
  'is paused for a moment': { usually: 'in a round', strikes: paused(0) },
  'is paused for five seconds': { usually: 'in an election', strikes: paused(5 * SECOND) },
  'is off the network for a moment': { usually: 'holding the token', strikes: (node) => apart(here, [node], lasts(0)) },
  'is off the network for eight seconds': { usually: 'leader', strikes: (node) => apart(here, [node], lasts(8 * SECOND)) },
  'changes addresses with another': { usually: 'inside', strikes: (node) => apart(here, [node, 'mit'], lasts(3 * SECOND)) },
  'starts again': { usually: 'holding the token', strikes: (node) => here.compose('restart', '--timeout', '0', node) },
  'starts without its disk': {
    usually: 'idle',
    async strikes(node) {
      await here.compose('rm', '--stop', '--force', node);
      await here.docker('volume', 'rm', `${here.project}_${node}-state`);
    },
  },
};

/** Everybody runs, follows the highest, and is in step. */
const isWell = (state: ReturnType<Watch['latest']>): boolean =>
  state.leader === 'master' && inStep(state) && timed(state).every(({ leader }) => leader === 'master');

beforeAll(async () => {
  ({ here, observed, end } = await start(SETTINGS, 'console', ...NODES));
  await eventually('all in step', 90 * SECOND, observed.latest, isWell);
}, 600 * SECOND);

afterAll(() => end?.(), 120 * SECOND);

const isAll = process.env.MATRIX === 'all';

describe.each(Object.entries(phases))('whoever is %s', (phase, { node, comes }) => {
  const those = Object.entries(faults).filter(([, { usually }]) => isAll || usually === phase);
  test.each(those)('%s', { timeout: 180 * SECOND }, async (what, { strikes }) => {
    await comes();
    await strikes(node);
    const over = performance.now();
    await here.compose('up', '--detach', '--no-deps', '--no-recreate', ...NODES);
    await eventually('all is well again', 60 * SECOND, observed.latest, isWell);
    await told('mit', 'mutex.written', () => order('enter', 'mit'));
    report(`${phase}, ${what}: all well, and the section free, after ${since(over)}`);
    expect(observed.latest().verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  });
});
