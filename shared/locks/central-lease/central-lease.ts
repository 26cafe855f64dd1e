/**
 * The central lock with leases and fencing (Gray and Cheriton 1989, SOSP 12, on leases; Kleppmann 2016 on fencing): a grant ends by itself,
 * so that a holder that has crashed keeps nobody waiting for long, and it carries a token that rises with each grant, so that one that was
 * paused past its end can do no harm.
 *
 * The holder counts L(1 - 2 rho) from the receipt of its grant, the coordinator L and a margin from the moment at which it sent it. Half-way
 * through its lease a process that is still inside renews it. Three messages an entry, and two for each renewal.
 */
import type { Lock } from '../lock.ts';
import { freed, grant, serve } from './coordinator.ts';
import { granted, lapsed, toCoordinator } from './holder.ts';
import type { Message } from './messages.ts';
import type { Lengths, State, Timer } from './words.ts';

export function centralLease(lengths: Lengths): Lock<State, Message, Timer> {
  return {
    init: (_, __, coordinator, before) => ({ coordinator, lease: before?.lease, used: 0, holder: undefined, queue: [], count: 0 }),

    request: (s) => [{ ...s, lease: undefined }, toCoordinator(s, 'central-lease.request')],

    receive(s, from, message, here) {
      switch (message.kind) {
        case 'central-lease.request':
          return serve(lengths, { ...s, queue: [...new Set(s.queue).add(from)] });
        case 'central-lease.renew':
          return s.holder === from && s.count === message.count ? grant(lengths, s, from) : [s];
        case 'central-lease.release':
          return freed(lengths, s, from);
        default:
          return granted(lengths, s, message.count, here);
      }
    },

    release: (s) => [
      { ...s, lease: undefined },
      { clear: 'central-lease.renew' },
      { clear: 'central-lease.lapse' },
      toCoordinator(s, 'central-lease.release'),
    ],

    awaits: (s) => (s.lease === undefined ? [s.coordinator] : []),
    enter: (s) => (s.lease === undefined ? undefined : [s, s.lease.token]),

    expire(s, timer, here) {
      if (timer === 'central-lease.reclaim') return s.holder === undefined ? [s] : freed(lengths, s, s.holder, 'lapsed');
      const { lease } = s;
      // A process that was paused finds both timers due at once.
      if (timer === 'central-lease.lapse' || lease === undefined || lease.until <= here.now) return lapsed(s, here);
      return here.phase === 'held' ? [s, { to: s.coordinator, message: { kind: 'central-lease.renew', count: lease.token.count } }] : [s];
    },

    // Beside the paper: what an earlier start asked is void, and a coordinator that is new has not heard what is asked.
    met(s, peer, _, { phase }) {
      const [next, ...effects] = freed(lengths, s, peer, 'crashed');
      return peer === s.coordinator && phase === 'wanted' ? [next, ...effects, toCoordinator(s, 'central-lease.request')] : [next, ...effects];
    },
  };
}
