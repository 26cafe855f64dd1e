import { expect, it } from 'vitest';
import { hashFiles, releasedHashes, releasedStore } from '../helpers/released-files.ts';

it('every released file is stored unchanged, and exactly once', () => {
  const stored = [...hashFiles(releasedStore)].filter(([name]) => !/\/(?:SHA256SUMS|\.DS_Store)$/.test(`/${name}`));
  expect(stored.filter(([name, hash]) => releasedHashes.get(name.normalize()) !== hash)).toEqual([]);
  expect(stored.map(([, hash]) => hash).toSorted()).toEqual([...new Set(releasedHashes.values())].toSorted());
});
