/** The widest strip: that its short ways give what the long ones do, and what it makes of clocks whose line is known. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { findMaximum, lowerEdge, lowerHull, type Point } from '../../../../../../shared/clocks/disciplines/edges.ts';
import { widestStrip } from '../../../../../../shared/clocks/disciplines/strip/strip.ts';
import type { Exchange } from '../../../../../../shared/clocks/estimation/exchange.ts';
import { type Random, stream } from '../../../../../../shared/random.ts';
import { type Duration, ppm, type RawTime } from '../../../../../../shared/time.ts';

type Exchanges = [Exchange, ...Exchange[]];
/** Four exchanges a second with a clock that is a second ahead at last, and gains by `rateAt` on ours. */
function exchanges(n: number, rateAt: (second: number) => number, delay: (random: Random) => number, seed = 1): Exchanges {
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

describe('the hull of a cloud of points', () => {
  const point = fc.record({ age: fc.integer({ min: 0, max: 64 }), value: fc.integer({ min: -20_000, max: 20_000 }) });
  it('has the same edge along any slope', () => {
    fc.assert(
      fc.property(fc.array(point, { minLength: 1, maxLength: 60 }), fc.integer({ min: -1_000, max: 1_000 }), (cloud, slope) => {
        const sorted: readonly Point[] = cloud.toSorted((a, b) => b.age - a.age);
        expect(lowerEdge(lowerHull(sorted), slope)).toBe(Math.min(...cloud.map(({ age, value }) => value + slope * age)));
      }),
    );
  });
});

it('a peak is found to a hundredth of a part per million', () => expect(findMaximum((x) => -((x - 123.456) ** 2), 1_000)).toBeCloseTo(123.456, 1));

describe('the widest strip', () => {
  it('is the line itself where all delays are alike', () => {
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

  it('errs by a hundredth of what a single exchange may, whatever the delays add', () => {
    const lines = Array.from({ length: 20 }, (_, seed) =>
      widestStrip(
        exchanges(256, () => -65, uniform, seed),
        ppm(0),
      ),
    );
    expect(lines.reduce((sum, { ahead }) => sum + Math.abs(ahead - 1e6), 0) / 20).toBeLessThan(150);
    expect(lines.reduce((sum, { rate }) => sum + Math.abs(rate + 65), 0) / 20).toBeLessThan(5);
  });

  it('errs by less than a hundredth of what delays with a long tail usually add', () => {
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

  it('keeps to the rate that was expected as long as little was heard', () => {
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

  it('follows a line that has bent', () => {
    const bent = widestStrip(
      exchanges(256, (second) => (second > 44 ? 100 : -80), uniform),
      ppm(-80),
    );
    expect(bent.exchanges).toBe(128);
    expect(Math.abs(bent.rate - 100)).toBeLessThan(40);
  });

  it('is not misled by a path that is busy for a while', () => {
    const quick = exchanges(256, () => 20, uniform);
    const busy = quick.map((e, i) => (i < 240 ? e : { ...e, high: e.high + 20_000, low: e.low - 20_000 })) as Exchanges;
    expect(widestStrip(busy, ppm(0)).exchanges).toBe(256);
  });
});

it.each([-20_000, 20_000])('the widest strip finds the rate although %d ppm were expected', (expected) => {
  const heard = exchanges(64, () => 50, uniform);
  expect(Math.abs(widestStrip(heard, ppm(expected)).rate - 50)).toBeLessThan(200);
});
