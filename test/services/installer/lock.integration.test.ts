/** Several installations in one folder. The mock of npm waits until the test lets it go on. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it, onTestFinished } from 'vitest';
import {
  clone,
  createClone,
  didNothing,
  has,
  install,
  installCommand,
  remove,
  removeClone,
  write,
} from '../../helpers/unit/mock-clone.ts';

const claims = 'node_modules/.staging-lockstep';
const listClaims = () => readdirSync(join(clone, claims));

beforeEach(() => {
  createClone();
  remove('node_modules');
  write('real-npm.js', readFileSync(join(clone, 'npm-cli.js'), 'utf8'));
  write(
    'npm-cli.js',
    `const exists = (name) => require('fs').existsSync(__dirname + '/' + name);
    if (process.argv[2] === 'ci') console.error('npm has started as', process.pid);
    const timer = setInterval(() => {
      if (process.argv[2] === 'ci' && exists('hold')) return;
      clearInterval(timer);
      require('./real-npm.js');
    }, 10);`,
  );
});
afterEach(removeClone);

function startInstall(options = {}) {
  const child = spawn(...installCommand(options));
  onTestFinished(() => void child.kill());
  let output = '';
  child.stderr.on('data', (text) => (output += text));
  return { child, output: () => output, status: once(child, 'exit').then(([code]) => code) };
}

it('lets the others wait for the first, and then install only what is still missing', async () => {
  write('hold', '');
  const first = startInstall();
  await expect.poll(first.output).toContain('npm has started');
  const others = [startInstall(), startInstall({ script: 'test' })];
  for (const { output } of others) await expect.poll(output).toContain('Waiting for another command');
  // A waiting installation would remove a claim without a heartbeat.
  const claim = listClaims().find((name) => name.startsWith(`${first.child.pid}-`));
  const readHeartbeat = () => JSON.parse(readFileSync(join(clone, claims, claim, 'heartbeat.json'), 'utf8')).at;
  await expect.poll(readHeartbeat).toBeGreaterThan(Date.now());
  remove('hold');
  expect(await Promise.all([first, ...others].map(({ status }) => status))).toEqual([0, 0, 0]);
  expect(others[0].output()).not.toContain('Installing');
  expect([has('a/code'), has('@tools/lint/code'), listClaims()]).toEqual([true, true, []]);
});

it('installs once if several start at the same moment', async () => {
  const all = Array.from({ length: 4 }, () => startInstall());
  expect(await Promise.all(all.map(({ status }) => status))).toEqual([0, 0, 0, 0]);
  expect(all.filter(({ output }) => output().includes('Installing'))).toHaveLength(1);
  expect(install()).toMatchObject(didNothing);
});

it('does not wait for an installation that was killed', async () => {
  write('hold', '');
  const killed = startInstall();
  await expect.poll(killed.output).toMatch(/npm has started as \d+\n/);
  killed.child.kill('SIGKILL');
  await killed.status;
  process.kill(Number(/started as (\d+)/.exec(killed.output())[1]), 'SIGKILL');
  remove('hold');
  expect(install()).toMatchObject({ status: 0, stderr: expect.not.stringContaining('Waiting') });
  expect([has('a/code'), listClaims()]).toEqual([true, []]);
});

it('removes a claim whose process id now belongs to another program, and what 0.8.0 left behind', () => {
  write(`${claims}/${process.pid}-abcdef/heartbeat.json`, { at: 1 });
  write(`${claims}/node_modules/a/package.json`, {});
  write('mocks.cjs', `${readFileSync(join(clone, 'mocks.cjs'), 'utf8')}\nAtomics.wait = () => {};`);
  expect(install()).toMatchObject({ status: 0, stderr: expect.stringMatching(/^Waiting.*\nInstalling/) });
  expect([has('a/code'), listClaims()]).toEqual([true, []]);
});
