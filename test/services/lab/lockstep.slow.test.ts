/** The entry script. Any version of Node must be able to run it, at least to report what is missing. */
import { spawn, spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { hasSignals } from '../../../services/common/platform.ts';

const sources = fileURLToPath(new URL('../../../services', import.meta.url));

const packages = ['commander/x', '.package-lock.json'];

let checkout: string;
beforeEach(() => {
  checkout = mkdtempSync(join(tmpdir(), 'lockstep-entry-'));
  for (const name of ['lab/lockstep.cjs', 'installer/requirements.cjs'])
    cpSync(join(sources, name), join(checkout, 'services', name));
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

function start(...on: Parameters<typeof commandOn>): { readonly status: number | null; readonly output: string } {
  const { status, stdout, stderr } = spawnSync(process.execPath, commandOn(...on), { encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

it.each(['8.17.0', '24.24.0', '25.9.0'])('on Node %s, says in one line which Node it needs', (node) => {
  const output = `Lockstep needs Node 26 or newer, not ${node}. Install Node from nodejs.org, or use Docker.\n`;
  expect(start(node, ...packages)).toEqual({ status: 78, output });
});

it("names an older Node in node_modules, which hides the user's", () => {
  const args = commandOn('24.24.0', ...packages);
  const hidden = join(checkout, 'node_modules/.bin/node');
  appendFileSync(args[1], `process.execPath = ${JSON.stringify(hidden)};`);
  const { stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' });
  expect(stderr).toContain(`This Node is ${hidden}. Delete that node_modules folder`);
});

it('reports a package that was installed without being built', () => {
  rmSync(join(checkout, 'services/lab/main.ts'));
  expect(start('26.0.0')).toEqual({
    status: 78,
    output: expect.stringContaining('install it again without --ignore-scripts'),
  });
});

it.runIf(hasSignals)('exits with the shell in which npm ran it', async () => {
  const trace = join(checkout, 'trace');
  const main = [
    `const record = (what) => require('node:fs').appendFileSync(${JSON.stringify(trace)}, what);`,
    `process.on('SIGTERM', () => { record('ends'); process.exit(); });`,
    `setInterval(() => undefined, 1_000);`,
    `record('runs ');`,
  ];
  writeFileSync(join(checkout, 'services/lab/main.ts'), main.join('\n'));
  const env = { ...process.env, npm_lifecycle_event: 'start' };
  const shell = spawn('/bin/sh', ['-c', '"$@" & wait', 'sh', process.execPath, ...commandOn('26.0.0', ...packages)], {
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
  expect(start('26.0.0', ...packages)).toEqual({ status: 0, output: 'runs' }));

it('refuses a Node that cannot run TypeScript, which the packed package does not need', () => {
  const run = () =>
    spawnSync(process.execPath, ['--no-strip-types', ...commandOn('26.0.0', ...packages)], {
      encoding: 'utf8',
    });
  writeFileSync(join(checkout, 'services/lab/main.ts'), 'process.stdout.write("runs" as string);');
  expect(run()).toMatchObject({ status: 78, stderr: expect.stringMatching(/cannot run TypeScript.*nodejs.org/) });
  rmSync(join(checkout, 'services/lab/main.ts'));
  mkdirSync(join(checkout, 'dist/program/services/lab'), { recursive: true });
  writeFileSync(join(checkout, 'dist/program/services/lab/main.js'), 'process.stdout.write("packed");');
  expect(run()).toMatchObject({ status: 0, stdout: 'packed' });
});
