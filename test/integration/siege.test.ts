/** The short form of `npm run test:fuzz`: who holds the key of a cluster and says whatever comes to mind neither ends it nor stops it. */
import { expect, it } from 'vitest';
import { besiege } from '../fuzz/siege.ts';

it('a cluster withstands a device, and then a member too, that say everything at its limits', async () => {
  const { sent, strangers, leaders, ...outcome } = await besiege({ members: 3, phase: { frames: 3_000 }, seed: 1 });
  expect(outcome).toMatchObject({ deaths: [], bugs: [], goesOn: true });
  expect(new Set(leaders).size).toBe(1);
  expect(sent).toBeGreaterThanOrEqual(6_000);
  expect(strangers).toBeGreaterThan(3);
}, 180_000);
