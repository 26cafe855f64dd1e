/** Descriptor of the central lock: publication, assumptions and message cost. */
import { coordinatorCost, type LockDescriptor, stableCluster } from '../descriptor.ts';
import { withGracePeriod } from '../grace.ts';
import { withLeaderEpochs } from '../leader-epochs.ts';
import { noMutation } from '../options.ts';
import { central as algorithm } from './central.ts';
import { explanation } from './explanation.ts';

export const central = {
  name: 'central',
  title: 'Central lock',
  rule: 'a node sends REQUEST to the coordinator, waits for GRANT, and sends RELEASE when done.',
  idea: 'a central coordinator grants one request at a time',
  costInWords: (n) => `3 messages, or none for the coordinator, process ${n}`,
  source: ['van Steen and Tanenbaum', '"Distributed Systems"'],
  basis: 'coordinator',
  purposes: { 'central.request': 'request', 'central.grant': 'grant', 'central.release': 'release' },
  timers: ['central.open'],
  safety: ['no-long-pause', 'accurate-detector', 'one-coordinator', 'no-loss'],
  liveness: stableCluster,
  maxWait: ({ grace }) => grace,
  picture: 'queue',
  cost: coordinatorCost,
  explanation,
  lock: ({ grace, plant = noMutation }) =>
    withLeaderEpochs(
      withGracePeriod(
        plant('central', algorithm),
        'central.open',
        grace,
        (message) => message.kind === 'central.request' && !message.inside,
      ),
    ),
} as const satisfies LockDescriptor;
