/**
 * The central lock with leases (Gray and Cheriton 1989, SOSP 12) and fencing (Kleppmann 2016). A grant expires, so a
 * crashed holder does not block other nodes for long. Each grant carries a higher fencing token, so a holder that was
 * paused beyond the end of its lease can do no harm.
 *
 * With lease duration L and maximum drift rho, the holder counts L(1 - 2 rho) from when it receives the grant. The
 * coordinator counts L plus a safety margin from when it sends the grant. A node that is still in the critical section
 * renews its lease half-way through. An entry costs three messages, plus two per renewal.
 */
import type { Lock } from '../lock.ts';
import { grantNext, releaseLease, sendGrant } from './coordinator.ts';
import { expireLease, handleGrant, toCoordinator } from './holder.ts';
import type { Message } from './messages.ts';
import type { LeaseTiming, State, Timer } from './types.ts';

export function centralLease(timing: LeaseTiming): Lock<State, Message, Timer> {
  return {
    init: (_, __, coordinator, previous) => ({
      coordinator,
      lease: previous?.lease,
      used: 0,
      holder: undefined,
      queue: [],
      count: 0,
    }),

    request: (s) => [{ ...s, lease: undefined }, toCoordinator(s, 'central-lease.request')],

    receive(s, from, message, context) {
      switch (message.kind) {
        case 'central-lease.request':
          return grantNext(timing, { ...s, queue: [...new Set(s.queue).add(from)] });
        case 'central-lease.renew':
          return s.holder === from && s.count === message.count ? sendGrant(timing, s, from) : [s];
        case 'central-lease.release':
          return releaseLease(timing, s, from);
        default:
          return handleGrant(timing, s, message.count, context);
      }
    },

    release: (s) => [
      { ...s, lease: undefined },
      { clearTimer: 'central-lease.renew' },
      { clearTimer: 'central-lease.lapse' },
      toCoordinator(s, 'central-lease.release'),
    ],

    waitingFor: (s) => (s.lease === undefined ? [s.coordinator] : []),
    enter: (s) => (s.lease === undefined ? undefined : [s, s.lease.token]),

    expire(s, timer, context) {
      if (timer === 'central-lease.reclaim')
        return s.holder === undefined ? [s] : releaseLease(timing, s, s.holder, 'lapsed');
      const { lease } = s;
      // After a pause, the renewal timer and the expiry timer are due at once. An expired lease must not be renewed.
      if (timer === 'central-lease.lapse' || lease === undefined || lease.until <= context.now)
        return expireLease(s, context);
      return context.phase === 'held'
        ? [s, { to: s.coordinator, message: { kind: 'central-lease.renew', count: lease.token.count } }]
        : [s];
    },

    // Not in the paper: drop the request of the peer's earlier incarnation. If the peer is the coordinator, repeat this
    // node's request.
    onSessionStart(s, peer, _, { phase }) {
      const [next, ...effects] = releaseLease(timing, s, peer, 'crashed');
      return peer === s.coordinator && phase === 'wanted'
        ? [next, ...effects, toCoordinator(s, 'central-lease.request')]
        : [next, ...effects];
    },
  };
}
