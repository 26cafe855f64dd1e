/** A request of an earlier incarnation is void. A lock that deferred it sends no reply to the next incarnation. */
import { expect, it } from 'vitest';
import { type Context, type Lock, noNodes } from '../../../../shared/algorithms/locks/lock.ts';
import { ricartAgrawala } from '../../../../shared/algorithms/locks/ricart-agrawala/ricart-agrawala.ts';
import { roucairolCarvalho } from '../../../../shared/algorithms/locks/roucairol-carvalho/roucairol-carvalho.ts';
import { nodeId } from '../../../../shared/core/protocol.ts';
import type { MonoTime } from '../../../../shared/core/time.ts';

const [self, peer] = [nodeId(1), nodeId(2)];
const contextIn = (phase: Context['phase']): Context => ({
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
])('%s discards the deferred request of a peer that has restarted', (name, lock) => {
  const request = { kind: `${name}.request`, time: 5 };
  const replies = (restarts: boolean): number => {
    let [state] = lock.request(lock.init(self, [peer], self), 1, contextIn('wanted'));
    [state] = lock.receive(state, peer, { kind: `${name}.reply` }, contextIn('wanted'));
    [state] = lock.receive(state, peer, request, contextIn('held'));
    if (restarts) [state] = lock.onSessionStart(state, peer, 'survivor', contextIn('held'));
    return lock.release(state, contextIn('idle')).slice(1).length;
  };
  expect([replies(false), replies(true)]).toEqual([1, 0]);
});
