/** The entry script. Any version of Node must be able to run it, at least to report what is missing. */
import { spawn, spawnSync } from 'node:child_process';
import { copyFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { hasSignals } from '../../../services/common/platform.ts';
import { hasSymbolicLinks } from '../../helpers/platform.ts';

const sources = fileURLToPath(new URL('../../../services/lab', import.meta.url));

let checkout: string;
beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'lockstep-entry-'));
  mkdirSync(join(checkout, 'services/lab'), { recursive: true });
  for (const name of ['lockstep.cjs', 'download-node.cjs', 'held-files.cjs', 'requirements.cjs'])
    copyFileSync(join(sources, name), join(checkout, 'services/lab', name));
  writeFileSync(join(checkout, 'services/lab/main.ts'), 'process.stdout.write("runs");');
});
afterEach(() => rmSync(checkout, { recursive: true, maxRetries: 5 }));

/** Installs these package files, and returns the arguments that run the script as if on this version of Node. */
function commandOn(node: string, ...installed: readonly string[]): readonly string[] {
  for (const path of installed) {
    mkdirSync(dirname(join(checkout, 'node_modules', path)), { recursive: true });
    writeFileSync(join(checkout, 'node_modules', path), '');
  }
  const other = join(checkout, 'other.cjs');
  writeFileSync(other, `Object.defineProperty(process.versions, 'node', { value: '${node}' });`);
  return ['--require', other, join(checkout, 'services/lab/lockstep.cjs')];
}

const nodeName = basename(process.execPath);
/** A hard link cannot lead to another drive, and Windows cannot delete one to a running program. */
const linkNode = hasSymbolicLinks ? 'symlinkSync' : 'copyFileSync';

function installNode(): void {
  mkdirSync(join(checkout, 'node_modules/.bin'), { recursive: true });
  ({ symlinkSync, copyFileSync })[linkNode](process.execPath, join(checkout, 'node_modules/.bin', nodeName));
}

function start(...on: Parameters<typeof commandOn>): { readonly status: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, commandOn(...on), { encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

it.each(['8.17.0', '20.20.2'])('on Node %s, says in one line how to get the newer Node if it is missing', (node) => {
  const { status, output } = start(node, 'commander/x');
  expect([status, output.trim().split('\n')]).toEqual([78, [expect.stringContaining('run npm start')]]);
  expect(output).toContain(`Lockstep runs on Node 24 or newer, not on ${node}.`);
});

it('hands over to the Node in node_modules', () => {
  installNode();
  expect(start('8.17.0', 'commander/x')).toEqual({ status: 0, output: 'runs' });
});

it.runIf(hasSignals)('exits with code 130 if the Node in node_modules is interrupted', () => {
  installNode();
  writeFileSync(join(checkout, 'services/lab/main.ts'), 'process.kill(process.pid, "SIGINT");');
  expect(start('8.17.0', 'commander/x')).toEqual({ status: 130, output: '' });
});

it.each(['8.17.0', '24.16.0'])('reports missing packages on %s', (node) => {
  expect(start(node)).toEqual({
    status: 78,
    output: expect.stringMatching(/^The dependencies .* are not installed: run npm start once in .*\n$/),
  });
  expect(start(node).output).toContain('With Docker alone: docker compose run --rm lockstep help');
});

it('reports a package that was installed without being built', () => {
  rmSync(join(checkout, 'services/lab/main.ts'));
  expect(start('24.16.0')).toEqual({
    status: 78,
    output: expect.stringContaining('install it again without --ignore-scripts'),
  });
});

it.runIf(hasSignals).each(['8.17.0', '24.16.0'])('exits with the shell in which npm ran it, on %s', async (node) => {
  installNode();
  const trace = join(checkout, 'trace');
  const main = [
    `const record = (what) => require('node:fs').appendFileSync(${JSON.stringify(trace)}, what);`,
    `process.on('SIGTERM', () => { record('ends'); process.exit(); });`,
    `setInterval(() => undefined, 1_000);`,
    `record('runs ');`,
  ];
  writeFileSync(join(checkout, 'services/lab/main.ts'), main.join('\n'));
  const env = { ...process.env, npm_lifecycle_event: 'start' };
  const shell = spawn('/bin/sh', ['-c', '"$@" & wait', 'sh', process.execPath, ...commandOn(node, 'commander/x')], {
    env,
    stdio: 'ignore',
  });
  const expectTrace = (what: string) =>
    vi.waitFor(() => expect(readFileSync(trace, 'utf8')).toBe(what), { timeout: 15_000 });
  await expectTrace('runs ');
  shell.kill();
  await expectTrace('runs ends');
});

it('runs if everything is installed', () =>
  expect(start('24.16.0', 'commander/x')).toEqual({ status: 0, output: 'runs' }));

it('hands over if Node cannot run TypeScript, which the packed package does not need', () => {
  const run = () =>
    spawnSync(process.execPath, ['--no-experimental-strip-types', ...commandOn('24.21.0', 'commander/x')], {
      encoding: 'utf8',
    });
  writeFileSync(join(checkout, 'services/lab/main.ts'), 'process.stdout.write("runs" as string);');
  expect(run()).toMatchObject({ status: 78, stderr: expect.stringMatching(/cannot run TypeScript.*npm start/) });
  installNode();
  expect(run()).toMatchObject({ status: 0, stdout: 'runs' });
  rmSync(join(checkout, 'services/lab/main.ts'));
  rmSync(join(checkout, 'services/lab/download-node.cjs'));
  mkdirSync(join(checkout, 'dist/program/services/lab'), { recursive: true });
  writeFileSync(join(checkout, 'dist/program/services/lab/main.js'), 'process.stdout.write("packed");');
  expect(run()).toMatchObject({ status: 0, stdout: 'packed' });
});

it('warns of a Node with known bugs, and runs on it if there is no other', () => {
  const windows = join(checkout, 'windows.cjs');
  writeFileSync(windows, "Object.defineProperty(process, 'platform', { value: 'win32' });");
  const args = ['--require', windows, ...commandOn('24.11.0', 'commander/x')];
  expect(spawnSync(process.execPath, args, { encoding: 'utf8' })).toMatchObject({
    status: 0,
    stdout: 'runs',
    stderr: expect.stringMatching(/24.11.0 has known bugs.*nodejs.org/),
  });
});
