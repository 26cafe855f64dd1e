/** What the stage draws of a lock's structure: who is asked, and along which edges. */

import { describe, expect, it } from 'vitest';
import { setCatalogue } from '../../../../../services/web/text/algorithms.ts';
import { hullOf, hullPath } from '../../../../../services/web/topology/hull.ts';
import { quorumOf, treeOf } from '../../../../../services/web/topology/structure.ts';
import { mutexDefaults } from '../../../../../shared/locks/config.ts';
import { catalogue } from '../../../../../shared/node/catalogue.ts';
import { nodeId } from '../../../../../shared/protocol.ts';
import { structureOf } from '../../../../../shared/view.ts';

setCatalogue(catalogue);

const members = [5, 3, 1, 2, 4].map(nodeId);
const hello = { structure: structureOf(mutexDefaults, members) };
const runs = (mutex: 'maekawa' | 'raymond' | 'central') => ({
  setup: { number: 0, election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex } as const,
});

describe('the structure of a lock', () => {
  it('is a row and a column of the grid for each member, of which any two meet', () => {
    expect(hello.structure.quorums[1]).toEqual([1, 2, 3, 4]);
    const quorums = Object.values(hello.structure.quorums);
    for (const a of quorums) for (const b of quorums) expect(a.some((id) => b.includes(id))).toBe(true);
  });

  it('is a tree that joins all members', () => {
    expect(hello.structure.tree).toEqual([
      [1, 2],
      [1, 3],
      [2, 4],
      [2, 5],
    ]);
  });

  it('shows only while that lock runs', () => {
    expect(quorumOf(runs('maekawa'), hello, 1)).toEqual([1, 2, 3, 4]);
    expect(quorumOf(runs('central'), hello, 1)).toEqual([]);
    expect(treeOf(runs('raymond'), hello)).toHaveLength(4);
    expect(treeOf(runs('maekawa'), hello)).toEqual([]);
  });
});

it('draws a ring for the algorithms that go round', () => {
  const round = Object.keys(catalogue).filter((name) => catalogue[name]?.topology === 'ring');
  expect(round).toEqual(expect.arrayContaining(['token-ring', 'ring', 'chang-roberts', 'hirschberg-sinclair']));
  expect(round).not.toContain('bully');
});

describe('a hull', () => {
  it('goes round the outermost points', () => {
    const square = [0, 10].flatMap((x) => [0, 10].map((y) => ({ x, y })));
    expect(new Set(hullOf([{ x: 5, y: 5 }, ...square, { x: 5, y: 0 }]))).toEqual(new Set(square));
  });

  it('is a line, or a point, where there are no more', () => {
    expect(hullPath([{ x: 1, y: 2 }])).toBe('M1.0 2.0Z');
    expect(hullPath([])).toBe('');
  });
});
