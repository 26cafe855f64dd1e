import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import {
  copyReleasedFolder,
  hashFiles,
  releasedHashes,
  releasedStore,
  sha256,
  storeRelease,
} from '../helpers/released-files.ts';
import { temporaryFolder } from '../helpers/run-command.ts';

it('every released file is stored unchanged, and exactly once', () => {
  const stored = [...hashFiles(releasedStore)].filter(([name]) => !/\/(?:SHA256SUMS|\.DS_Store)$/.test(`/${name}`));
  expect(stored.filter(([name, hash]) => releasedHashes.get(name.normalize()) !== hash)).toEqual([]);
  expect(stored.map(([, hash]) => hash).toSorted()).toEqual([...new Set(releasedHashes.values())].toSorted());
});

it('a new release lists all its files, stores only new content, and replaces no release', () => {
  const store = temporaryFolder();
  const source = copyReleasedFolder('fe395f69/handouts', temporaryFolder());
  const listOf = (commit: string): string => readFileSync(join(store, commit, 'SHA256SUMS'), 'utf8');
  expect(storeRelease('first', source, store)).toHaveLength(3);
  for (const name of ['a b.txt', 'copy.txt']) writeFileSync(join(source, name), 'new');
  expect(storeRelease('second', source, store)).toEqual(['a b.txt']);
  expect([...hashFiles(join(store, 'second')).keys()]).toEqual(['SHA256SUMS', 'a b.txt']);
  expect(listOf('second')).toBe(`${sha256('new')}  a b.txt\n${sha256('new')}  copy.txt\n${listOf('first')}`);
  expect(() => storeRelease('first', source, store)).toThrow('already stored');
});
