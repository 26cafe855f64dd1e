/** The delay before a client reconnects. */
import { expect, test } from 'vitest';
import { backoffMs, browserBackoff, clusterBackoff } from '../../../shared/core/backoff.ts';

test.each([
  [0, 1, 100],
  [1, 0, 100],
  [1, 0.5, 150],
  [1, 1, 200],
  [2, 1, 400],
  [3, 1, 500],
  [20, 0.5, 300],
  [1_000, 0, 100],
  [1_000, 1, 500],
])('after %i failures and the random number %f, a node waits %i ms', (failures, random, ms) =>
  expect(backoffMs(failures, () => random, clusterBackoff)).toBe(ms),
);

test('the cap of a browser doubles up to five seconds and stays there', () => {
  const caps = [1, 2, 3, 4, 5, 6, 31, 32, 99].map((failures) => backoffMs(failures, () => 1, browserBackoff));
  expect(caps).toEqual([200, 400, 800, 1_600, 3_200, 5_000, 5_000, 5_000, 5_000]);
  expect(backoffMs(99, () => 0, browserBackoff)).toBe(100);
});
