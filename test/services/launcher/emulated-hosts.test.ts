import { expect, it } from 'vitest';
import { assignToHosts } from '../../../services/launcher/emulated-hosts.ts';

it('gives the hosts different clocks, each within its error bound', () => {
  const clocks = assignToHosts(Array(8).fill({}), 4).map(({ env }) => env.TRUE_TIME.split(':').map(Number));
  expect(new Set(clocks.map(([, offset]) => offset)).size).toBe(4);
  for (const [, offset, bound] of clocks) expect(Math.abs(offset)).toBeLessThanOrEqual(bound);
});
