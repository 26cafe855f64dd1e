/** The first start in a clone, on old and new versions of Node and npm, and with broken downloads. */
import { spawn } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { readProject } from '../../services/lab/install/inspect.cjs';
import { describeSystem, listNativeTools, nameOf } from '../../services/lab/install/native-packages.cjs';
import { selectBuildPackages } from '../../services/lab/install/select-packages.cjs';
import { checkout, cloneOn, scratch } from '../helpers/endurance/clone.ts';
import { startWeakRegistry } from '../helpers/endurance/weak-registry.ts';

vi.setConfig({ testTimeout: 1_200_000, hookTimeout: 600_000 });

async function servesWebUi(url) {
  const html = await (await fetch(new URL('/', url))).text();
  const [, script] = /<script type="module"[^>]* src="([^"]+)"/.exec(html) ?? [];
  if (script === undefined) expect(html).toContain('The web UI is not built');
  return script !== undefined && (await fetch(new URL(script, new URL('/', url)))).ok;
}

/** Types `npm start`, looks at the web UI, and presses Ctrl-C. */
async function start({ cwd, env }) {
  const args = ['start', '--', '--nodes', '2', '--console-port', '0', '--port-base', '0'];
  const npm = spawn('npm', args, { cwd, env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [npm.stdout, npm.stderr]) stream.on('data', (text) => (output += text));
  const closed = once(npm, 'close');
  const findUrl = () => /Web UI +(http\S+)\s/.exec(output)?.[1];
  let hasWebUi = false;
  try {
    await expect.poll(() => npm.exitCode !== null || findUrl() !== undefined, { timeout: 600_000 }).toBe(true);
    if (findUrl() !== undefined) hasWebUi = await servesWebUi(findUrl());
  } finally {
    if (npm.exitCode === null) process.kill(-npm.pid, 'SIGINT');
    await closed;
  }
  return { hasCluster: findUrl() !== undefined, hasWebUi, output };
}

async function expectWebUi(clone) {
  const { hasWebUi, output } = await start(clone);
  expect(hasWebUi, output).toBe(true);
  return output;
}

const installing = /Installing|Downloading/;
/** Node itself loads a golden test, and Vite loads the other. */
const testSample = ({ run }) => run('npm', 'test', '--', 'test/project/lockfile.test.ts', 'logical-time.golden');

async function askDoctor({ run }) {
  const { stdout } = await run('node', 'services/lab/lockstep.cjs', 'doctor', '--json').catch((failed) => failed);
  return JSON.parse(stdout).checks.find(({ what }) => what === 'page');
}

/** 20.1 is the oldest Node 20 of conda-forge. The npm of 24.8 also records the packages that it skips. */
describe.each(['20.1', '20.12', '22.11', '22', '24.8', '24', '26'])('on Node %s', (version) => {
  let clone;
  beforeAll(async () => {
    clone = await cloneOn(version);
  });
  afterAll(() => rmSync(clone.cwd, { recursive: true }));

  it('npm start serves the web UI with at most 4,500 files, and installs only once', async () => {
    expect(await expectWebUi(clone)).toContain('they are not installed yet');
    const files = readdirSync(join(clone.cwd, 'node_modules'), { recursive: true, withFileTypes: true }).filter(
      (entry) => entry.isFile() && !entry.parentPath.includes(join('node_modules', '.cache')),
    );
    expect(files.length).toBeLessThanOrEqual(4_500);
    expect(await expectWebUi(clone)).not.toMatch(installing);
  });

  if (['20.12', '22.11', '24.8'].includes(version)) it('a sample of npm test passes', () => testSample(clone));
});

it.each(['10.0.0', '11.3.0', '12'])('npm %s installs the packages, and only once', async (version) => {
  const { run } = await cloneOn('24');
  const install = () => run('npx', '--yes', `npm@${version}`, 'start', '--', '--help');
  expect((await install()).stderr).toContain('they are not installed yet');
  expect((await install()).stderr).not.toMatch(installing);
});

describe('on Node 22.11, whose npm leaves out native packages', () => {
  it.each([[[]], [['--ignore-scripts']]])("both commands work after the user's own npm ci %j", async (options) => {
    const clone = await cloneOn('22.11');
    await clone.run('npm', 'ci', ...options);
    await expectWebUi(clone);
    await testSample(clone);
  });

  it('both commands work in a clone that 0.8.0 has left broken', async () => {
    const clone = await cloneOn('22.11');
    await clone.run('git', 'checkout', 'afb936a7');
    expect(await start(clone)).toMatchObject({ hasCluster: true, hasWebUi: false });
    await expect(testSample(clone)).rejects.toThrow('Cannot find native binding');
    await clone.run('git', 'checkout', '-');
    expect(await askDoctor(clone)).toMatchObject({ is: 'problem', says: expect.stringContaining('@rolldown/binding') });
    await expectWebUi(clone);
    await testSample(clone);
    expect(await askDoctor(clone)).toMatchObject({ is: 'ok' });
  });

  it('npm start works with settings that would change what npm installs', async () => {
    const settings = { engine_strict: 'true', install_strategy: 'linked', os: 'win32', cpu: 'arm', omit: 'optional' };
    const variables = Object.entries(settings).map(([name, value]) => [`npm_config_${name}`, value]);
    const clone = await cloneOn('22.11', Object.fromEntries(variables));
    await expectWebUi(clone);
    expect(await expectWebUi(clone)).not.toMatch(installing);
  });

  it('npm start and npm test install at the same time', async () => {
    const clone = await cloneOn('22.11');
    await Promise.all([expectWebUi(clone), testSample(clone)]);
    expect((await testSample(clone)).stderr).not.toMatch(installing);
  });
});

describe('with a registry that resets a download', () => {
  const { lockfile } = selectBuildPackages(readProject(checkout));
  const natives = listNativeTools(lockfile, describeSystem()).flatMap((tool) => tool.natives.map(nameOf));
  const cache = join(scratch, 'whole-cache');
  beforeAll(async () => {
    const { run } = await cloneOn('24', { npm_config_cache: cache });
    await run('npm', 'start', '--', '--help');
  });

  async function startRegistry(name, resetsLeft) {
    const registry = await startWeakRegistry(lockfile, cache);
    onTestFinished(registry.close);
    Object.assign(registry.state, { name, resetsLeft });
    return registry;
  }

  const cloneWith = ({ url }) =>
    cloneOn('24', {
      npm_config_registry: url,
      npm_config_noproxy: '127.0.0.1',
      npm_config_cache: mkdtempSync(join(scratch, 'cache-')),
    });

  it.each([...natives, 'zod'])('of %s once, the second npm start at the latest serves the web UI', async (name) => {
    const registry = await startRegistry(name, 1);
    const clone = await cloneWith(registry);
    expect((await start(clone)).hasWebUi || !natives.includes(name)).toBe(true);
    await expectWebUi(clone);
    expect(registry.state.resets).toBe(1);
    expect(registry.state.bytes).toBeLessThanOrEqual(35e6);
  });

  it.each(natives)('of %s every time, the cluster starts, and says why it has no web UI', async (name) => {
    const registry = await startRegistry(name, Number.POSITIVE_INFINITY);
    const clone = await cloneWith(registry);
    const output = expect.stringContaining(`the web UI could not be built: the build tools lack ${name}`);
    expect(await start(clone)).toEqual({ hasCluster: true, hasWebUi: false, output });
    expect(await askDoctor(clone)).toMatchObject({ is: 'problem', says: expect.stringContaining(name) });
    registry.state.resetsLeft = 0;
    await expectWebUi(clone);
  });

  /** The build reaches the registry through the host's network, from a base image that names it. No layer is cached yet. */
  async function prepareCompose({ url }) {
    const id = `first-start-${randomUUID().slice(0, 8)}`;
    const ports = { CONSOLE_PORT: '0', PROMETHEUS_PORT: '0', GRAFANA_PORT: '0' };
    const { cwd, run } = await cloneOn('24', { COMPOSE_PROJECT_NAME: id, LOCKSTEP_VERSION: id, ...ports });
    const [, nodeImage] = /ARG NODE_IMAGE=(\S+)/.exec(readFileSync(join(cwd, 'Dockerfile'), 'utf8'));
    mkdirSync(join(cwd, 'base'));
    writeFileSync(join(cwd, 'base/Dockerfile'), `FROM ${nodeImage}\nENV npm_config_registry=${url} TEST_ID=${id}\n`);
    await run('docker', 'build', '--tag', `lockstep/base:${id}`, 'base');
    const build = { network: 'host', args: { NODE_IMAGE: `lockstep/base:${id}` } };
    writeFileSync(join(cwd, 'docker-compose.override.yml'), JSON.stringify({ services: { key: { build } } }));
    onTestFinished(async () => {
      await run('docker', 'compose', 'down', '--volumes', '--timeout', '2');
      await run('docker', 'image', 'rm', '--force', `lockstep/node:${id}`, `lockstep/base:${id}`);
    });
    const expectServing = async () => {
      const address = (await run('docker', 'compose', 'port', 'console', '8080')).stdout.trim();
      await expect.poll(() => servesWebUi(`http://${address}`), { interval: 1_000 }).toBe(true);
    };
    return { up: () => run('docker', 'compose', 'up', '--detach'), expectServing };
  }

  it.each([...natives, 'zod'])('of %s once, the second docker compose up at the latest serves it', async (name) => {
    const registry = await startRegistry(name, 1);
    const { up, expectServing } = await prepareCompose(registry);
    await up().catch(up);
    await expectServing();
    expect(registry.state.resets).toBe(1);
  });

  it('of a native package every time, the image fails in the step that installs, and Docker keeps nothing', async () => {
    const registry = await startRegistry(natives[0], Number.POSITIVE_INFINITY);
    const { up, expectServing } = await prepareCompose(registry);
    await expect(up()).rejects.toThrow(/install\.cjs.*78/);
    registry.state.resetsLeft = 0;
    await up();
    await expectServing();
  });
});
