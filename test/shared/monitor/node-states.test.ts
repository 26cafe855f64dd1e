import { expect, it, vi } from 'vitest';
import { NodeStates } from '../../../shared/monitor/node-states.ts';

it.each([
  [150, 150],
  [50, 200],
])('a node that was paused at 100, last resumed at %i and is heard at 200, runs since %i', (resumedUs, sinceUs) => {
  const node = { state: 'paused', stateSinceUs: 100, resumedUs };
  new NodeStates(undefined, false, vi.fn()).set(node, 'running', 200);
  expect(node.stateSinceUs).toBe(sinceUs);
});
