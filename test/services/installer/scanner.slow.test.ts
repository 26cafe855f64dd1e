/** The whole installer, while a virus scanner holds its files. */
import { appendFileSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { clone, createClone, has, install, remove, removeClone, write } from '../../helpers/unit/mock-clone.ts';

/** Each path that matches is refused for `ms` after the first attempt to rename or remove it. Waits take no time. */
const hold = (pattern: RegExp, ms: number): void =>
  write(
    'scanner.cjs',
    `const fs = require('fs');
    const heldSince = new Map();
    let now = 0;
    Atomics.wait = (cell, index, value, waitMs) => { now += waitMs; };
    for (const call of ['rename', 'rm']) {
      const real = fs[call + 'Sync'];
      fs[call + 'Sync'] = (file, ...rest) => {
        if (!heldSince.has(file)) heldSince.set(file, now);
        if (!${pattern}.test(file) || now >= heldSince.get(file) + ${ms}) return real(file, ...rest);
        throw Object.assign(new Error('EBUSY: ' + call), { code: 'EBUSY' });
      };
    }`,
  );
const stopScanner = (): void => write('scanner.cjs', '');
const listLeftovers = (): readonly string[] => globSync('node_modules/.staging-lockstep/*', { cwd: clone });

beforeEach(() => {
  createClone();
  appendFileSync(join(clone, 'mocks.cjs'), "require('./scanner.cjs');");
});
afterEach(removeClone);

it.each([
  ['a fresh clone', () => remove('node_modules')],
  ['a clone with old packages', () => write('node_modules/a/package.json', { version: '0.1.0' })],
])('installs in %s, although every file is held for a moment', (_, prepare) => {
  prepare();
  hold(/./, 300);
  expect(install()).toMatchObject({ status: 0 });
  expect([has('a/code'), listLeftovers()]).toEqual([true, []]);
});

it('succeeds although its temporary files stay held, and removes them at the next start', () => {
  write('node_modules/a/package.json', { version: '0.1.0' });
  // A held file also keeps the folders around it.
  hold(/staging-lockstep.[^/\\]+(?:.project.package\.json)?$/, Infinity);
  expect([install().status, has('a/code')]).toEqual([0, true]);
  expect(listLeftovers()).not.toEqual([]);
  stopScanner();
  expect([install().status, listLeftovers()]).toEqual([0, []]);
});
