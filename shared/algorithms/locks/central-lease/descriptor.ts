/** Descriptor of the central lock with leases: publication, assumptions and message cost. */
import type { Duration } from '../../../core/time.ts';
import { coordinatorCost, type LockDescriptor, stableCluster } from '../descriptor.ts';
import { withGracePeriod } from '../grace.ts';
import { withLeaderEpochs } from '../leader-epochs.ts';
import { noMutation } from '../options.ts';
import { centralLease as algorithm } from './central-lease.ts';
import { explanation } from './explanation.ts';
import { leaseTimeout } from './types.ts';

export const centralLease = {
  name: 'central-lease',
  title: 'Central lock with leases',
  rule: 'a node sends REQUEST to the coordinator, waits for GRANT, and sends RELEASE when done. Each GRANT has a time limit.',
  idea: 'the coordinator grants leases, and the ledger checks their fencing tokens',
  costInWords: (n) => `3 messages, or none for the coordinator, process ${n}`,
  source: ['Gray and Cheriton 1989', 'SOSP 12; Kleppmann 2016, "How to do distributed locking"'],
  basis: 'coordinator',
  purposes: {
    'central-lease.request': 'request',
    'central-lease.grant': 'lease',
    'central-lease.renew': 'renewal',
    'central-lease.release': 'release',
  },
  timers: ['central-lease.open', 'central-lease.reclaim', 'central-lease.renew', 'central-lease.lapse'],
  safety: ['no-long-pause', 'bounded-drift', 'bounded-delay', 'unexpired-lease', 'one-coordinator'],
  liveness: stableCluster,
  // A new coordinator waits for one lease. Each crashed node in its queue is then granted one, which must expire.
  maxWait: (options, _, down) => ((1 + down) * leaseTimeout(options)) as Duration,
  // Excludes renewals, which cost two messages each.
  cost: coordinatorCost,
  picture: 'queue',
  explanation,
  lock: (options) =>
    withLeaderEpochs(
      withGracePeriod(
        (options.plant ?? noMutation)('central-lease', algorithm(options)),
        'central-lease.open',
        leaseTimeout(options),
        ({ kind }) => kind === 'central-lease.request',
      ),
    ),
} as const satisfies LockDescriptor;
