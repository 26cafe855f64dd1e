/**
 * The package as a user installs it: `npm install` in an empty folder, with dependencies from the registry. The git URL
 * installs the committed HEAD, and so do the fresh clones.
 */
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { afterAll, expect, it, onTestFinished } from 'vitest';
import { nodePackage, pins } from '../../services/lab/download-node.cjs';
import { openPage, startChromium } from '../helpers/browser/chromium.ts';
import { doLabSheet } from '../helpers/browser/exercises.ts';
import { shell, shellWith } from '../helpers/endurance/users-shell.ts';

const checkout = fileURLToPath(new URL('../..', import.meta.url));
const scratch = mkdtempSync(join(tmpdir(), 'lockstep-installed-'));
afterAll(() => rmSync(scratch, { recursive: true }));

/** This Node may lie among the tools of the checkout, so the tests get a copy in a folder of its own. */
const ownNode = join(scratch, 'own-node');
cpSync(process.execPath, join(ownNode, basename(process.execPath)));

function shellIn(cwd, tools = [ownNode], variables = {}) {
  const env = shellWith(tools, variables);
  return (program, ...args) => promisify(execFile)(program, args, { cwd, env, maxBuffer: 32 << 20 });
}

/** Installs these versions of Node and npm, and returns the folder of their programs. */
async function installTools(node, npm) {
  const folder = join(scratch, `node-${node}-npm-${npm}`);
  mkdirSync(folder);
  const packages = [`node-${process.platform}-${process.arch}@${node}`, `npm@${npm}`];
  await shellIn(folder)('npm', 'install', '--prefix', '.', '--no-audit', '--no-fund', ...packages);
  return join(folder, 'node_modules', '.bin');
}

async function tarball() {
  const find = () => readdirSync(scratch).find((name) => name.endsWith('.tgz'));
  if (find() === undefined) await shellIn(checkout)('npm', 'pack', '--pack-destination', scratch);
  return join(scratch, find() ?? '');
}

async function installNow(source, node, npm) {
  const folder = join(scratch, `${source}-${node}`);
  const [tools, from] = await Promise.all([
    toolsOf(node, npm),
    source === 'git' ? `git+${pathToFileURL(checkout)}` : tarball(),
  ]);
  const run = shellIn(folder, [tools]);
  mkdirSync(folder);
  expect((await run('node', '--version')).stdout).toMatch(new RegExp(`^v${node}\\.`));
  expect((await run('npm', '--version')).stdout).toMatch(new RegExp(`^${npm}\\.`));
  await run('npm', 'install', '--no-audit', '--no-fund', ...(source === 'git' ? ['--allow-git=all'] : []), from);
  return { folder, run };
}

/** The tests share one installation for each source and version of Node. */
const toolFolders = {};
const toolsOf = (node, npm) => (toolFolders[`${node}-${npm}`] ??= installTools(node, npm));
const installations = {};
const install = (source, node, npm) => (installations[`${source}-${node}`] ??= installNow(source, node, npm));

/** npm 12 needs Node 22, and runs no install script. On Node 20 and 22, Lockstep must get Node 24. */
const cases = ['tarball', 'git'].flatMap((source) => [
  [source, 20, 11],
  [source, 22, 12],
  [source, 24, 12],
]);

it.each(cases)(
  'from the %s source, on Node %i with npm %i, runs the demo and prints a Compose file with a complete build context',
  { timeout: 600_000 },
  async (source, node, npm) => {
    const { folder, run } = await install(source, node, npm);
    expect(existsSync(join(folder, 'node_modules/lockstep/dist/page/index.html'))).toBe(true);
    expect(existsSync(join(folder, 'node_modules/vite'))).toBe(false);
    const demo = await run('npx', '--no', 'lockstep', 'demo', '--json');
    expect(JSON.parse(demo.stdout)).toMatchObject({
      ok: true,
      world: 'processes',
      killed: 'master',
      leader: 'sols',
      bugs: [],
    });
    const { stdout, stderr } = await run('npx', '--no', 'lockstep', 'compose');
    expect(stderr).not.toContain('Downloading');
    expect(existsSync(join(folder, 'node_modules/lockstep/node_modules/.cache/lockstep', nodePackage))).toBe(node < 24);
    const context = JSON.parse(/\{context: ("[^"]+")/.exec(stdout)?.[1] ?? '');
    for (const file of [
      'Dockerfile',
      'docs/2-clocks.md',
      'package-lock.json',
      'services/node/main.ts',
      'grafana/dashboards/clocks.json',
    ])
      expect(existsSync(join(context, file)), file).toBe(true);
  },
);

it.each(cases)(
  'from the %s source, on Node %i with npm %i, writes a skeleton and checks it',
  async (source, node, npm) => {
    const { run } = await install(source, node, npm);
    const { stdout } = await run('npx', '--no', 'lockstep', 'new', 'bully', 'mine', '--language', 'javascript');
    expect(stdout).toContain('npx lockstep check bully -- node mine/bully.mjs');
    const failure = await run('npx', '--no', '--', 'lockstep', 'check', 'bully', '--', 'node', 'mine/bully.mjs').catch(
      (error) => error,
    );
    expect(failure).toMatchObject({ code: 1, stdout: expect.stringContaining('election.agreement') });
  },
);

it.each(['tarball', 'git'])('from the %s source, gives a Python program its own clock', async (source) => {
  const { folder, run } = await install(source, 24, 12);
  writeFileSync(join(folder, 'clock.py'), 'import time\nprint(time.time())\n');
  const { stdout } = await run('npx', '--no', 'lockstep', 'sockets', 'clock.py', 'clock.py', '--offsets', '0s,1h');
  expect(stdout).toMatch(/^clock #2 \| .*\[\+3[56]\d\d\.\d+ s from clock #1/m);
});

it.each(['tarball', 'git'])(
  'from the %s source, serves the exercises and the chapters',
  { timeout: 600_000 },
  async (source) => {
    const { folder } = await install(source, 24, 12);
    const args = ['node_modules/.bin/lockstep', 'up', '--json', '--console-port', '0', '--port-base', '0'];
    const up = spawn(process.execPath, args, { cwd: folder, env: shell, stdio: ['ignore', 'pipe', 'inherit'] });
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
  },
);

it('runs the cluster in containers, built by the classic builder, and its commands find it', {
  timeout: 900_000,
}, async (test) => {
  const { folder, run } = await install('tarball', 24, 12);
  const version = `installed-${process.pid}`;
  const settings = {
    COMPOSE_PROJECT_NAME: `lockstep-${version}`,
    LOCKSTEP_VERSION: version,
    CONSOLE_PORT: 0,
    PROMETHEUS_PORT: 0,
    GRAFANA_PORT: 0,
  };
  const lines = Object.entries(settings).map(([name, value]) => `${name}=${value}\n`);
  writeFileSync(join(folder, '.env'), lines.join(''));
  writeFileSync(join(folder, 'compose.yml'), (await run('npx', '--no', 'lockstep', 'compose')).stdout);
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

it.each(cases)(
  'from the %s source, on Node %i with npm %i, prints the help, and completes a command',
  async (source, node, npm) => {
    const { run } = await install(source, node, npm);
    const lockstep = async (...args) => (await run('node', 'node_modules/.bin/lockstep', ...args)).stdout;
    expect(await lockstep('help')).toContain('Getting started:');
    expect(await lockstep('completion', 'bash', '--line=lockstep up --mode s')).toBe('none\ns\nsafe\n');
  },
);

/** npm 11.19 passes `allow-scripts` to scripts as a variable, and refuses that variable. Node 20 comes with npm 10. */
it.each([
  [20, '10'],
  [20, '11.19'],
  [22, '12'],
  [24, '12'],
])(
  'a fresh clone works on Node %i with npm %s, for a user whose settings have allow-scripts',
  { timeout: 600_000 },
  async (node, npm) => {
    const [clone, settings, usual] = [
      join(scratch, `clone-${node}-${npm}`),
      join(scratch, 'npmrc'),
      join(homedir(), '.npmrc'),
    ];
    writeFileSync(settings, `${existsSync(usual) ? readFileSync(usual, 'utf8') : ''}\nallow-scripts=esbuild\n`);
    await shellIn(scratch)('git', 'clone', '--depth', '1', `${pathToFileURL(checkout)}`, clone);
    const run = shellIn(clone, [await toolsOf(node, npm)], { npm_config_userconfig: settings });
    expect((await run('npm', 'start', '--', '--help')).stderr).toContain('they are not installed yet');
    const files = readdirSync(join(clone, 'node_modules'), { recursive: true, withFileTypes: true }).filter(
      (entry) => entry.isFile() && !entry.parentPath.includes(join('node_modules', '.cache')),
    );
    expect(files.length).toBeLessThanOrEqual(4_500);
    // Node itself loads a golden test, so that test fails on a Node without TypeScript.
    const tested = await run('npm', 'test', '--', 'test/project/lockfile.test.ts', 'logical-time.golden');
    expect(tested.stderr).toContain('tools for development');
    expect((await run('npm', 'start', '--', '--help')).stderr).not.toContain('Installing');
    expect(existsSync(join(clone, 'node_modules/.bin/vitest'))).toBe(true);
    await run('npm', 'ci');
    expect(existsSync(join(clone, 'node_modules/.bin/node'))).toBe(node < 24);
    expect((await run('npx', '-c', 'node --version')).stdout).toMatch(/^v24\./);
    const started = await run('npm', 'start', '--', '--help');
    expect(started.stdout).toContain('--console-port');
    expect(started.stderr).not.toContain('Installing');
  },
);

it('pins the checksum that the registry has for the Node of Windows, and of both kinds of Linux and Mac', async () => {
  expect(Object.keys(pins)).toHaveLength(5);
  for (const [name, { version, checksum }] of Object.entries(pins)) {
    const { stdout } = await shellIn(scratch)('npm', 'view', `${name}@${version}`, 'dist.integrity');
    expect(stdout.trim(), name).toBe(checksum);
  }
});
