/**
 * The accuracy of Cristian's algorithm with delays uniform between 5 and 25 ms, compared with theory. The estimators
 * use the smallest round trip of k exchanges, or their intersection. The intersection has the half-width w/(k+1) and
 * the root mean square error w * sqrt(k / (2 (k+1)^2 (k+2))), with w = 20 ms.
 */
import { describe, expect, it } from 'vitest';
import {
  type Estimate,
  estimateIntersection,
  estimateMinRtt,
  roundTrip,
  type Sample,
} from '../../../../../shared/algorithms/clocks/cristian/estimators.ts';
import { between, stream } from '../../../../../shared/core/random.ts';
import { type ClockTime, milliseconds, ppm, type RawTime } from '../../../../../shared/core/time.ts';

type Samples = readonly [Sample, ...Sample[]];
const runs = 4_000;
const mean = (xs: readonly number[]): number => xs.reduce((a, x) => a + x, 0) / xs.length;
const rms = (xs: readonly number[]): number => Math.sqrt(mean(xs.map((x) => x * x)));
const expectNear = (actual: number, expected: number, tolerance: number): void =>
  expect(Math.abs(actual / expected - 1)).toBeLessThan(tolerance);

/**
 * Makes k exchanges, `every` milliseconds apart. The client's clock is true time, and the server's clock gains `drift`
 * ppm on it.
 */
function exchanges(run: number, k: number, every: number, drift: number): Samples {
  const random = stream(run, 'paper', k, every);
  const delay = () => Math.round(between(random, 5_000, 25_000));
  const all = Array.from({ length: k }, (_, i): Sample => {
    const sent = i * every * 1_000;
    const served = sent + delay();
    return {
      sent: sent as RawTime,
      server: Math.round(served * (1 + drift / 1e6)) as ClockTime,
      received: (served + delay()) as RawTime,
    };
  });
  return all as unknown as Samples;
}
/** The error of an estimate in milliseconds. The true offset is `drift` times the elapsed time. */
const errorOf = (e: Estimate, drift: number): number => (e.correction - (e.asOf * drift) / 1e6) / 1_000;

describe.each([
  [1, 30.0, 15.0, 10.0, 4.08, 10.0, 4.08],
  [2, 25.3, 12.7, 7.7, 4.08, 6.67, 3.33],
  [4, 21.5, 10.8, 5.8, 3.55, 4.0, 2.31],
  [8, 18.47, 9.23, 4.23, 2.72, 2.22, 1.41],
  [16, 16.1, 8.1, 3.1, 1.98, 1.18, 0.78],
  [64, 13.1, 6.6, 1.6, 1.02, 0.31, 0.21],
])('with %d exchanges', (k, trip, bound, boundKnown, error, width, widthError) => {
  const samples = Array.from({ length: runs }, (_, run) => exchanges(run, k, 60, 0));
  const assuming = (leastDelay: number) => ({ rho: ppm(0), leastDelay: milliseconds(leastDelay) });
  const smallest = samples.map((s) => estimateMinRtt(s, assuming(0)));
  const smallestKnown = samples.map((s) => estimateMinRtt(s, assuming(5)));
  const common = samples.map((s) => estimateIntersection(s, assuming(5)) ?? expect.unreachable('true samples agree'));

  it(`the smallest round trip is ${trip} ms, and its bound is ${bound} ms, or ${boundKnown} ms if the minimum delay is known`, () => {
    expectNear(mean(samples.map((s) => Math.min(...s.map(roundTrip)))) / 1_000, trip, 0.01);
    expectNear(mean(smallest.map((e) => e.error)) / 1_000, bound, 0.01);
    expectNear(mean(smallestKnown.map((e) => e.error)) / 1_000, boundKnown, 0.04);
  });
  it(`the smallest round trip has an error of ${error} ms`, () =>
    expectNear(rms(smallest.map((e) => errorOf(e, 0))), error, 0.04));
  it(`the intersection has a bound of ${width} ms and an error of ${widthError} ms`, () => {
    expectNear(mean(common.map((e) => e.error)) / 1_000, width, 0.04);
    expectNear(rms(common.map((e) => errorOf(e, 0))), widthError, 0.06);
  });
});

describe('the intersection of eight exchanges over two seconds, while the clocks drift apart by 100 ppm', () => {
  const drift = 100;
  const samples = Array.from({ length: runs }, (_, run) => exchanges(run, 8, 250, drift));
  const contains = (e: Estimate | undefined): boolean =>
    e !== undefined && Math.abs(errorOf(e, drift)) <= e.error / 1_000 + 0.002;
  const common = (rho: number) =>
    samples.map((s) => estimateIntersection(s, { rho: ppm(rho), leastDelay: milliseconds(5) }));

  it('always contains the true offset if it allows for drift, with a bound of 2.32 ms and an error of 1.42 ms', () => {
    const widened = common(50).filter((e) => e !== undefined);
    expect(widened.filter(contains)).toHaveLength(runs);
    expectNear(mean(widened.map((e) => e.error)) / 1_000, 2.32, 0.05);
    expectNear(rms(widened.map((e) => errorOf(e, drift))), 1.42, 0.05);
  });

  it('misses the true offset in 3.45 % of the readings if it ignores drift', () => {
    const missed = common(0).filter((e) => !contains(e)).length / runs;
    expect(Math.abs(missed - 0.0345)).toBeLessThan(0.01);
  });
});
