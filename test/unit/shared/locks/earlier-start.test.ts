/** What an earlier start of a process asked for is void: whoever puts requests off answers none of them to the next start. */
import { expect, it } from 'vitest';
import { type Context, type Lock, noNodes } from '../../../../shared/locks/lock.ts';
import { ricartAgrawala } from '../../../../shared/locks/ricart-agrawala/ricart-agrawala.ts';
import { roucairolCarvalho } from '../../../../shared/locks/roucairol-carvalho/roucairol-carvalho.ts';
import { nodeId } from '../../../../shared/protocol.ts';
import type { MonoTime } from '../../../../shared/time.ts';

const [self, peer] = [nodeId(1), nodeId(2)];
const here = (phase: Context['phase']): Context => ({
  phase,
  request: 1,
  leader: undefined,
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => true,
});

it.each([
  ['ricart-agrawala', ricartAgrawala as Lock<unknown, { readonly kind: string }>],
  ['roucairol-carvalho', roucairolCarvalho as Lock<unknown, { readonly kind: string }>],
])('%s', (name, lock) => {
  const asked = { kind: `${name}.request`, time: 5 };
  const replies = (restarts: boolean): number => {
    let [state] = lock.request(lock.init(self, [peer], self), 1, here('wanted'));
    [state] = lock.receive(state, peer, { kind: `${name}.reply` }, here('wanted'));
    [state] = lock.receive(state, peer, asked, here('held'));
    if (restarts) [state] = lock.onSessionStart(state, peer, 'survivor', here('held'));
    return lock.release(state, here('idle')).slice(1).length;
  };
  expect([replies(false), replies(true)]).toEqual([1, 0]);
});
