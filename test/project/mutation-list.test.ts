/**
 * Reading the lists in `tools/mutation-testing/`. Only `npm run test:mutation` compares their fragments with the sources, so
 * that rewriting a quoted line does not fail `npm test`.
 */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { areas, drawSample, findStale, parseMutations, readMutations } from '../../tools/mutation-testing/list.ts';

const root = join(import.meta.dirname, '../..');

it.each(areas)('%s.txt has mutations, and each replacement differs from its fragment', (area) => {
  const mutations = readMutations(area);
  expect(mutations.length).toBeGreaterThan(0);
  expect(mutations.filter(({ original, replacement }) => original === replacement)).toEqual([]);
});

it('reports a missing file, a missing fragment and an ambiguous fragment', () => {
  const list = '@ shared/absent.ts\n- a\n+ b\n\n@ shared/core/time.ts\n- absent()\n+\n- export\n+ b\n';
  expect(findStale(root, parseMutations(list, 'list'))).toEqual([
    'shared/absent.ts: no such file',
    'shared/core/time.ts: 0 matches of: absent()',
    expect.stringMatching(/^shared\/core\/time\.ts: \d\d+ matches of: export$/),
  ]);
});

it.each([
  ['- a\n+ b', 1],
  ['@ a.ts\n- a\n- b\n+ c', 2],
  ['@ a.ts\n+ b', 2],
  ['@ a.ts\n- a\n+ b\n-c\n+ d', 4],
])('rejects the malformed list %j at line %i', (text, line) =>
  expect(() => parseMutations(text, 'list')).toThrow(`list:${line}: expected`),
);

it('draws a sample without repeats that depends on the seed alone', async () => {
  const items = Array.from({ length: 300 }, (_, i) => i);
  expect(new Set(await drawSample(items, 30, 1)).size).toBe(30);
  expect(await drawSample(items, 30, 1)).toEqual(await drawSample(items, 30, 1));
  expect(await drawSample(items, 30, 2)).not.toEqual(await drawSample(items, 30, 1));
  expect(await drawSample(items, 301, 1)).toEqual(items);
});
