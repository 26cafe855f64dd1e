/** Ten members and the lab sheet's clusters start, stop and start again with the commands of the manual. */
import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, afterEach, expect, it } from 'vitest';
import { withAbsolutePaths } from '../../services/lab/compose/compose-file.ts';
import type { StateView } from '../../shared/monitor/frames/live-frames.ts';
import { cleanEnvironment, eventually, freePorts, json } from '../helpers/e2e/cluster.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const manual = read('docs/deploy/docker.md') + read('docs/1-watch-a-cluster.md');

// The folder stands for the clone, whose own .env must stay as it is.
const folder = mkdtempSync(join(tmpdir(), 'lockstep-ten-'));
writeFileSync(join(folder, 'docker-compose.yml'), withAbsolutePaths(read('docker-compose.yml'), root));
for (const name of ['ten.env', 'docker-compose.bully.yml', 'docker-compose.ring.yml'])
  copyFileSync(join(root, name), join(folder, name));

const version = `ten-${process.pid}`;
const project = `lockstep-${version}`;
const [port, grafanaPort, prometheusPort] = await freePorts(3);
const isolation = { COMPOSE_PROJECT_NAME: project, LOCKSTEP_VERSION: version };
const ports = { CONSOLE_PORT: `${port}`, GRAFANA_PORT: `${grafanaPort}`, PROMETHEUS_PORT: `${prometheusPort}` };

async function run([command = '', ...args]: readonly string[], variables: object = {}): Promise<string> {
  const env = { ...cleanEnvironment(), ...isolation, ...variables };
  return (await promisify(execFile)(command, args, { cwd: folder, env, maxBuffer: 32 << 20 })).stdout;
}

/** Runs a command of the manual. `up` would not return without `--detach`. */
function type(line: string, variables?: object): Promise<string> {
  expect(manual).toContain(line);
  return run([...line.split(' '), ...(line.split(' ').includes('up') ? ['--detach'] : [])], variables);
}

async function listRemains(): Promise<string> {
  const filter = ['--quiet', '--filter', `label=com.docker.compose.project=${project}`];
  return (await run(['docker', 'ps', '--all', ...filter])) + (await run(['docker', 'network', 'ls', ...filter]));
}

const fetchState = (): Promise<StateView> => json<StateView>(`http://127.0.0.1:${port}/api/state`);

const waitForMembers = (count: number, highest = `p${count}`): Promise<unknown> =>
  eventually(
    `${count} members follow ${highest}`,
    240_000,
    async () => (await fetchState()).nodes.filter(({ role }) => role === 'member'),
    (members) => members.length === count && members.every(({ up, leader }) => up && leader === highest),
    500,
  );

afterEach(() => run('docker compose --profile ten down --volumes --timeout 2'.split(' ')), 120_000);
afterAll(async () => {
  await run(['docker', 'image', 'rm', `lockstep/node:${version}`]);
  rmSync(folder, { recursive: true });
});

it('starts twice with the lines of ten.env in a .env that moves the ports', { timeout: 900_000 }, async () => {
  const settings = Object.entries(ports).map(([name, value]) => `${name}=${value}`);
  // An editor on Windows ends its lines like this.
  writeFileSync(join(folder, '.env'), [...settings, ...read('ten.env').split('\n')].join('\r\n'));
  for (const _ of ['first', 'second']) {
    await type('docker compose up');
    await waitForMembers(10);
    // `status` exits with 1 while a busy machine makes a verdict inconclusive.
    const status = await type('docker compose run --rm lockstep status').catch(({ stdout }) => stdout);
    expect(status).toContain('leader p10');
    await type('docker compose down');
    expect(await listRemains()).toBe('');
  }
});

it('starts with the released command, and leaves nothing after its own down', { timeout: 900_000 }, async () => {
  await type('docker compose --profile ten --env-file ten.env up', ports);
  await waitForMembers(10);
  rmSync(join(folder, '.env'), { force: true });
  await type('docker compose --profile ten down');
  expect(await listRemains()).toBe('');
});

async function holdSheetElection(algorithm: string, members: number): Promise<void> {
  await type(`docker compose -f docker-compose.yml -f docker-compose.${algorithm}.yml up --force-recreate`);
  await waitForMembers(members);
  // This container is started without the sheet's file.
  await run(`docker compose run --rm lockstep kill p${members}`.split(' '));
  await eventually('there is no leader', 60_000, fetchState, ({ leader }) => leader === null, 250);
  await run('docker compose run --rm lockstep elect --from 5'.split(' '));
  const isWon = ({ elections }: StateView): boolean => elections.last?.leader === `p${members - 1}`;
  await eventually(`p${members - 1} has won`, 60_000, fetchState, isWon, 250);
  expect((await fetchState()).elections.last).toMatchObject({ algorithm, initiators: ['master'] });
}

it('runs the sheet’s elections and the default cluster in any order', { timeout: 1_200_000 }, async () => {
  const settings = Object.entries(ports).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(join(folder, '.env'), settings.join(''));
  await holdSheetElection('bully', 10);
  await holdSheetElection('ring', 8);
  expect(await run('docker compose --profile ten ps --all --services'.split(' '))).not.toContain('p9');

  // This leaves p6 to p8 without their network.
  await run('docker compose --profile ten stop'.split(' '));
  await run('docker compose down'.split(' '));
  await holdSheetElection('ring', 8);

  await type('docker compose up');
  await waitForMembers(5, 'master');
  await eventually('a write', 60_000, fetchState, ({ ledger }) => (ledger?.accepted ?? 0) > 0, 250);
  expect(await run('docker compose logs ledger'.split(' '))).not.toContain('stale');
  await type('docker compose --profile ten down');
  expect(await listRemains()).toBe('');
});
