import { expect, it } from 'vitest';
import { findNewestLeader } from '../../../../shared/simulation/simulator/newest-leader.ts';

const member = (id: number, leader: number, number: number) => ({
  spec: { id, name: `p${id}` },
  state: { role: 'member', election: { leadership: { leader, term: { number, node: leader, incarnation: 1 } } } },
});

it('chooses the newest term of a split brain, and not the highest id', () => {
  expect(findNewestLeader([member(1, 1, 2), member(2, 2, 3), member(3, 3, 1)])).toMatchObject({ id: 2, name: 'p2' });
});

it('finds no leader if the members follow a node that is down', () => {
  const down = { spec: { id: 2, name: 'p2' }, state: undefined };
  expect(findNewestLeader([member(1, 2, 1), down])).toBeUndefined();
});
