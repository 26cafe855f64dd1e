import fs from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { mergeFolder, moveFile, remove, removeUnlessInUse } from '../../../../services/lab/install/files.cjs';
import { clone, createClone, removeClone, write } from '../../../helpers/unit/mock-clone.ts';

beforeEach(createClone);
afterEach(() => {
  vi.restoreAllMocks();
  removeClone();
});

const at = (path) => join(clone, path);
const refuse = (operation, code) =>
  vi.spyOn(fs, operation).mockImplementation(() => {
    throw Object.assign(new Error(code), { code });
  });

it('reports a file that it cannot remove, unless a later run can remove it', () => {
  refuse('unlinkSync', 'EBUSY');
  expect(() => remove(at('node_modules'))).toThrow('EBUSY');
  expect(() => removeUnlessInUse(at('node_modules'))).not.toThrow();
});

it('moves a file to another drive, and reports any other refusal', () => {
  write('a', 'text');
  refuse('renameSync', 'EXDEV');
  moveFile(at('a'), at('b'));
  expect([fs.existsSync(at('a')), fs.readFileSync(at('b'), 'utf8')]).toEqual([false, 'text']);
  refuse('renameSync', 'EPERM');
  expect(() => moveFile(at('b'), at('a'))).toThrow('EPERM');
});

it('copies package.json last, and replaces no file of a running cluster', () => {
  for (const path of ['from/package.json', 'from/z/code', 'from/in-use', 'to/in-use']) write(path, path);
  refuse('renameSync', 'EPERM');
  const copy = vi.spyOn(fs, 'copyFileSync');
  mergeFolder(at('from'), at('to'));
  expect(copy.mock.calls.map(([from]) => basename(from))).toEqual(['code', 'package.json']);
});
