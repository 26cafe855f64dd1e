/** Descriptor of the central lock with leases: source, assumptions and message cost. */
import { type About, calm, coordinated } from '../descriptor.ts';
import { afterGrace } from '../grace.ts';
import { ledBy } from '../led.ts';
import { asItIs } from '../options.ts';
import { centralLease as algorithm } from './central-lease.ts';
import { longest } from './words.ts';

export const centralLease = {
  name: 'central-lease',
  title: 'Central lock with leases',
  idea: 'the coordinator grants leases, and the ledger checks their fencing tokens',
  source: 'C. G. Gray and D. R. Cheriton 1989, SOSP 12; M. Kleppmann 2016, "How to do distributed locking"',
  basis: 'coordinator',
  purposes: {
    'central-lease.request': 'request',
    'central-lease.grant': 'lease',
    'central-lease.renew': 'renewal',
    'central-lease.release': 'release',
  },
  timers: ['central-lease.open', 'central-lease.reclaim', 'central-lease.renew', 'central-lease.lapse'],
  safety: ['no-long-pause', 'bounded-drift', 'bounded-delay', 'unexpired-lease', 'one-coordinator'],
  liveness: calm,
  // Excludes renewals, which cost two messages each.
  cost: coordinated,
  lock: (options) =>
    ledBy(
      afterGrace(
        (options.plant ?? asItIs)('central-lease', algorithm(options)),
        'central-lease.open',
        longest(options),
        ({ kind }) => kind === 'central-lease.request',
      ),
    ),
} as const satisfies About;
