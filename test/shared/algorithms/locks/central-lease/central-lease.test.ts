/** The central lock with leases, call by call: how the holder and the coordinator handle grants and renewals. */
import { expect, it } from 'vitest';
import { centralLease } from '../../../../../shared/algorithms/locks/central-lease/central-lease.ts';
import { type Context, noNodes } from '../../../../../shared/algorithms/locks/lock.ts';
import { defaultOptions } from '../../../../../shared/algorithms/locks/options.ts';
import { incarnation, nodeId } from '../../../../../shared/core/protocol.ts';
import type { MonoTime } from '../../../../../shared/core/time.ts';

const [self, coordinator] = [nodeId(1), nodeId(2)];
const lock = centralLease(defaultOptions);
const contextIn = (phase: Context['phase']): Context => ({
  phase,
  request: 1,
  leader: { id: coordinator, term: { number: 1, node: coordinator, incarnation: incarnation(1) } },
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => true,
});

it('a renewed grant that arrives after the holder has exited does not let it enter again', () => {
  const grant = (count: number) => ({ kind: 'central-lease.grant', count }) as const;
  const [requesting] = lock.request(lock.init(self, [coordinator], coordinator), 1, contextIn('wanted'));
  const [inside] = lock.receive(requesting, coordinator, grant(1), contextIn('wanted'));
  expect(lock.waitingFor(inside, contextIn('wanted'))).toEqual([]);
  const [left] = lock.release(inside, contextIn('idle'));
  const [again] = lock.request(left, 2, contextIn('wanted'));
  const [renewed, ...effects] = lock.receive(again, coordinator, grant(1), contextIn('wanted'));
  expect([lock.waitingFor(renewed, contextIn('wanted')), effects]).toEqual([[coordinator], []]);
  const [granted] = lock.receive(renewed, coordinator, grant(2), contextIn('wanted'));
  expect(lock.waitingFor(granted, contextIn('wanted'))).toEqual([]);
});

it('the coordinator renews the current lease, but not one that it has reclaimed', () => {
  const [first] = lock.receive(
    lock.init(coordinator, [self], coordinator),
    self,
    { kind: 'central-lease.request' },
    contextIn('idle'),
  );
  const [reclaimed] = lock.expire?.(first, 'central-lease.reclaim', contextIn('idle')) ?? [first];
  const [second] = lock.receive(reclaimed, self, { kind: 'central-lease.request' }, contextIn('idle'));
  const renewed = [1, 2].map(
    (count) => lock.receive(second, self, { kind: 'central-lease.renew', count }, contextIn('idle')).length > 1,
  );
  expect(renewed).toEqual([false, true]);
});

it('a lease expires for its holder before it does for the coordinator, for any drift within the limit', () => {
  const { lease, leaseMargin, leaseRho } = defaultOptions;
  const timerDelayOf = (effects: readonly object[], timer: string): number =>
    effects.flatMap((effect) =>
      'setTimer' in effect && effect.setTimer === timer && 'after' in effect ? [Number(effect.after)] : [],
    )[0] ?? Number.NaN;
  const [, ...issued] = lock.receive(
    lock.init(coordinator, [self], coordinator),
    self,
    { kind: 'central-lease.request' },
    contextIn('idle'),
  );
  const [requesting] = lock.request(lock.init(self, [coordinator], coordinator), 1, contextIn('wanted'));
  const [, ...taken] = lock.receive(
    requesting,
    coordinator,
    { kind: 'central-lease.grant', count: 1 },
    contextIn('wanted'),
  );
  expect(timerDelayOf(issued, 'central-lease.reclaim')).toBe(lease + leaseMargin);
  expect(timerDelayOf(taken, 'central-lease.lapse')).toBe(Math.floor(lease * (1 - (2 * leaseRho) / 1e6)));
});
