import { expect, it, vi } from 'vitest';
import { NodeStream } from '../../../shared/monitor/nodes/node-stream.ts';

it('gives the checkers a late event at their own time, and says when it happened', () => {
  const node = { id: 1, name: 'kmc', role: 'member', state: 'running', connected: true, stateSinceUs: 0 };
  const stream = new NodeStream(node, new Proxy({}, { get: () => vi.fn() }));
  const events = [
    { kind: 'node.started', trueUs: 10 },
    { kind: 'berkeley.sampled', trueUs: 90 },
    { kind: 'berkeley.sampled', trueUs: 150 },
  ].map((event, i) => ({ ...event, node: 1, incarnation: 1, seq: i + 1 }));
  stream.addEvent(events[0]);
  stream.take(0, 100, true);
  for (const event of events.slice(1)) stream.addEvent(event);
  expect(stream.take(100, 200, true).filter(({ kind }) => kind === 'berkeley.sampled')).toEqual([
    { ...events[1], trueUs: 100, happenedUs: 90 },
    events[2],
  ]);
});
