/** The package of the committed HEAD as a user installs it: in an empty folder, with dependencies from the registry. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { pathToFileURL } from 'node:url';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { openPage, startChromium } from '../helpers/browser/chromium.ts';
import { doLabSheet } from '../helpers/browser/exercises.ts';
import { checkout, cloneOn, shellOn, supportedNode } from '../helpers/endurance/clone.ts';

vi.setConfig({ testTimeout: 900_000 });

async function packTarball(): Promise<string> {
  const { cwd, run } = await cloneOn(supportedNode);
  await run('node', 'services/installer/install.cjs', '--build-only');
  await run('npm', 'pack');
  const name = readdirSync(cwd).find((file) => file.endsWith('.tgz'));
  return join(cwd, name);
}

async function installNow(source) {
  const from = source === 'git' ? ['--allow-git=all', `git+${pathToFileURL(checkout)}`] : [await packTarball()];
  const shell = await shellOn(supportedNode);
  await shell.run('npm', 'install', '--no-audit', '--no-fund', ...from);
  return shell;
}

/** The tests share one installation of each source. Only that from git builds the package on the user's computer. */
const installations = {};
const install = (source) => (installations[source] ??= installNow(source));

describe.each(['tarball', 'git'])('from the %s source', (source) => {
  it('runs the demo, and prints a Compose file with a complete build context', async () => {
    const { cwd, run } = await install(source);
    expect(existsSync(join(cwd, 'node_modules/lockstep/dist/page/index.html'))).toBe(true);
    expect(existsSync(join(cwd, 'node_modules/vite'))).toBe(false);
    const demo = await run('npx', '--no', 'lockstep', 'demo', '--json');
    expect(JSON.parse(demo.stdout)).toMatchObject({
      ok: true,
      world: 'processes',
      killed: 'master',
      leader: 'sols',
      bugs: [],
    });
    const { stdout } = await run('npx', '--no', 'lockstep', 'compose');
    const context = JSON.parse(/\{context: ("[^"]+")/.exec(stdout)?.[1] ?? '');
    for (const file of [
      'Dockerfile',
      'docs/2-clocks.md',
      'package-lock.json',
      'services/node/main.ts',
      'grafana/dashboards/clocks.json',
    ])
      expect(existsSync(join(context, file)), file).toBe(true);
  });

  it('writes a skeleton and checks it', async () => {
    const { run } = await install(source);
    const { stdout } = await run('npx', '--no', 'lockstep', 'new', 'bully', 'mine', '--language', 'javascript');
    expect(stdout).toContain('npx lockstep check bully -- node mine/bully.mjs');
    const failure = await run('npx', '--no', '--', 'lockstep', 'check', 'bully', '--', 'node', 'mine/bully.mjs').catch(
      (error) => error,
    );
    expect(failure).toMatchObject({ code: 1, stdout: expect.stringContaining('election.agreement') });
  });

  it('gives a Python program its own clock', async () => {
    const { cwd, run } = await install(source);
    writeFileSync(join(cwd, 'clock.py'), 'import time\nprint(time.time())\n');
    const { stdout } = await run('npx', '--no', 'lockstep', 'sockets', 'clock.py', 'clock.py', '--offsets', '0s,1h');
    expect(stdout).toMatch(/^clock #2 \| .*\[\+3[56]\d\d\.\d+ s from clock #1/m);
  });

  it('prints the help, and completes a command', async () => {
    const { run } = await install(source);
    const lockstep = async (...args) => (await run('node', 'node_modules/.bin/lockstep', ...args)).stdout;
    expect(await lockstep('help')).toContain('Getting started:');
    expect(await lockstep('completion', 'bash', '--line=lockstep up --mode s')).toBe('none\ns\nsafe\n');
  });
});

it('serves the exercises and the chapters', async () => {
  const { cwd, env } = await install('tarball');
  const args = ['node_modules/.bin/lockstep', 'up', '--json', '--console-port', '0', '--port-base', '0'];
  const up = spawn('node', args, { cwd, env, stdio: ['ignore', 'pipe', 'inherit'] });
  onTestFinished(async () => void (up.kill() && (await once(up, 'exit'))));
  const [line] = await once(createInterface(up.stdout), 'line');
  const url = new URL('/', JSON.parse(line).url).href;
  const browser = await startChromium();
  onTestFinished(() => browser.close());
  const { page, errors } = await openPage(browser, {});
  await doLabSheet(page, url);
  await page.goto(`${url}docs/2-clocks.html`);
  expect(await page.locator('h1').textContent()).toContain('Clocks');
  expect(errors).toEqual([]);
});

it('runs the cluster in containers, built by the classic builder, and its commands find it', async (test) => {
  const { cwd, run } = await install('tarball');
  const version = `installed-${process.pid}`;
  const settings = {
    COMPOSE_PROJECT_NAME: `lockstep-${version}`,
    LOCKSTEP_VERSION: version,
    CONSOLE_PORT: 0,
    PROMETHEUS_PORT: 0,
    GRAFANA_PORT: 0,
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(join(cwd, '.env'), lines.join(''));
  writeFileSync(join(cwd, 'compose.yml'), (await run('npx', '--no', 'lockstep', 'compose')).stdout);
  test.onTestFinished(async () => {
    await run('docker', 'compose', 'down', '--volumes', '--timeout', '2');
    await run('docker', 'image', 'rm', `lockstep/node:${version}`);
  });
  await run('env', 'DOCKER_BUILDKIT=0', 'docker', 'compose', 'up', '--detach');
  const lockstep = async (...args) => JSON.parse((await run('npx', '--no', 'lockstep', ...args, '--json')).stdout);
  await expect.poll(() => lockstep('status'), { interval: 1_000 }).toMatchObject({ world: 'docker', leader: 'master' });
  await lockstep('kill', 'master');
  await expect.poll(() => lockstep('status'), { interval: 1_000 }).toMatchObject({ leader: 'sols' });
});
