/** Tests the lock structures that the topology draws: quorums, trees and rings. */

import { describe, expect, it } from 'vitest';
import { quorumOf, ringsOf, treeOf } from '../../../../../services/web/components/network-graph/structure.ts';
import { mutexDefaults } from '../../../../../shared/algorithms/locks/config.ts';
import { nodeId } from '../../../../../shared/core/protocol.ts';
import { catalogue } from '../../../../../shared/runtime/node/catalogue.ts';
import { structureOf } from '../../../../../shared/runtime/view.ts';

const members = [5, 3, 1, 2, 4].map(nodeId);
const hello = { structure: structureOf(mutexDefaults, members) };
const runs = (mutex: 'maekawa' | 'raymond' | 'central') => ({
  setup: { number: 0, election: 'bully', mode: 'classic', clock: 'berkeley', discipline: 'strip', mutex } as const,
});

describe('the structure of a lock', () => {
  it('is a grid row and column for each member, and any two quorums intersect', () => {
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

it('draws a ring for the ring algorithms', () => {
  const onRing = Object.keys(catalogue).filter((name) => catalogue[name]?.topology === 'ring');
  expect(onRing).toEqual(expect.arrayContaining(['token-ring', 'ring', 'chang-roberts', 'hirschberg-sinclair']));
  expect(onRing).not.toContain('bully');
});

it('has the configured ring for an election, and the ring in order of id for a lock', () => {
  const cluster = members.map((id) => ({ id, name: `p${id}`, role: 'member' }));
  const rings = (election, mutex, ring) =>
    ringsOf({ setup: { election, mutex } }, { cluster, ring }).map((ids) => ids.join(''));
  expect(rings('bully', 'central', members)).toEqual([]);
  expect(rings('ring', 'token-ring', members)).toEqual(['53124', '12345']);
  expect(rings('ring', 'token-ring', undefined)).toEqual(['12345']);
});
