/** The descriptor of a lock that a user's program provides. Its message cost and fairness are unknown. */
import { missingProgram, programDescriptor } from '../../core/program.ts';
import { type LockDescriptor, stableCluster } from './descriptor.ts';

export const program = {
  ...programDescriptor,
  idea: 'your own program decides when a node enters',
  costInWords: () => 'any number of messages',
  basis: 'permission',
  purposes: { 'program.mutex': 'request' },
  timers: ['program.mutex-timer'],
  safety: [],
  liveness: ['no-crash', ...stableCluster],
  cost: () => ({ least: 0, most: Number.POSITIVE_INFINITY, each: false }),
  pooled: true,
  lock() {
    throw missingProgram('mutex');
  },
} as const satisfies LockDescriptor;
