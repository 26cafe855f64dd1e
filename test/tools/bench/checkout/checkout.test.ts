/** Opening another checkout, and running its commands. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import {
  openCheckout,
  startNode,
  systemEnvironment,
  waitForSuccess,
} from '../../../../tools/bench/checkout/checkout.ts';

function createFolder(files: Record<string, string>): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'lockstep-checkout-')));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
  return folder;
}

const manifest = { name: 'lockstep', bin: { lockstep: 'entry.cjs' }, dependencies: { ws: '1' } };
const cloned = { 'package.json': JSON.stringify(manifest), 'docker-compose.yml': '', 'entry.cjs': '' };
const installed = { ...cloned, 'node_modules/ws/index.js': '' };

it('opens a checkout, also without Git', () => {
  const folder = createFolder(installed);
  expect(openCheckout(folder)).toEqual({ folder, entry: join(folder, 'entry.cjs'), commit: null });
});

it.each([
  ['an empty folder', {}, 'is not a checkout of Lockstep'],
  ['a broken manifest', { ...installed, 'package.json': '{' }, 'is not a checkout of Lockstep'],
  [
    'another project',
    { ...installed, 'package.json': JSON.stringify({ ...manifest, name: 'other' }) },
    'is not a checkout of Lockstep',
  ],
  ['a checkout without dependencies', cloned, /the dependency ws is not installed in .*: run npm ci there/],
])('refuses %s', (_, files, message) => expect(() => openCheckout(createFolder(files))).toThrow(message));

it('refuses a folder that does not exist', () =>
  expect(() => openCheckout(join(createFolder({}), 'gone'))).toThrow('there is no folder'));

it("the user's settings of Lockstep, Node and npm do not reach a measured command", () => {
  const system = { PATH: '/bin', DOCKER_HOST: 'unix:///engine', https_proxy: 'proxy' };
  const settings = {
    HEARTBEAT_MS: '5',
    CONSOLE_PORT: '1',
    NODE_OPTIONS: '--jitless',
    npm_lifecycle_event: 'lab',
    COMPOSE_PROFILES: 'ten',
  };
  expect(systemEnvironment({ ...system, ...settings })).toEqual(system);
});

it('a failed command gives no figure', async () => {
  const entry = "console.error('no ports'); process.exitCode = 1;";
  const checkout = openCheckout(createFolder({ ...installed, 'entry.cjs': entry }));
  await expect(waitForSuccess(checkout, 'up', startNode(checkout, [checkout.entry]))).rejects.toThrow(
    `up failed in ${checkout.folder}: no ports`,
  );
});
