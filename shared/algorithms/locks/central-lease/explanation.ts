import { findCoordinatorWaits } from '../coordinator-waits.ts';
import type { Explanation } from '../explanation.ts';
import { leaseTimeout } from './types.ts';

export const explanation: Explanation = {
  findWaits: (cluster) =>
    findCoordinatorWaits(cluster, { purpose: 'lease', timeout: 'lease', grace: leaseTimeout(cluster.options) }),
  graceOf: leaseTimeout,
};
