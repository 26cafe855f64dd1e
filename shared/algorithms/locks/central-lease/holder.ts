/** The holder's side of a lease, from the grant until it expires. */
import { half, later, maxDriftOver, minus, ppm } from '../../../core/time.ts';
import type { Context, LockEffect } from '../lock.ts';
import type { Message } from './messages.ts';
import type { LeaseTiming, Next, State, Timer } from './types.ts';

export const toCoordinator = (
  s: State,
  kind: 'central-lease.request' | 'central-lease.release',
): LockEffect<Message, Timer> => ({
  to: s.coordinator,
  message: { kind },
});

export function handleGrant({ lease: length, leaseRho }: LeaseTiming, s: State, count: number, context: Context): Next {
  const { phase, leader, now, late } = context;
  if (leader === undefined || (phase === 'wanted' && count <= s.used)) return [s];
  // The age of a delayed grant is unknown, so release it and request a new one.
  if (late && phase === 'wanted')
    return [s, toCoordinator(s, 'central-lease.release'), toCoordinator(s, 'central-lease.request')];
  const isRenewal = phase === 'held' && s.lease?.token.count === count && !s.lease.lapsed && !late;
  if (phase !== 'wanted' && !isRenewal) return [s];
  // Shorten the lease, because this clock may run slow while the coordinator's runs fast.
  const usable = minus(length, maxDriftOver(length, ppm(2 * leaseRho)));
  const lease = { token: { term: leader.term, count }, until: later(now, usable), lapsed: false };
  return [
    { ...s, lease, used: count },
    { setTimer: 'central-lease.renew', after: half(length) },
    { setTimer: 'central-lease.lapse', after: usable },
  ];
}

/**
 * Marks the lease as expired. The node still sends its write to the ledger, and the ledger must refuse the write if its
 * fencing token is stale.
 */
export function expireLease(s: State, { phase, request }: Context): Next {
  if (phase !== 'held' || s.lease === undefined || s.lease.lapsed) return [s];
  return [
    { ...s, lease: { ...s.lease, lapsed: true } },
    { clearTimer: 'central-lease.renew' },
    { emit: { kind: 'mutex.lapsed', request, token: s.lease.token } },
  ];
}
