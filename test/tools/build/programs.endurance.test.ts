/** The bundled programs, in a folder without sources or node_modules. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';

const folder = mkdtempSync(join(tmpdir(), 'lockstep bundle-'));
const bundleOf = (program) => join(folder, 'dist/program/services', program, 'main.js');
const node = (...args) => execFileSync(process.execPath, args, { encoding: 'utf8' });

beforeAll(() => {
  node('tools/build/programs.ts', folder);
  for (const path of ['package.json', 'services/starter']) cpSync(path, join(folder, path), { recursive: true });
});
afterAll(() => rmSync(folder, { recursive: true }));

it('gives the same result in worker threads as the sources do', () => {
  // A smaller run would stay on the main thread.
  const args = ['compare', '--election', 'bully,ring', '--nodes', '10', '--for', '200s', '--json', '--jobs', '2'];
  expect(node(bundleOf('lab'), ...args)).toBe(node('services/lab/main.ts', ...args));
});

it.each(['node', 'console'])('names the source file and its line after an internal error of the %s', (program) => {
  const breakExit = 'data:text/javascript,process.exit = () => { throw new Error("planted") }';
  const { stderr } = spawnSync(process.execPath, ['--import', breakExit, bundleOf(program)], { encoding: 'utf8' });
  const [, path, line] = /\((services\/\S+\.ts):(\d+):\d+\)/.exec(stderr) ?? expect.fail(stderr);
  expect(path).toBe(`services/${program}/main.ts`);
  expect(readFileSync(path, 'utf8').split('\n')[line - 1]).toContain('process.exit(');
});
