import { describe, expect, it } from 'vitest';
import { createTrueTimeEstimator } from '../../../../../services/web/data/playback/true-time.ts';

describe("the browser's estimate of true time", () => {
  it('advances between ticks', () => {
    const time = createTrueTimeEstimator();
    expect(time.at(5)).toBe(0);
    time.addTick(7_000_000, 100);
    expect(time.at(150)).toBe(7_050_000);
  });

  it('uses the tick with the smallest delay', () => {
    const time = createTrueTimeEstimator();
    time.addTick(7_000_000, 100);
    time.addTick(7_100_000, 260);
    expect(time.at(300)).toBeGreaterThan(7_199_000);
    expect(time.at(300)).toBeLessThanOrEqual(7_200_000);
  });

  it('stops one second after the last tick', () => {
    const time = createTrueTimeEstimator();
    time.addTick(7_000_000, 100);
    expect(time.at(60_000)).toBe(8_000_000);
  });

  it('resets if a new server reports a different time', () => {
    const time = createTrueTimeEstimator();
    time.addTick(7_000_000_000, 100);
    time.addTick(3_000_000, 200);
    expect(time.at(200)).toBe(3_000_000);
  });
});
