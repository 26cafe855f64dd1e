/**
 * Raymond's token is passed only to a reachable neighbour that requested it, and only from outside the critical
 * section.
 */
import { expect, it } from 'vitest';
import { type Context, noNodes } from '../../../../../shared/algorithms/locks/lock.ts';
import { raymond } from '../../../../../shared/algorithms/locks/raymond/raymond.ts';
import { nodeId } from '../../../../../shared/core/protocol.ts';
import type { MonoTime } from '../../../../../shared/core/time.ts';

const [self, neighbour] = [nodeId(1), nodeId(2)];
const contextIn = (phase: Context['phase'], isReachable: boolean): Context => ({
  phase,
  request: 1,
  leader: undefined,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => isReachable,
});

it.each([
  ['idle', true, 1],
  ['idle', false, 0],
  ['held', true, 0],
] as const)(
  'in phase %s, with the neighbour reachable: %s, sends the token %i times',
  (phase, isReachable, tokensSent) => {
    const lock = raymond('binary');
    const [, ...effects] = lock.receive(
      lock.init(self, [neighbour], self),
      neighbour,
      { kind: 'raymond.request' },
      contextIn(phase, isReachable),
    );
    expect(effects.filter((effect) => 'to' in effect && effect.message.kind === 'raymond.token')).toHaveLength(
      tokensSent,
    );
  },
);

it('sends its neighbour one request for all queued requests', () => {
  const lock = raymond('binary');
  const [requesting, ...first] = lock.request(
    lock.init(self, [neighbour, nodeId(3)], neighbour),
    1,
    contextIn('wanted', true),
  );
  const [, ...second] = lock.receive(requesting, nodeId(3), { kind: 'raymond.request' }, contextIn('wanted', true));
  expect([first.length, second.length]).toEqual([1, 0]);
});
