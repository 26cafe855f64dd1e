/**
 * A new coordinator or arbiter grants nothing until all nodes that reported being in the critical section have left.
 * Earlier grants may have let in two.
 */
import { expect, it } from 'vitest';
import { central } from '../../../../shared/algorithms/locks/central/central.ts';
import { type Context, type Lock, noNodes } from '../../../../shared/algorithms/locks/lock.ts';
import { maekawa } from '../../../../shared/algorithms/locks/maekawa/maekawa.ts';
import { type NodeId, nodeId } from '../../../../shared/core/protocol.ts';
import type { MonoTime } from '../../../../shared/core/time.ts';

const [self, two, three, four] = [1, 2, 3, 4].map(nodeId) as [NodeId, NodeId, NodeId, NodeId];
const context: Context = {
  phase: 'idle',
  request: 1,
  leader: undefined,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => true,
};

it.each([
  ['central', central as Lock<unknown, { readonly kind: string }>],
  ['maekawa', maekawa((own, others) => [own, ...others], true) as Lock<unknown, { readonly kind: string }>],
])('%s grants only after all reported holders have released the lock', (name, lock) => {
  let state = lock.init(self, [two, three, four], self);
  const countGrants = (from: NodeId, kind: 'request' | 'release', inside = false): number => {
    const [next, ...effects] = lock.receive(
      state,
      from,
      { kind: `${name}.${kind}`, time: from, inside } as never,
      context,
    );
    state = next;
    return effects.filter((effect) => 'to' in effect && effect.message.kind === `${name}.grant`).length;
  };
  const results = [
    countGrants(two, 'request', true),
    countGrants(three, 'request', true),
    countGrants(four, 'request'),
  ];
  expect([...results, countGrants(two, 'release'), countGrants(three, 'release')]).toEqual([0, 0, 0, 0, 1]);
});

it('the coordinator of the central lock grants to one node at a time, and once for each request', () => {
  let state = central.init(self, [two, three, four], self);
  const granteesAfter = (from: NodeId, kind: 'request' | 'release'): readonly NodeId[] => {
    const [next, ...effects] = central.receive(
      state,
      from,
      { kind: `central.${kind}`, time: from, inside: false } as never,
      context,
    );
    state = next;
    return effects.flatMap((effect) => ('to' in effect && effect.message.kind === 'central.grant' ? [effect.to] : []));
  };
  const results = [granteesAfter(two, 'request'), granteesAfter(three, 'request'), granteesAfter(three, 'request')];
  expect(state.queue).toEqual([three]);
  expect([...results, granteesAfter(two, 'release'), granteesAfter(three, 'release')]).toEqual([
    [two],
    [],
    [],
    [three],
    [],
  ]);
});
