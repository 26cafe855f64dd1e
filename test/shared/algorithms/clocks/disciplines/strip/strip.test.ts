/** The widest-strip discipline: its shortcuts match the direct computation, and it recovers known clocks. */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  findMaximum,
  lowerEdge,
  lowerHull,
  type Point,
} from '../../../../../../shared/algorithms/clocks/disciplines/edges.ts';
import { widestStrip } from '../../../../../../shared/algorithms/clocks/disciplines/strip/strip.ts';
import type { Exchange } from '../../../../../../shared/algorithms/clocks/estimation/exchange.ts';
import { type Random, stream } from '../../../../../../shared/core/random.ts';
import { type Duration, ppm, type RawTime } from '../../../../../../shared/core/time.ts';

type Exchanges = [Exchange, ...Exchange[]];
/**
 * Four exchanges a second with a clock that gains `rateAt` ppm on the local one, and is one second ahead at the end.
 */
function exchanges(
  n: number,
  rateAt: (second: number) => number,
  delay: (random: Random) => number,
  seed = 1,
): Exchanges {
  const random = stream(seed, 'delays');
  let ahead = 1e6;
  const all = Array.from({ length: n }, (_, i) => {
    const before = ahead;
    ahead -= rateAt((n - 1 - i) / 4) / 4;
    const at = ((n - i) * 250_000) as RawTime;
    return {
      asked: at,
      at,
      high: Math.round(before + delay(random)) as Duration,
      low: Math.round(before - delay(random)) as Duration,
    };
  });
  return all.reverse() as Exchanges;
}
const uniform = (random: Random): number => 5_000 + 10_000 * random();

describe('the convex hull of a set of points', () => {
  const point = fc.record({ age: fc.integer({ min: 0, max: 64 }), value: fc.integer({ min: -20_000, max: 20_000 }) });
  it('has the same edge as the points for any slope', async () => {
    await fc.assert(
      fc.property(
        fc.array(point, { minLength: 1, maxLength: 60 }),
        fc.integer({ min: -1_000, max: 1_000 }),
        (points, slope) => {
          const sorted: readonly Point[] = points.toSorted((a, b) => b.age - a.age);
          const hull = lowerHull(
            sorted.map(({ age }) => age),
            sorted.map(({ value }) => value),
          );
          expect(lowerEdge(hull, slope)).toBe(Math.min(...points.map(({ age, value }) => value + slope * age)));
        },
      ),
    );
  });
});

it('findMaximum locates a peak to a hundredth of a ppm', () =>
  expect(findMaximum((x) => -((x - 123.456) ** 2), 1_000)).toBeCloseTo(123.456, 1));

describe('the widest strip', () => {
  it('is the exact line if all delays are equal', () => {
    const {
      ahead,
      rate,
      margin,
      exchanges: used,
    } = widestStrip(
      exchanges(
        256,
        () => 80,
        () => 10_000,
      ),
      ppm(0),
    );
    expect([Math.round(ahead), used]).toEqual([1_000_000, 256]);
    expect(Math.abs(rate - 80)).toBeLessThan(1);
    expect(Math.abs(margin - 10_000)).toBeLessThan(40);
  });

  it('has a hundredth of the error bound of a single exchange with uniform delays', () => {
    const lines = Array.from({ length: 20 }, (_, seed) =>
      widestStrip(
        exchanges(256, () => -65, uniform, seed),
        ppm(0),
      ),
    );
    expect(lines.reduce((sum, { ahead }) => sum + Math.abs(ahead - 1e6), 0) / 20).toBeLessThan(150);
    expect(lines.reduce((sum, { rate }) => sum + Math.abs(rate + 65), 0) / 20).toBeLessThan(5);
  });

  it('has an error below a hundredth of the mean delay if delays have a long tail', () => {
    const tail = (random: Random): number => -10_000 * Math.log(1 - random());
    const errors = Array.from({ length: 40 }, (_, seed) =>
      Math.abs(
        widestStrip(
          exchanges(256, () => 50, tail, seed),
          ppm(0),
        ).ahead - 1e6,
      ),
    );
    expect(errors.reduce((sum, error) => sum + error, 0) / 40).toBeLessThan(85);
  });

  it('stays near the expected rate while there are few exchanges', () => {
    const { rate } = widestStrip(
      exchanges(8, () => 40, uniform),
      ppm(40),
    );
    expect(Math.abs(rate - 40)).toBeLessThan(30);
    expect(
      widestStrip(
        exchanges(1, () => 0, uniform),
        ppm(-70),
      ).rate,
    ).toBeCloseTo(-70, 1);
  });

  it('follows a change of rate', () => {
    const changed = widestStrip(
      exchanges(256, (second) => (second > 44 ? 100 : -80), uniform),
      ppm(-80),
    );
    expect(changed.exchanges).toBe(128);
    expect(Math.abs(changed.rate - 100)).toBeLessThan(40);
  });

  it('is not misled by temporary congestion', () => {
    const quick = exchanges(256, () => 20, uniform);
    const busy = quick.map((e, i) => (i < 240 ? e : { ...e, high: e.high + 20_000, low: e.low - 20_000 })) as Exchanges;
    expect(widestStrip(busy, ppm(0)).exchanges).toBe(256);
  });
});

it.each([-20_000, 20_000])('the widest strip finds the rate although %d ppm were expected', (expected) => {
  const measured = exchanges(64, () => 50, uniform);
  expect(Math.abs(widestStrip(measured, ppm(expected)).rate - 50)).toBeLessThan(200);
});
