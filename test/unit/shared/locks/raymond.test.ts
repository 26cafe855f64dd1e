/** When Raymond's token is handed over: to a neighbour that asked and can be reached, and by a process that is not inside. */
import { expect, it } from 'vitest';
import { type Context, noNodes } from '../../../../shared/locks/lock.ts';
import { raymond } from '../../../../shared/locks/raymond/raymond.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import type { MonoTime } from '../../../../shared/time.ts';

const [self, neighbour] = [nodeId(1), nodeId(2)];
const here = (phase: Context['phase'], isReached: boolean): Context => ({
  phase,
  request: 1,
  leader: undefined,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => isReached,
});

it.each([
  ['idle', true, 1],
  ['idle', false, 0],
  ['held', true, 0],
] as const)('%s, where the neighbour can be reached (%s): %i', (phase, isReached, handed) => {
  const lock = raymond('binary');
  const [, ...effects] = lock.receive(lock.init(self, [neighbour], self), neighbour, { kind: 'raymond.request' }, here(phase, isReached));
  expect(effects.filter((effect) => 'to' in effect && effect.message.kind === 'raymond.token')).toHaveLength(handed);
});

it('asks its neighbour for the token once, for all who have asked', () => {
  const lock = raymond('binary');
  const [asked, ...first] = lock.request(lock.init(self, [neighbour, nodeId(3)], neighbour), 1, here('wanted', true));
  const [, ...second] = lock.receive(asked, nodeId(3), { kind: 'raymond.request' }, here('wanted', true));
  expect([first.length, second.length]).toEqual([1, 0]);
});
