/** What `.ci/release` makes, used as a student without a clone would use it. Nothing is published. */

import { execFile } from 'node:child_process';
import { copyFileSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { version } from '../../services/common/package.ts';
import { isFailure } from '../../shared/checkers/verdict.ts';
import { cleanEnvironment, eventually, freePorts, inStep, json } from '../helpers/e2e/cluster.ts';
import { failuresBeyondLoad } from '../helpers/integration/history-checks.ts';

const root = join(import.meta.dirname, '../..');
const files = join(root, 'dist', 'release');
const folder = mkdtempSync(join(tmpdir(), 'lockstep-release-'));
const image = `localhost/an-owner/lab-${process.pid}:${version}`;
const repository = {
  REGISTRY: 'localhost',
  GITHUB_SERVER_URL: 'https://example.org',
  GITHUB_REPOSITORY: `An-Owner/Lab-${process.pid}`,
  GITHUB_REF_TYPE: 'branch',
};

async function run(cwd, more, program, ...args) {
  const env = { ...cleanEnvironment(), NODE_ENV: undefined, ...more };
  return (await promisify(execFile)(program, args, { cwd, env, maxBuffer: 32 << 20 })).stdout;
}
const release = (more, ...args) => run(root, { ...repository, ...more }, 'bash', '.ci/release', ...args);
const compose = (...args) => run(folder, {}, 'docker', 'compose', '--progress', 'quiet', ...args);

beforeAll(() => release({}), 900_000);
afterAll(async () => {
  rmSync(folder, { recursive: true });
  await run(root, {}, 'docker', 'image', 'rm', image);
});

test('has the package, the site with the editor, and notes that link to the tag', async () => {
  const site = `lockstep-site-${version}.tar.gz`;
  expect(readdirSync(files).sort()).toEqual(['docker-compose.yml', `lockstep-${version}.tgz`, site, 'notes.md']);
  const listing = await run(files, {}, 'tar', '-tzf', site);
  expect(listing).toMatch(/^site\/index\.html$/m);
  expect(listing).toMatch(/pyodide.*\.wasm$/m);
  const links = readFileSync(join(files, 'notes.md'), 'utf8').match(/(?<=\]\()[^)]+/g);
  const prefix = `https://example.org/${repository.GITHUB_REPOSITORY}/blob/v${version}/`;
  expect(links.filter((link) => !link.startsWith(prefix))).toEqual([]);
});

test("has Lockstep's licence in the image, with those of the web UI and the programs", async () => {
  const read = (path) => run(root, {}, 'docker', 'run', '--rm', '--network=none', image, 'cat', path);
  expect(await read('LICENSE')).toBe(readFileSync(join(root, 'LICENSE'), 'utf8'));
  expect(await read('dist/page/licences.txt')).toMatch(/^preact \d/m);
  expect(await read('dist/program/licences/console.md')).toContain('## express');
});

test.for([
  ['files', { GITHUB_REF_TYPE: 'tag', GITHUB_REF_NAME: 'v0.0.1' }, `package.json has the version ${version}`],
  ['push', {}, 'only the workflow of a tag can push'],
  ['publish', {}, 'only the workflow of a tag can publish'],
  ['upload', {}, 'unknown step upload'],
])('refuses the step %s with %j', async ([step, more, reason]) => {
  await expect(release(more, step)).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining(reason) });
});

test('the Compose file alone synchronises, elects, and brings a node back without restarting the others', async (test) => {
  const [CONSOLE_PORT, PROMETHEUS_PORT, GRAFANA_PORT] = await freePorts(3);
  const settings = {
    COMPOSE_PROJECT_NAME: `lockstep-release-${process.pid}`,
    CONSOLE_PORT,
    PROMETHEUS_PORT,
    GRAFANA_PORT,
    GRAFANA_URL: 'https://grafana.example.edu',
    PROMETHEUS_URL: 'https://prometheus.example.edu',
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(join(folder, '.env'), lines.join(''));
  copyFileSync(join(files, 'docker-compose.yml'), join(folder, 'docker-compose.yml'));
  const until = (what, isMet) =>
    eventually(what, 180_000, () => json(`http://127.0.0.1:${CONSOLE_PORT}/api/state`), isMet, 500);
  const startOfKmc = async () =>
    run(
      folder,
      {},
      'docker',
      'inspect',
      '--format',
      '{{.State.StartedAt}}',
      (await compose('ps', '--quiet', 'kmc')).trim(),
    );

  test.onTestFinished(() => compose('down', '--volumes', '--timeout', '2'));
  await compose('up', '--detach');
  await until('master leads, and all are in step', (state) => state.leader === 'master' && inStep(state));
  await expect.poll(() => compose('logs', 'console')).toMatch(/grafana\.example\.edu.*prometheus\.example\.edu/s);
  const started = await startOfKmc();
  await compose('kill', 'master');
  await until('sols leads', (state) => state.leader === 'sols');
  const { stdout, code } = await compose('run', '--rm', '-T', 'lockstep', 'status', '--json').then(
    (stdout) => ({ stdout, code: 0 }),
    (error) => error,
  );
  const { leader, verdicts } = JSON.parse(stdout);
  expect(failuresBeyondLoad(verdicts)).toEqual([]);
  expect([leader, code]).toEqual(['sols', verdicts.some(isFailure) ? 1 : 0]);
  const { stderr: advice } = await compose('run', '--rm', '-T', 'lockstep', 'wipe', 'master').catch((error) => error);
  expect(advice).not.toContain('npx');
  await compose(.../and then: docker compose (.*)/.exec(advice)[1].split(' '));
  expect(await compose('run', '--rm', '-T', '--no-deps', 'master', 'ls', '-A', '/var/lib/lockstep')).toBe('');
  await compose('up', '--detach');
  await until('master leads again', (state) => state.leader === 'master');
  expect(await startOfKmc()).toBe(started);
}, 600_000);
