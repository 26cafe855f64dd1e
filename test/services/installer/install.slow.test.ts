/**
 * `npm start` and `npm test` install the packages if, and only if, node_modules does not match the lockfile. npm is a
 * mock here; test/deploy/first-start.endurance.test.ts uses the real one.
 */
import { appendFileSync, cpSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import {
  clone,
  createClone,
  didNothing,
  foreign,
  has,
  install,
  remove,
  removeClone,
  renameClone,
  write,
} from '../../helpers/unit/mock-clone.ts';

beforeEach(createClone);
afterEach(removeClone);

it('does nothing if all is installed', () => expect(install()).toMatchObject({ status: 0, stdout: '', stderr: '' }));

it.each<[string, () => void]>([
  ['they are not installed yet', () => remove('node_modules')],
  ['the last installation did not finish', () => remove('node_modules/.package-lock.json')],
  [
    'they were installed for another system',
    () => {
      const b = { ...foreign['node_modules/b'], cpu: ['x64'] };
      const a = { version: '1.0.0', optionalDependencies: { b: '1.0.0' } };
      write('package-lock.json', { packages: { '': {}, 'node_modules/a': a, 'node_modules/b': b } });
      write('node_modules/b/package.json', b);
    },
  ],
  [
    'node_modules/a is missing or has another version',
    () => write('node_modules/a/package.json', { version: '0.9.0' }),
  ],
])('installs because %s', (reason, spoil) => {
  spoil();
  expect(install()).toMatchObject({ status: 0, stdout: '', stderr: expect.stringMatching(`${reason}.*\nnpm ci\n$`) });
});

it('installs the tools for npm test but not for npm start, and leaves the files of a running cluster in place', () => {
  remove('node_modules');
  install();
  expect([has('a'), has('@tools')]).toEqual([true, false]);
  write('node_modules/a/in-use', '');
  expect(install({ script: 'test' })).toMatchObject({ status: 0, stderr: expect.stringContaining('npm ci') });
  expect([install({ script: 'lint' }), install()]).toMatchObject([didNothing, didNothing]);
  expect([has('a/in-use'), has('@tools/lint')]).toEqual([true, true]);
  expect(readdirSync(join(clone, 'node_modules/.staging-lockstep'))).toEqual([]);
});

it('keeps the tools, but no old file, when npm start updates the packages', () => {
  write('node_modules/@tools/lint/old', '');
  write('node_modules/a/package.json', { version: '0.9.0' });
  install();
  expect([has('@tools/lint/package.json'), has('@tools/lint/old')]).toEqual([true, false]);
});

it('names the package that was lost, not a tool that was never installed', () => {
  remove('node_modules/a/package.json');
  expect(install({ script: 'test' }).stderr).toContain('node_modules/a is missing');
  expect([has('a'), has('@tools/lint')]).toEqual([true, true]);
});

it('still starts after the download of the tools has failed', () => {
  write('npm-cli.js', 'require("fs").rmSync("node_modules", { recursive: true, force: true }); process.exit(1);');
  expect([install({ script: 'test' }), install()]).toMatchObject([{ status: 78 }, didNothing]);
});

const beforeMovingPackage = (code: string): void =>
  appendFileSync(
    join(clone, 'mocks.cjs'),
    `const fs = require('fs');
    const { renameSync } = fs;
    fs.renameSync = (from, to) => { if (/staging.*node_modules.(?!\\.package-lock)/.test(from)) { ${code} } renameSync(from, to); };`,
  );

it('copies the packages if it cannot rename them', () => {
  beforeMovingPackage("throw Object.assign(new Error('in use'), { code: 'EPERM' });");
  expect([install({ script: 'test' }), install({ script: 'test' })]).toMatchObject([{ status: 0 }, didNothing]);
  expect(has('@tools/lint/package.json')).toBe(true);
});

it('installs again if it was interrupted while it moved the packages', () => {
  beforeMovingPackage("if (process.env.npm_lifecycle_event === 'test') process.exit(130);");
  expect(install({ script: 'test' }).status).toBe(130);
  expect(install()).toMatchObject({ status: 0, stderr: expect.stringContaining('did not finish') });
});

it.each([
  [
    'lists a package that npm has skipped',
    { packages: { 'node_modules/a': {}, 'node_modules/b': { os: ['sunos'], ideallyInert: true } } },
  ],
  ['lists nothing', { packages: {} }],
  ['has another format', { version: 4 }],
  ['is missing', undefined],
])("installs once if npm's own record %s", (_, record) => {
  const file = "'node_modules/.package-lock.json'";
  const change = record === undefined ? `rmSync(${file})` : `writeFileSync(${file}, '${JSON.stringify(record)}')`;
  appendFileSync(join(clone, 'npm-cli.js'), `require('fs').${change};`);
  remove('node_modules/a');
  expect([install(), install()]).toMatchObject([{ status: 0 }, didNothing]);
  expect(has('a/package.json')).toBe(true);
});

it('names a lockfile that it cannot read', () => {
  write('package-lock.json', '<<<<<<< HEAD');
  expect(install()).toMatchObject({ status: 78, stderr: expect.stringMatching(/^.*package-lock.json.*JSON\n$/) });
});

it('stops the script if npm fails, and does not guess the cause', () => {
  remove('node_modules/a');
  write(
    'npm-cli.js',
    'require("fs").rmSync("node_modules", { recursive: true, force: true }); console.error("npm error code ENOSPC"); process.exit(1);',
  );
  const { status, stderr } = install();
  expect([status, stderr]).toEqual([78, expect.stringMatching(/ENOSPC\nThe installation failed/)]);
  expect(stderr).not.toContain('network');
});

it.each(['start', 'test', 'prepare'])('npm %s refuses an older Node in one line, and installs nothing', (script) => {
  remove('node_modules');
  const message = /^Lockstep needs Node 26 or newer, not 24\.24\.0\. Install Node from nodejs\.org.*\n$/;
  expect(install({ script, node: '24.24.0' })).toMatchObject({ status: 78, stderr: expect.stringMatching(message) });
  expect(has('.')).toBe(false);
});

it.each([
  ['Lab #6', 'start', 78, /^Lockstep cannot start.*"#".*Lab #6.*rename.*\n$/],
  ['Lab #6', 'test', 78, /^Lockstep cannot start.*"#".*\n$/],
  ['100%', 'test', 78, /^Lockstep cannot start.*"%".*\n$/],
  ['100%', 'start', 0, /npm ci/],
  ['R&D (é)', 'test', 0, /npm ci/],
])('in the folder %s, npm %s exits with %i', (name, script, status, message) => {
  remove('node_modules');
  renameClone(name);
  expect(install({ script })).toMatchObject({ status, stderr: expect.stringMatching(message) });
});

it('accepts what npm has installed for this checkout', () => {
  for (const name of ['package.json', 'package-lock.json']) cpSync(name, join(clone, name));
  const { packages } = JSON.parse(readFileSync('package-lock.json', 'utf8'));
  for (const folder of Object.keys(packages).filter((each) => existsSync(`${each}/package.json`))) {
    const text = readFileSync(`${folder}/package.json`, 'utf8');
    write(`${folder}/package.json`, text);
    const { main, cpu } = JSON.parse(text);
    if (cpu && main && existsSync(`${folder}/${main}`)) write(`${folder}/${main}`, '');
  }
  cpSync('node_modules/.package-lock.json', join(clone, 'node_modules/.package-lock.json'));
  expect([install(), install({ script: 'test' })]).toMatchObject([didNothing, didNothing]);
});

it('starts in a folder that it cannot write to, if all is installed', () => {
  write('node_modules/.staging-lockstep', 'A file in place of the folder stops root too.');
  expect([install(), install({ args: ['--prepare'] })]).toMatchObject([didNothing, didNothing]);
  remove('node_modules/a');
  expect(install()).toMatchObject({ status: 78, stderr: expect.stringMatching(/EEXIST.*troubleshooting/) });
});
