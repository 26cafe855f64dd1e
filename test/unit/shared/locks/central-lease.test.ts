/** The central lock with leases, one method call at a time: what a holder makes of a grant. */
import { expect, it } from 'vitest';
import { centralLease } from '../../../../shared/locks/central-lease/central-lease.ts';
import { type Context, noNodes } from '../../../../shared/locks/lock.ts';
import { defaultOptions } from '../../../../shared/locks/options.ts';
import { incarnation, nodeId } from '../../../../shared/protocol.ts';
import type { MonoTime } from '../../../../shared/time.ts';

const [self, coordinator] = [nodeId(1), nodeId(2)];
const lock = centralLease(defaultOptions);
const here = (phase: Context['phase']): Context => ({
  phase,
  request: 1,
  leader: { id: coordinator, term: { number: 1, node: coordinator, incarnation: incarnation(1) } },
  suspects: noNodes,
  now: 0 as MonoTime,
  time: 1,
  late: false,
  isReachable: () => true,
});

it('the renewal of a grant that comes after its holder has left does not let it in again', () => {
  const grant = (count: number) => ({ kind: 'central-lease.grant', count }) as const;
  const [asking] = lock.request(lock.init(self, [coordinator], coordinator), 1, here('wanted'));
  const [inside] = lock.receive(asking, coordinator, grant(1), here('wanted'));
  expect(lock.waitingFor(inside, here('wanted'))).toEqual([]);
  const [left] = lock.release(inside, here('idle'));
  const [again] = lock.request(left, 2, here('wanted'));
  const [renewed, ...said] = lock.receive(again, coordinator, grant(1), here('wanted'));
  expect([lock.waitingFor(renewed, here('wanted')), said]).toEqual([[coordinator], []]);
  const [granted] = lock.receive(renewed, coordinator, grant(2), here('wanted'));
  expect(lock.waitingFor(granted, here('wanted'))).toEqual([]);
});

it('the coordinator renews the lease that runs, and none that it has taken back', () => {
  const [first] = lock.receive(lock.init(coordinator, [self], coordinator), self, { kind: 'central-lease.request' }, here('idle'));
  const [reclaimed] = lock.expire?.(first, 'central-lease.reclaim', here('idle')) ?? [first];
  const [second] = lock.receive(reclaimed, self, { kind: 'central-lease.request' }, here('idle'));
  const renewed = [1, 2].map((count) => lock.receive(second, self, { kind: 'central-lease.renew', count }, here('idle')).length > 1);
  expect(renewed).toEqual([false, true]);
});

it('a lease is over for its holder before it is for the coordinator, by however much their clocks drift apart', () => {
  const { lease, leaseMargin, leaseRho } = defaultOptions;
  const set = (effects: readonly object[], timer: string): number =>
    effects.flatMap((effect) => ('set' in effect && effect.set === timer && 'after' in effect ? [Number(effect.after)] : []))[0] ?? Number.NaN;
  const [, ...issued] = lock.receive(lock.init(coordinator, [self], coordinator), self, { kind: 'central-lease.request' }, here('idle'));
  const [asking] = lock.request(lock.init(self, [coordinator], coordinator), 1, here('wanted'));
  const [, ...taken] = lock.receive(asking, coordinator, { kind: 'central-lease.grant', count: 1 }, here('wanted'));
  expect(set(issued, 'central-lease.reclaim')).toBe(lease + leaseMargin);
  expect(set(taken, 'central-lease.lapse')).toBe(Math.floor(lease * (1 - (2 * leaseRho) / 1e6)));
});
