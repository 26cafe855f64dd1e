/**
 * A Bully election written in Python runs in containers, through `docker-compose.program.yml`. All tests share one
 * cluster.
 */
import { chmodSync, cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { clockNodes, eventually, named, type Running, start } from '../helpers/e2e/cluster.ts';
import { findShapeError, panelQueries, prometheusAt } from '../helpers/e2e/prometheus.ts';
import { unexplainedViolations } from '../helpers/integration/history-checks.ts';

const SECOND = 1_000;
const SERVICES = ['kmc', 'mit', 'tapmi', 'sols', 'master', 'mobile', 'laptop', 'ledger', 'console', 'prometheus'];

let folder: string;
let running: Running;

beforeAll(async () => {
  folder = mkdtempSync(join(tmpdir(), 'lockstep-program-'));
  cpSync(new URL('../programs/prototype', import.meta.url), folder, { recursive: true });
  for (const name of ['.', ...readdirSync(folder)]) chmodSync(join(folder, name), 0o755);
  const COMPOSE_FILE = ['docker-compose.yml', 'docker-compose.program.yml'].join(delimiter);
  running = await start(
    { COMPOSE_FILE, ELECTION: 'program', PROGRAM_FOLDER: folder, PROGRAM_COMMAND: 'python3 bully.py' },
    ...SERVICES,
  );
}, 900 * SECOND);

afterAll(async () => {
  await running?.end();
  rmSync(folder, { recursive: true, force: true });
}, 120 * SECOND);

const waitForLeader = (leader: string) =>
  eventually(
    `every clock follows ${leader}`,
    60 * SECOND,
    () => running.observed.latest(),
    (state) => state.leader === leader && clockNodes(state).every((node) => !node.up || node.leader === leader),
  );

test('the program elects a new leader when the container of the old one is killed, and the dashboards show its messages', async () => {
  const { here } = running;
  await waitForLeader('master');
  const prometheus = prometheusAt(here.prometheus);
  // An election that ends before the first scrape shows no increase on a dashboard.
  await eventually(
    'Prometheus scrapes every node and the console',
    60 * SECOND,
    () => prometheus.query('up{job="lockstep"} == 1'),
    (targets) => targets.length === SERVICES.filter((name) => name !== 'prometheus').length,
  );
  const killedAt = Date.now() / SECOND;
  await here.compose('kill', 'master');
  await waitForLeader('sols');
  expect(await here.compose('logs', 'sols')).toContain('sends coordinator to kmc, mit, tapmi, master');

  const query = panelQueries.find(({ panel }) => panel.startsWith('lockstep-elections: Election messages sent'));
  const own = ['coordinator', 'election', 'ok'].map((type) => `program.election.${type}`);
  const answer = await eventually(
    "the program's types on the dashboard of the elections",
    60 * SECOND,
    () => prometheus.range(query.expr, killedAt, Date.now() / SECOND),
    (series) =>
      own.every((kind) => series.some(({ metric, values }) => metric.kind === kind && values.some(([, n]) => n > 0))),
  );
  expect(findShapeError(query, answer)).toBeUndefined();

  await here.compose('start', 'master');
  const { verdicts } = await waitForLeader('master');
  expect(unexplainedViolations(verdicts)).toEqual([]);
});

test('the folder is read-only', async () => {
  await expect(running.here.compose('exec', '-T', 'kmc', 'touch', '/program/new')).rejects.toThrow(
    'Read-only file system',
  );
});

test('a program that fails keeps its node down without restarts, until it is fixed', async () => {
  const { here, observed } = running;
  const file = join(folder, 'bully.py');
  const source = readFileSync(file, 'utf8');
  writeFileSync(file, source.replace('def on_init(self):', 'def on_init(self):\n        1 / 0'));
  await here.compose('restart', '--no-deps', 'kmc');
  const kmc = () => named(observed.latest(), 'kmc');
  const { failure } = await eventually(
    'kmc reports the failure',
    60 * SECOND,
    kmc,
    (node) => node.failure !== undefined,
  );
  expect(failure).toMatchObject({
    summary: expect.stringContaining('(init)'),
    output: expect.stringContaining('ZeroDivisionError'),
  });
  const container = (await here.compose('ps', '--quiet', 'kmc')).trim();
  expect((await here.docker('inspect', '--format', '{{.State.Status}}', container)).trim()).toBe('running');
  expect(await here.compose('logs', 'kmc')).not.toContain('and starts again');
  expect(await here.docker('top', container)).not.toContain('python');

  writeFileSync(file, source);
  await here.compose('run', '--rm', '--no-deps', 'lockstep', 'restart', 'kmc');
  await eventually(
    'kmc follows master again',
    60 * SECOND,
    kmc,
    (node) => node.leader === 'master' && node.failure === undefined,
  );
});
