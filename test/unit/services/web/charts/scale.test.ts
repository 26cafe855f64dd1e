import { describe, expect, it } from 'vitest';
import { adjustRange, arcPath, extent, gaugeAngle, niceRange, niceStep } from '../../../../../services/web/charts/scale.ts';

describe('the gauge', () => {
  it('shows true time at the top, and is symmetric', () => {
    expect(gaugeAngle(0)).toBe(0);
    expect(gaugeAngle(-7_000)).toBe(-gaugeAngle(7_000));
  });

  it('rises up to an error of one second, and stays there', () => {
    const angles = [100, 1_000, 10_000, 100_000, 1_000_000].map(gaugeAngle);
    expect(angles).toEqual([...angles].sort((a, b) => a - b));
    expect(gaugeAngle(1_000)).toBeGreaterThan(10);
    expect(gaugeAngle(1_000_000)).toBe(150);
    expect(gaugeAngle(60_000_000)).toBe(150);
  });

  it('draws an arc clockwise, with the large-arc flag if needed', () => {
    expect(arcPath(0, 90, 10)).toBe('M0.00 -10.00A10 10 0 0 1 10.00 -0.00');
    expect(arcPath(-150, 150, 10)).toContain('A10 10 0 1 1');
  });
});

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
