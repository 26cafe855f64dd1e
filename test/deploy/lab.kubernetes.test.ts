/**
 * The whole lab on a real Kubernetes cluster, started and changed with the commands of docs/deploy/kubernetes.md. The
 * tests share the lab and depend on their order. After each step, all nodes must follow one leader and have their
 * clocks in step, and no verdict may be `bug`.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { fetchHistory, fetchNewestSeq } from '../../services/lab/client/console-client.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { clockNodes, eventually, inStep, json, named, report, since } from '../helpers/e2e/cluster.ts';
import { dashboards, findShapeError, panelQueries, prometheusAt } from '../helpers/e2e/prometheus.ts';
import { blocksOf, openTerminal, root, type Terminal } from '../helpers/kubernetes/manual.ts';
import { ownPrometheus } from '../helpers/kubernetes/own-prometheus.ts';
import { newestRelease } from '../helpers/releases.ts';

/** A pod has half a core at most, and a node that restarts on a busy machine needs many seconds. */
const settleMs = 120_000;
/** The deadline for what Kubernetes does, such as starting a pod. */
const podMs = 180_000;
const consoleUrl = 'http://127.0.0.1:8080';
const prometheus = prometheusAt('http://127.0.0.1:9090');

let terminal: Terminal;
let token: string;
/** The time of the first synchronised state, in seconds of the host's clock. */
let began: number;
/** The namespaces that this test has made, and must delete. */
const namespaces = new Set<string>();
let hasFailed = false;

const kubectl = (args: string): Promise<string> => terminal.run(`kubectl -n lockstep ${args}`);
const lockstep = async (args: string) =>
  JSON.parse(await terminal.run(`npx lockstep ${args} --kubernetes "$KUBERNETES_TEST_CONTEXT" --json`));
const follow = (heading: string): Promise<string> => terminal.run(blocksOf(heading).join(''));
const state = (): Promise<StateView> => json(`${consoleUrl}/api/state`);
const waitFor = (what: string, holds: (state: StateView) => boolean, withinMs = settleMs) =>
  eventually(what, withinMs, state, holds, 250);
const followers = (state: StateView, leader: string): number =>
  clockNodes(state).filter((node) => node.up && node.leader === leader).length;
const pods = async () => JSON.parse(await kubectl('get pods -o json')).items;

async function openWebUi(): Promise<void> {
  await terminal.endJobs();
  const [forwards, printToken] = blocksOf('Open the web UI');
  // Background jobs stand in for the page's three terminals.
  token = await terminal.runWithJobs(`${forwards.replaceAll('\n', ' > /dev/null &\n')}echo "$(${printToken.trim()})"`);
  expect(token).toMatch(/^[0-9a-f]{32}$/);
}

async function command(verb: string, ...args: readonly string[]) {
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' };
  const response = await fetch(`${consoleUrl}/api/commands`, {
    method: 'POST',
    headers,
    body: JSON.stringify({ id: randomUUID(), verb, args }),
  });
  return response.json();
}

async function inject(verb: string, ...args: readonly string[]): Promise<void> {
  const result = await command(verb, ...args);
  expect(result, `${verb}: ${result.error}`).toMatchObject({ ok: true });
}

/** Waits for the result of a step. The nodes in `restarted` must be other processes than in the state `before`. */
async function settle(step: string, before?: StateView, restarted: readonly string[] = []): Promise<StateView> {
  const start = performance.now();
  const settled = await waitFor(
    `one leader, and clocks in step, after ${step}`,
    (now) =>
      now.nodes.every(({ up }) => up) &&
      restarted.every((name) => named(now, name).incarnation !== named(before, name).incarnation) &&
      followers(now, 'master') === clockNodes(now).length &&
      inStep(now),
  );
  expect(settled.verdicts.filter(({ verdict }) => verdict === 'bug')).toEqual([]);
  report(`in step ${since(start)} after ${step}`);
  return settled;
}

/** Waits until the events after `seq` show that every node with a clock, except master, has followed `leader`. */
async function waitForFollowers(seq: number, leader: string): Promise<void> {
  const now = await state();
  const others = clockNodes(now).filter(({ name }) => name !== 'master');
  async function findMissing(): Promise<readonly string[]> {
    const events = await fetchHistory({ consoleUrl }, seq);
    const elected = events.filter((e) => e.kind === 'election.elected' && e.leader === named(now, leader).id);
    return others.filter(({ id }) => !elected.some(({ node }) => node === id)).map(({ name }) => name);
  }
  await eventually(`all have followed ${leader}`, settleMs, findMissing, ({ length }) => length === 0, 1_000);
}

async function expectNoRestart(): Promise<void> {
  const restarted = (await pods()).filter(({ status }) =>
    status.containerStatuses?.some(({ restartCount }) => restartCount > 0),
  );
  expect(restarted.map(({ metadata }) => metadata.name)).toEqual([]);
}

beforeAll(async () => {
  terminal = await openTerminal();
  const existing = await terminal.run('kubectl get namespace lockstep monitoring --ignore-not-found -o name');
  if (existing !== '')
    throw new Error(`the test makes and deletes its own namespaces, but the cluster already has:\n${existing}`);
  // If another program had one of the manual's ports, the test would send its commands to that program.
  for (const port of [8080, 3000, 9090]) {
    const server = createServer().listen(port, '127.0.0.1');
    await once(server, 'listening');
    await once(server.close(), 'close');
  }
});

beforeEach(({ skip, onTestFailed }) => {
  if (hasFailed) skip('an earlier step has failed');
  onTestFailed(async () => {
    hasFailed = true;
    console.error(
      await kubectl(
        'get pods -o wide; kubectl -n lockstep logs -l app.kubernetes.io/name=lockstep --prefix --tail=15',
      ).catch(String),
    );
  });
});

afterAll(async () => {
  try {
    if (namespaces.size > 0)
      await terminal.run(`kubectl delete namespace --ignore-not-found ${[...namespaces].join(' ')}`);
  } finally {
    await terminal?.close();
  }
});

test('the lab starts, and suggests commands for Kubernetes', async () => {
  namespaces.add('lockstep');
  await follow('Make a cluster key');
  await follow('Start');
  await openWebUi();
  await settle('the start');
  began = Date.now() / 1_000;
  const log = await eventually(
    'the start report',
    settleMs,
    () => kubectl('logs deployment/console'),
    (text) => text.includes('Try:'),
  );
  expect(log).toMatch(/Try: {2}kubectl -n lockstep exec node-\d -- /);
  expect(log).toContain('Grafana       http://127.0.0.1:3000');
  expect(log).not.toContain('docker');
});

test('the same commands change nothing the second time', async () => {
  const ids = async () => (await pods()).map(({ metadata }) => metadata.uid);
  const before = await ids();
  await follow('Start');
  expect(await ids()).toEqual(before);
});

test('the leader is killed twice through the API, and its container never restarts', async () => {
  for (let kill = 1; kill <= 2; kill += 1) {
    const before = await state();
    const newestSeq = await eventually(
      'the newest event',
      settleMs,
      () => fetchNewestSeq({ consoleUrl }),
      Number.isFinite,
    );
    await inject('kill', 'master', '5s');
    // The five seconds may be over before the test has seen sols lead, so the history decides.
    await waitForFollowers(newestSeq, 'sols');
    await settle(`kill ${kill}`, before, ['master']);
  }
  await expectNoRestart();
});

test.each(['crash', 'restart'])('%s works through the API', async (verb) => {
  const before = await state();
  await inject(verb, 'master');
  await settle(verb, before, ['master']);
});

test('the liveness probe spares nodes that are paused or down for longer than it waits', async () => {
  const before = await state();
  await inject('pause', 'tapmi', '100s');
  await inject('kill', 'laptop', '100s');
  await lockstep('stop mobile');
  await waitFor('they are down', (now) => ['tapmi', 'laptop', 'mobile'].every((name) => !named(now, name).up));
  await waitFor('the pause ends', (now) => named(now, 'tapmi').up, 100_000 + settleMs);
  await lockstep('restart mobile');
  const after = await settle('a long pause', before, ['laptop', 'mobile']);
  expect(named(after, 'tapmi').incarnation).toBe(named(before, 'tapmi').incarnation);
  await expectNoRestart();
});

test('the command that an error suggests works', async () => {
  await inject('pause', 'kmc', '10min');
  await waitFor('kmc is silent', (now) => !named(now, 'kmc').up);
  const { error } = await command('resume', 'kmc');
  expect(error).toMatch(/^run: kubectl /);
  await terminal.run(error.slice('run: '.length));
  await settle('a resume');
});

test('the command line reaches the cluster', async () => {
  const before = await state();
  await terminal.run(blocksOf('Inject faults')[0].replaceAll('CONTEXT', '"$KUBERNETES_TEST_CONTEXT"'));
  await waitFor('the partition has ended', ({ faults }) => faults.length === 0);
  await lockstep('wipe mit --for 1s');
  await settle('the command line', before, ['master', 'mit']);
  // The exit code is 1 if a verdict is inconclusive, as it is without a common clock.
  const status = await terminal.run(
    'npx lockstep status --kubernetes "$KUBERNETES_TEST_CONTEXT" --json || test $? = 1',
  );
  expect(JSON.parse(status)).toMatchObject({
    leader: 'master',
    cluster: expect.stringContaining('namespace lockstep'),
  });
});

test('control.sh kills and restarts the leader', async () => {
  const before = await state();
  await terminal.run(blocksOf('Inject faults')[1]);
  await settle('control.sh', before, ['master']);
  await expectNoRestart();
});

test("the leader's pod is deleted", async () => {
  const before = await state();
  await terminal.run(blocksOf('Inject faults')[2]);
  for (const condition of ['create', 'condition=Ready'])
    await kubectl(`wait --for=${condition} pod/node-4 --timeout=${podMs}ms`);
  await settle('the deletion of a pod', before, ['master']);
});

test('Prometheus answers every query of the dashboards, and Grafana has them', async () => {
  await inject('step', 'laptop', '100us');
  await inject('elect', 'kmc');
  // One panel shows only faults that are active during a scrape.
  await inject('lie', 'laptop', '5ms');
  // Whether the hosts' clocks have an error bound depends on the cluster.
  const queries = panelQueries.filter(({ expr }) => expr !== '1000 * lockstep_true_time_error_seconds > 0');
  await prometheus.query('lockstep_true_time_error_seconds > 0');
  let unanswered = queries;
  const findErrors = async () => {
    const errors = [];
    for (const query of unanswered)
      errors.push({
        ...query,
        error: findShapeError(query, await prometheus.range(query.expr, began, Date.now() / 1_000)),
      });
    unanswered = errors.filter(({ error }) => error !== undefined);
    return unanswered;
  };
  await eventually(
    'every query has an answer of the right shape',
    podMs,
    findErrors,
    (errors) => errors.length === 0,
    1_000,
  );
  await inject('lie', 'laptop', '0ms');
  await settle('an election and two clock faults');
  report(`Prometheus answered ${queries.length} queries`);
  // A rule has no health until its first evaluation, and Grafana reads the dashboards after it has started.
  const polling = { timeout: podMs, interval: 1_000 };
  await expect
    .poll(async () => (await prometheus.rules()).filter(({ health }) => health !== 'ok'), polling)
    .toEqual([]);
  for (const { uid } of dashboards)
    await expect
      .poll(() => json(`http://127.0.0.1:3000/api/dashboards/uid/${uid}`), polling)
      .toMatchObject({ dashboard: { uid } });
});

test('a Prometheus in another namespace scrapes every program, by discovery and by annotations', async () => {
  const annotated = (await pods()).filter(({ metadata }) => metadata.annotations?.['prometheus.io/scrape'] === 'true');
  const targets = annotated.map(({ metadata, status }) => ({
    name: metadata.name,
    address: `${status.podIP}:${metadata.annotations['prometheus.io/port']}`,
  }));
  writeFileSync(join(terminal.folder, 'prometheus.json'), ownPrometheus(targets));
  await terminal.run('kubectl create namespace monitoring');
  namespaces.add('monitoring');
  await terminal.run(
    'kubectl -n monitoring wait --for=create serviceaccount/default; kubectl apply -f prometheus.json',
  );
  await terminal.run(`kubectl -n monitoring wait --for=condition=Ready pod/prometheus --timeout=${podMs}ms`);
  const [, address] =
    /from (\S+)/.exec(await terminal.runWithJobs('kubectl -n monitoring port-forward pod/prometheus :9090 &')) ?? [];
  const programs = [...(await state()).nodes.map(({ name, role }) => `${name} ${role}`), 'console console'].sort();
  for (const via of ['', 'annotations']) {
    const scraped = async () =>
      (await prometheusAt(`http://${address}`).query(`up{job="lockstep",via="${via}"} == 1`))
        .map(({ metric }) => `${metric.node} ${metric.role}`)
        .sort();
    await expect.poll(scraped, { timeout: podMs, interval: 500 }).toEqual(programs);
  }
  await terminal.run('kubectl delete namespace monitoring --wait=false');
});

test('the cluster key changes', async () => {
  const before = await state();
  await follow('Make a cluster key');
  await follow('Update');
  await follow('Start');
  await openWebUi();
  await settle(
    'a new key',
    before,
    before.nodes.map(({ name }) => name),
  );
});

test('an invalid setting makes a pod fail, and the corrected one repairs it', async () => {
  const path = join(terminal.folder, 'kubernetes/base/cluster.env');
  const settings = readFileSync(path, 'utf8');
  writeFileSync(path, `${settings}SEED=none\n`);
  await terminal.run('kubectl apply -k kubernetes/monitoring');
  const exitCode = () =>
    kubectl(`get pod node-7 -o jsonpath='{.status.containerStatuses[0].lastState.terminated.exitCode}'`);
  await eventually('node-7 fails', podMs, exitCode, (code) => code === '78', 1_000);
  // The container may just have started again, with an empty log.
  await expect
    .poll(() => kubectl('logs node-7'), { timeout: podMs, interval: 1_000 })
    .toContain('SEED=none is invalid');
  writeFileSync(path, settings);
  await follow('Start');
  await openWebUi();
  await settle('a corrected setting');
});

test('no console has reported a bug', async () => {
  // A console that has just started has no verdicts until it has waited for all nodes.
  const query = 'max by (rule) (max_over_time(lockstep_rule_violations_total{verdict="bug"}[6h]))';
  await expect.poll(async () => (await prometheus.query(query)).length).toBeGreaterThan(0);
  const bugs = await prometheus.query(query);
  expect(bugs.filter(({ values }) => values[0][1] > 0)).toEqual([]);
});

// The server refuses a change of an immutable field in either direction.
test('no immutable field differs from the manifests of the newest release', async () => {
  await terminal.run(`mkdir released; git -C '${root}' archive ${newestRelease.commit} kubernetes | tar -x -C released
    cp kubernetes/base/cluster.key released/kubernetes/base
    kubectl apply --dry-run=server -k released/kubernetes/base`);
});

test('the lab is removed', async () => {
  await follow('Remove');
  expect(await terminal.run('kubectl get namespace lockstep --ignore-not-found -o name')).toBe('');
});
