/** The holder's side of a lease: from its grant until it is over. */
import { atMost, half, later, minus, ppm } from '../../time.ts';
import type { Context, LockEffect } from '../lock.ts';
import type { Message } from './messages.ts';
import type { Lengths, Next, State, Timer } from './words.ts';

export const toCoordinator = (s: State, kind: 'central-lease.request' | 'central-lease.release'): LockEffect<Message, Timer> => ({
  to: s.coordinator,
  message: { kind },
});

export function granted({ lease: length, leaseRho }: Lengths, s: State, count: number, here: Context): Next {
  const { phase, leader, now, late } = here;
  if (leader === undefined || (phase === 'wanted' && count <= s.used)) return [s];
  // Nobody knows how old a grant is that was held up: it is given back, and another asked for.
  if (late && phase === 'wanted') return [s, toCoordinator(s, 'central-lease.release'), toCoordinator(s, 'central-lease.request')];
  const extends_ = phase === 'held' && s.lease?.token.count === count && !s.lease.lapsed && !late;
  if (phase !== 'wanted' && !extends_) return [s];
  // By a clock that may be slow while the coordinator's is fast.
  const usable = minus(length, atMost(length, ppm(2 * leaseRho)));
  const lease = { token: { term: leader.term, count }, until: later(now, usable), lapsed: false };
  return [
    { ...s, lease, used: count },
    { set: 'central-lease.renew', after: half(length) },
    { set: 'central-lease.lapse', after: usable },
  ];
}

/** Its lease is over. It goes on to its write all the same: the ledger is the one to refuse it. */
export function lapsed(s: State, { phase, request }: Context): Next {
  if (phase !== 'held' || s.lease === undefined || s.lease.lapsed) return [s];
  return [
    { ...s, lease: { ...s.lease, lapsed: true } },
    { clear: 'central-lease.renew' },
    { tell: { kind: 'mutex.lapsed', request, token: s.lease.token } },
  ];
}
