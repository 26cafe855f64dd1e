import { describe, expect, it } from 'vitest';
import { adjustRange, extent, niceRange, niceStep } from '../../../../../services/web/charts/scale.ts';

describe('the range of a chart', () => {
  it.each([
    [0.9, 1],
    [1, 1],
    [3, 5],
    [7, 10],
    [250, 500],
  ])('rounds a step of %d up to %d', (least, step) => expect(niceStep(least)).toBeCloseTo(step));

  it('contains the values, and has at least the minimum width', () => {
    const [low, high] = niceRange([-44.2, -41.3], 4);
    expect(low).toBeLessThan(-44.2);
    expect(high).toBeGreaterThan(-41.3);
    expect(high - low).toBeLessThan(12);
    const [flatLow, flatHigh] = niceRange([3, 3], 4);
    expect(flatHigh - flatLow).toBeGreaterThanOrEqual(4);
  });

  it('stays while the values fit and fill it, and follows them when they do not', () => {
    const start = [-500, 500] as const;
    expect(adjustRange(start, [-450, 300], 4)).toBe(start);
    expect(adjustRange(start, [-450, 600], 4)[1]).toBeGreaterThan(600);
    const [low, high] = adjustRange(start, [40, 46], 4);
    expect(low).toBeGreaterThan(30);
    expect(high).toBeLessThan(60);
  });

  it('skips gaps and old samples', () => {
    expect(
      extent(
        [
          [100, 1, null, 3],
          [null, 2, 5, null],
        ],
        1,
      ),
    ).toEqual([1, 5]);
    expect(extent([[null, null]], 0)).toBeUndefined();
  });
});
