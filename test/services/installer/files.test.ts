import fs from 'node:fs';
import { basename, join } from 'node:path';
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { mergeFolder } from '../../../services/installer/files.cjs';
import { clone, createClone, removeClone, write } from '../../helpers/unit/mock-clone.ts';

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

it('copies package.json last, and replaces no file of a running cluster', () => {
  for (const path of ['from/package.json', 'from/z/code', 'from/in-use', 'to/in-use']) write(path, path);
  refuse('renameSync', 'EPERM');
  const copy = vi.spyOn(fs, 'copyFileSync');
  mergeFolder(at('from'), at('to'));
  expect(copy.mock.calls.map(([from]) => basename(from))).toEqual(['code', 'package.json']);
});
