/** Tests the wait-for graph and deadlock detection. */
import { expect, it } from 'vitest';
import { deadlockedNodes, waitEdgesOf } from '../../../../../services/web/data/analysis/wait-for-graph.ts';
import type { MutexView } from '../../../../../shared/monitor/frames/live-frames.ts';
import { nodeView } from '../../../../helpers/unit/frames.ts';

const wants = (...waitingFor: readonly string[]): MutexView => ({
  state: 'wanted',
  entries: 0,
  waitingFor,
  token: null,
});
const node = (id: number, name: string, mutex: MutexView) => ({ ...nodeView(name), id, mutex });
const waiting = [
  node(1, 'kmc', wants('mit', 'kmc')),
  node(2, 'mit', wants('tapmi')),
  node(3, 'tapmi', wants('kmc')),
  node(4, 'sols', wants('kmc')),
];
const since = () => 0;

it('has an edge to each other node whose reply is missing', () => {
  expect(waitEdgesOf(waiting).map((wait) => wait.join(' '))).toEqual(['kmc mit', 'mit tapmi', 'tapmi kmc', 'sols kmc']);
});

it('has no edge from a node to itself, or from one that is inside', () => {
  const alone = [
    node(1, 'kmc', wants('kmc')),
    node(2, 'mit', wants()),
    node(3, 'tapmi', { ...wants(), state: 'held' }),
  ];
  expect(waitEdgesOf(alone)).toEqual([]);
});

it('finds the nodes on a cycle once they have waited a while', () => {
  expect([...deadlockedNodes(waiting, since, 2_000_000)]).toEqual(['kmc', 'mit', 'tapmi']);
  expect(deadlockedNodes(waiting, since, 500_000).size).toBe(0);
});

it('finds no deadlock while a node is in the critical section', () => {
  const inside = node(5, 'master', { state: 'held', entries: 1, waitingFor: [], token: null });
  expect(deadlockedNodes([...waiting, inside], since, 2_000_000).size).toBe(0);
});
