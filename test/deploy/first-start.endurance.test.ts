/** The first start in a clone, also on a Node that is too old, and with broken downloads. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { readProject } from '../../services/installer/inspect.cjs';
import { describeSystem, listNativeTools, nameOf } from '../../services/installer/native-packages.cjs';
import { selectBuildPackages } from '../../services/installer/select-packages.cjs';
import { checkout, cloneOn, scratch, supportedNode } from '../helpers/endurance/clone.ts';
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

const installing = /Installing/;
/** Node itself loads a golden test, and Vite loads the other. */
const testSample = ({ run }) => run('npm', 'test', '--', 'test/project/lockfile.test.ts', 'logical-time.golden');

async function askDoctor({ run }) {
  const { stdout } = await run('node', 'services/lab/lockstep.cjs', 'doctor', '--json').catch((failed) => failed);
  return JSON.parse(stdout).checks.find(({ what }) => what === 'page');
}

/** npm 11.19 passes `allow-scripts` to scripts as a variable, and refuses that variable. */
function writeSettings(): string {
  const usual = join(homedir(), '.npmrc');
  const path = join(scratch, 'npmrc');
  writeFileSync(path, `${existsSync(usual) ? readFileSync(usual, 'utf8') : ''}\nallow-scripts=esbuild\n`);
  return path;
}

it('on Node 20, npm start says which Node it needs, and installs nothing', async () => {
  const clone = await cloneOn('20');
  const output = expect.stringContaining('Lockstep needs Node 26 or newer');
  expect(await start(clone)).toEqual({ hasCluster: false, hasWebUi: false, output });
  expect(existsSync(join(clone.cwd, 'node_modules'))).toBe(false);
});

/** These tests share a clone, and run in order. */
describe('for a user whose settings have allow-scripts', () => {
  let clone;
  beforeAll(async () => {
    clone = await cloneOn(supportedNode, { npm_config_userconfig: writeSettings() });
  });

  it('npm start serves the web UI with at most 4,500 files, and installs only once', async () => {
    expect(await expectWebUi(clone)).toContain('they are not installed yet');
    const files = readdirSync(join(clone.cwd, 'node_modules'), { recursive: true, withFileTypes: true }).filter(
      (entry) => entry.isFile() && !entry.parentPath.includes(join('node_modules', '.cache')),
    );
    expect(files.length).toBeLessThanOrEqual(4_500);
    expect(await expectWebUi(clone)).not.toMatch(installing);
  });

  it('a sample of npm test passes, and npm start keeps its tools', async () => {
    expect((await testSample(clone)).stderr).toContain('tools for development');
    expect((await clone.run('npm', 'start', '--', '--help')).stderr).not.toMatch(installing);
    expect(existsSync(join(clone.cwd, 'node_modules/.bin/vitest'))).toBe(true);
  });

  it("the user's own npm ci leaves nothing to install", async () => {
    await clone.run('npm', 'ci');
    expect(await expectWebUi(clone)).not.toMatch(installing);
    expect((await testSample(clone)).stderr).not.toMatch(installing);
  });
});

describe('with a registry that resets a download', () => {
  const { lockfile } = selectBuildPackages(readProject(checkout));
  const [name] = listNativeTools(lockfile, describeSystem()).flatMap((tool) => tool.natives.map(nameOf));
  const cache = join(scratch, 'whole-cache');
  beforeAll(async () => {
    const { run } = await cloneOn(supportedNode, { npm_config_cache: cache });
    await run('npm', 'start', '--', '--help');
  });

  async function cloneWithResets(resetsLeft, variables = {}) {
    const { url, state, close } = await startWeakRegistry(lockfile, cache);
    onTestFinished(close);
    Object.assign(state, { name, resetsLeft });
    const clone = await cloneOn(supportedNode, {
      npm_config_registry: url,
      npm_config_noproxy: '127.0.0.1',
      npm_config_cache: mkdtempSync(join(scratch, 'cache-')),
      ...variables,
    });
    return { clone, state };
  }

  it('once, npm start serves the web UI, even with settings that would change what npm installs', async () => {
    const settings = { engine_strict: 'true', install_strategy: 'linked', os: 'win32', cpu: 'arm', omit: 'optional' };
    const variables = Object.entries(settings).map(([setting, value]) => [`npm_config_${setting}`, value]);
    const { clone, state } = await cloneWithResets(1, Object.fromEntries(variables));
    await expectWebUi(clone);
    expect(await expectWebUi(clone)).not.toMatch(installing);
    expect(state.resets).toBe(1);
    expect(state.bytes).toBeLessThanOrEqual(35e6);
  });

  it('every time, the cluster starts, and says why it has no web UI', async () => {
    const { clone, state } = await cloneWithResets(Number.POSITIVE_INFINITY);
    const output = expect.stringContaining(`the web UI could not be built: the build tools lack ${name}`);
    expect(await start(clone)).toEqual({ hasCluster: true, hasWebUi: false, output });
    expect(await askDoctor(clone)).toMatchObject({ is: 'problem', says: expect.stringContaining(name) });
    state.resetsLeft = 0;
    await expectWebUi(clone);
    expect(await askDoctor(clone)).toMatchObject({ is: 'ok' });
  });
});
