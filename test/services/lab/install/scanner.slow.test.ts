/** The whole installer, while a virus scanner holds its files. */
import { appendFileSync, globSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import {
  clone,
  createClone,
  has,
  install,
  ownNode,
  pinned,
  publishNode,
  readOwnNode,
  remove,
  removeClone,
  write,
} from '../../../helpers/unit/mock-clone.ts';

/** Each path that matches is refused for `ms` after the first attempt to rename or remove it. Waits take no time. */
const hold = (pattern: RegExp, ms: number): void =>
  write(
    'scanner.cjs',
    `const fs = require('fs');
    const heldSince = new Map();
    let now = 0;
    Atomics.wait = (cell, index, value, waitMs) => { now += waitMs; };
    for (const call of ['rename', 'unlink', 'rmdir']) {
      const real = fs[call + 'Sync'];
      fs[call + 'Sync'] = (file, ...rest) => {
        if (!heldSince.has(file)) heldSince.set(file, now);
        if (!${pattern}.test(file) || now >= heldSince.get(file) + ${ms}) return real(file, ...rest);
        throw Object.assign(new Error('EBUSY: ' + call), { code: 'EBUSY' });
      };
    }`,
  );
const stopScanner = (): void => write('scanner.cjs', '');
const newProgram = /new-\d+-node/;
const listLeftovers = (): readonly string[] =>
  globSync(['node_modules/.bin/new-*', 'node_modules/.staging-lockstep/*'], { cwd: clone });

beforeEach(() => {
  createClone();
  appendFileSync(join(clone, 'mocks.cjs'), "require('./scanner.cjs');");
  remove(ownNode);
});
afterEach(removeClone);

it.each([
  ['a fresh clone', () => remove('node_modules')],
  [
    'a clone with an old Node and old packages',
    () => {
      write(ownNode, 'v24.11.0');
      write('node_modules/a/package.json', { version: '0.1.0' });
    },
  ],
])('installs in %s, although every file is held for a moment', (_, prepare) => {
  prepare();
  hold(/./, 300);
  expect(install()).toMatchObject({ status: 0 });
  expect([readOwnNode(), has('a/code'), listLeftovers()]).toEqual([pinned, true, []]);
});

it.each(['20.20.2', '24.21.0'])('keeps at most one failed download, which a start on Node %s removes', (node) => {
  hold(newProgram, Infinity);
  for (const _ of [1, 2]) {
    expect(install()).toMatchObject({ status: 78, stderr: expect.stringContaining('EBUSY: rename') });
    const leftovers = listLeftovers();
    expect(leftovers).toHaveLength(1);
    const [scanned] = newProgram.exec(leftovers[0]);
    hold(new RegExp(`(?!${scanned})${newProgram.source}`), Infinity);
  }
  stopScanner();
  expect([install({ node }).status, listLeftovers()]).toEqual([0, []]);
});

it('says why a held download does not run', () => {
  publishNode('GLIBC_2.28 not found');
  hold(newProgram, Infinity);
  expect(install()).toMatchObject({ status: 78, stderr: expect.stringContaining('GLIBC_2.28') });
});

it('succeeds although its temporary files stay held, and removes them at the next start', () => {
  write('node_modules/a/package.json', { version: '0.1.0' });
  hold(/\.tgz$|project.package\.json$/, Infinity);
  expect([install().status, readOwnNode()]).toEqual([0, pinned]);
  expect(listLeftovers()).not.toEqual([]);
  stopScanner();
  expect([install().status, listLeftovers()]).toEqual([0, []]);
});
