/** A `lockstep` command in a fresh clone installs the packages first. npm is a mock, and so is the command. */
import { spawnSync } from 'node:child_process';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { clone, createClone, has, remove, removeClone, renameClone, write } from '../../helpers/unit/mock-clone.ts';

beforeEach(() => {
  createClone();
  remove('node_modules');
  const entry = { version: '1.0.0' };
  write('package.json', { devDependencies: { commander: '1.0.0', lint: '1.0.0' }, buildDependencies: ['commander'] });
  write('package-lock.json', { packages: { '': {}, 'node_modules/commander': entry, 'node_modules/lint': entry } });
  write('services/lab/main.ts', `import { readFileSync } from 'node:fs'; process.stdout.write(readFileSync(0));`);
  cpSync('services/lab/lockstep.cjs', join(clone, 'services/lab/lockstep.cjs'));
});
afterEach(removeClone);

const run = (...words: string[]) =>
  spawnSync(process.execPath, [join(clone, 'services/lab/lockstep.cjs'), ...words], {
    encoding: 'utf8',
    input: '{}',
    env: { npm_execpath: join(clone, 'npm-cli.js'), npm_lifecycle_event: 'npx', TEMP: clone },
  });
const installedAndRan = { status: 0, stdout: '{}', stderr: expect.stringContaining('npm ci') };

it('installs once, without the tools for development, and leaves input and output to the command', () => {
  expect(run('check', '--json')).toMatchObject(installedAndRan);
  expect([has('commander'), has('lint')]).toEqual([true, false]);
  expect(run('check', '--json')).toMatchObject({ status: 0, stdout: '{}', stderr: '' });
});

it('repeats an installation that did not finish', () => {
  write('node_modules/commander/package.json', { version: '1.0.0' });
  expect(run('status')).toMatchObject(installedAndRan);
});

it('works in a folder where the web UI cannot be built', () => {
  renameClone('#');
  expect(run('status')).toMatchObject(installedAndRan);
});

it('does not run the command if a download breaks', () => {
  write('broken.json', { 'node_modules/commander': 1 });
  expect(run('status')).toMatchObject({ status: 78, stdout: '', stderr: expect.stringContaining('ECONNRESET') });
});

it('installs for the script of tab completion, but not for a Tab', () => {
  expect(run('completion', 'bash', '--line=lockstep ch')).toMatchObject({ status: 78, stdout: '', stderr: '' });
  expect(has('.')).toBe(false);
  expect(run('completion', 'bash')).toMatchObject(installedAndRan);
});
