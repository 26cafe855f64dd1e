/** Commit wait relies on knowing when a timestamp has passed on the leader's clock. */
import { expect, it } from 'vitest';
import { isPast } from '../../../../../shared/algorithms/clocks/estimation/interval.ts';

it('a timestamp has certainly passed only if it lies before the whole interval', () => {
  expect([9, 10, 15, 21].map((timestamp) => isPast(timestamp, { earliest: 10, latest: 20 }))).toEqual([
    true,
    false,
    false,
    false,
  ]);
});
