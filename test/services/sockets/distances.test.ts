import { expect, it } from 'vitest';
import { formatRange, measureSpread } from '../../../services/sockets/distances.ts';

it('gives the spread that a reader calculates from the shown distances', () => {
  const ranges = [2_000_400, 13_999_600].map((us) => ({ lowUs: us, highUs: us }));
  expect([...ranges, measureSpread(ranges)].map(formatRange)).toEqual(['+2.000 s', '+14.000 s', '+12.000 s']);
});
