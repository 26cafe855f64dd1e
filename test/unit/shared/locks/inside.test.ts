/** Whoever grants since a moment ago lets nobody in before all have left who said that they are inside: two may be, by the word of others. */
import { expect, it } from 'vitest';
import { central } from '../../../../shared/locks/central/central.ts';
import { type Context, type Lock, noNodes } from '../../../../shared/locks/lock.ts';
import { maekawa } from '../../../../shared/locks/maekawa/maekawa.ts';
import { type NodeId, nodeId } from '../../../../shared/protocol.ts';
import type { MonoTime } from '../../../../shared/time.ts';

const [self, two, three, four] = [1, 2, 3, 4].map(nodeId) as [NodeId, NodeId, NodeId, NodeId];
const here: Context = {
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
])('%s', (name, lock) => {
  let state = lock.init(self, [two, three, four], self);
  const grants = (from: NodeId, word: 'request' | 'release', inside = false): number => {
    const [next, ...effects] = lock.receive(state, from, { kind: `${name}.${word}`, time: from, inside } as never, here);
    state = next;
    return effects.filter((effect) => 'to' in effect && effect.message.kind === `${name}.grant`).length;
  };
  const said = [grants(two, 'request', true), grants(three, 'request', true), grants(four, 'request')];
  expect([...said, grants(two, 'release'), grants(three, 'release')]).toEqual([0, 0, 0, 0, 1]);
});

it('the coordinator of the central lock lets in one at a time, and each once for each request', () => {
  let state = central.init(self, [two, three, four], self);
  const lets = (from: NodeId, word: 'request' | 'release'): readonly NodeId[] => {
    const [next, ...effects] = central.receive(state, from, { kind: `central.${word}`, time: from, inside: false } as never, here);
    state = next;
    return effects.flatMap((effect) => ('to' in effect && effect.message.kind === 'central.grant' ? [effect.to] : []));
  };
  const said = [lets(two, 'request'), lets(three, 'request'), lets(three, 'request')];
  expect(state.queue).toEqual([three]);
  expect([...said, lets(two, 'release'), lets(three, 'release')]).toEqual([[two], [], [], [three], []]);
});
