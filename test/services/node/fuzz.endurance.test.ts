/**
 * The short form of `npm run test:fuzz`: a node that has the cluster key and sends arbitrary frames can neither crash
 * nor block the cluster.
 */
import { expect, it } from 'vitest';
import { fuzzCluster } from '../../helpers/fuzz/fuzz-cluster.ts';

it('a cluster survives a device, and then also a member, that send extreme values', async () => {
  const { sent, unauthenticatedAttempts, leaders, ...outcome } = await fuzzCluster({
    members: 3,
    phase: { frames: 15_000 },
    seed: 2,
  });
  expect(outcome).toMatchObject({ deaths: [], bugs: [], makesProgress: true });
  expect(new Set(leaders).size).toBe(1);
  expect(sent).toBeGreaterThanOrEqual(30_000);
  expect(unauthenticatedAttempts).toBeGreaterThan(3);
}, 240_000);
