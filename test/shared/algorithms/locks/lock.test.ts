/** The total order of requests, on which all nodes must agree. */
import { expect, it } from 'vitest';
import { precedes } from '../../../../shared/algorithms/locks/lock.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';

const request = (time: number, node: number) => ({ time, node: nodeId(node) });

it('orders requests by Lamport time, and then by node id', () => {
  const requests = [request(1, 3), request(2, 1), request(2, 2), request(3, 1)];
  const ahead = requests.map((one) => requests.filter((other) => precedes(other, one)).length);
  expect(ahead).toEqual([0, 1, 2, 3]);
});
