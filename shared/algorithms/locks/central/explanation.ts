import { findCoordinatorWaits } from '../coordinator-waits.ts';
import type { Explanation } from '../explanation.ts';

export const explanation: Explanation = {
  findWaits: (cluster) =>
    findCoordinatorWaits(cluster, {
      purpose: 'grant',
      timeout: cluster.trustsDetector ? 'suspicion' : undefined,
      grace: cluster.options.grace,
    }),
  graceOf: ({ grace }) => grace,
};
