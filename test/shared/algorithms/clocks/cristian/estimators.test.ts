import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type Assumptions,
  type Estimate,
  estimate,
  estimateIntersection,
  estimateMinRtt,
  estimateSingle,
  type Sample,
} from '../../../../../shared/algorithms/clocks/cristian/estimators.ts';
import { type ClockTime, microseconds, milliseconds, ppm, type RawTime } from '../../../../../shared/core/time.ts';

const sample = (sent: number, server: number, received: number): Sample => ({
  sent: sent as RawTime,
  server: server as ClockTime,
  received: received as RawTime,
});
const assuming = (rho: number, leastDelay: number): Assumptions => ({
  rho: ppm(rho),
  leastDelay: microseconds(leastDelay),
});

describe('a single exchange', () => {
  it('adds half the round trip to the server time, with an error bound of the same size', () => {
    expect(estimateSingle(sample(1_000, 50_000, 21_000), assuming(0, 0))).toEqual({
      correction: 50_000 + 10_000 - 21_000,
      error: 10_001,
      asOf: 21_000,
    });
  });

  it('has a smaller error bound if a minimum delay is known', () => {
    expect(estimateSingle(sample(0, 50_000, 20_000), assuming(0, 4_000)).error).toBe(6_001);
  });

  it('allows for drift as in the paper: D(1+2rho) - d_min around the middle of the interval', () => {
    const rho = 500e-6;
    const e = estimateSingle(sample(0, 0, 200_000), assuming(500, 40_000));
    const [least, most] = [40_000 * (1 - rho), 200_000 * (1 + 2 * rho) - 40_000 * (1 + rho)];
    expect(e.correction + 200_000).toBe(Math.round((least + most) / 2));
    expect(e.error).toBe(Math.round((most - least) / 2) + 1);
  });

  it('never has a negative error bound, even if the assumed minimum delay is wrong', () => {
    expect(estimateSingle(sample(0, 0, 100), assuming(0, 5_000)).error).toBe(0);
  });
});

describe('the exchange with the smallest round trip', () => {
  const fast = sample(0, 1_000_000, 10_000);
  const slow = sample(2_000_000, 3_000_000, 2_040_000);

  it('is used, and its error bound grows by twice rho until the newest exchange', () => {
    const aged = estimateMinRtt([fast, slow], assuming(50, 0));
    expect(aged.correction).toBe(estimateSingle(fast, assuming(50, 0)).correction);
    expect(aged.asOf).toBe(2_040_000);
    expect(aged.error).toBe(estimateSingle(fast, assuming(50, 0)).error + 203);
  });

  it('is not aged if it is the newest', () =>
    expect(estimateMinRtt([sample(-9e6, 0, -8e6), fast], assuming(50, 0))).toEqual(
      estimateSingle(fast, assuming(50, 0)),
    ));
});

describe('the intersection of exchanges', () => {
  it('is narrower than each of them', () => {
    // Two exchanges of 20 ms. The server's timestamp is early in one and late in the other.
    const both = estimateIntersection([sample(0, 3_000, 20_000), sample(20_000, 37_000, 40_000)], assuming(0, 0));
    expect(both?.error).toBeLessThan(7_100);
    expect(Math.abs(both?.correction ?? 1e9)).toBeLessThanOrEqual(2);
  });

  it('is undefined if the exchanges do not overlap', () => {
    expect(
      estimateIntersection([sample(0, 10_000, 20_000), sample(20_000, 530_000, 40_000)], assuming(50, 0)),
    ).toBeUndefined();
  });

  it('widens with drift and age, so disjoint exchanges can overlap after a minute', () => {
    const [early, late] = [sample(0, 500, 1_000), sample(60_000_000, 60_005_500, 60_001_000)];
    expect(estimateIntersection([early, late], assuming(0, 0))).toBeUndefined();
    expect(estimateIntersection([early, late], assuming(50, 0))).toBeDefined();
  });
});

describe('the choice of an estimator', () => {
  const samples = [sample(0, 5_000, 10_000), sample(20_000, 40_000, 60_000)] as const;
  it('passes only the newest exchange to the single estimator', () =>
    expect(estimate('single', samples, assuming(0, 0))).toEqual(estimateSingle(samples[1], assuming(0, 0))));
  it('passes all exchanges to the other estimators', () => {
    expect(estimate('min-rtt', samples, assuming(0, 0))).toEqual(estimateMinRtt(samples, assuming(0, 0)));
    expect(estimate('intersection', samples, assuming(0, 0))).toEqual(estimateIntersection(samples, assuming(0, 0)));
  });
});

/** The main guarantee. Delays are arbitrary and may be asymmetric, and both clocks drift freely within rho. */
describe('every estimator', () => {
  const rho = 200;
  const exchange = fc.record({
    wait: fc.integer({ min: 0, max: 300_000 }),
    out: fc.integer({ min: 0, max: 400_000 }),
    back: fc.integer({ min: 0, max: 400_000 }),
  });
  const scene = fc.record({
    client: fc.record({
      offset: fc.integer({ min: -1e9, max: 1e9 }),
      rate: fc.double({ min: -rho, max: rho, noNaN: true }),
    }),
    server: fc.record({
      offset: fc.integer({ min: -1e9, max: 1e9 }),
      rate: fc.double({ min: -rho, max: rho, noNaN: true }),
    }),
    leastDelay: fc.integer({ min: 0, max: 10_000 }),
    exchanges: fc.array(exchange, { minLength: 1, maxLength: 12 }),
  });
  type Scene = typeof scene extends fc.Arbitrary<infer S> ? S : never;

  const readClock = ({ offset, rate }: Scene['client'], at: number): number =>
    Math.round(at + offset + (at * rate) / 1e6);
  /** Every message takes at least `leastDelay`, so the estimator's assumption holds. */
  function samplesOf({ client, server, leastDelay, exchanges }: Scene): readonly [Sample, ...Sample[]] {
    let now = 0;
    const [first, ...rest] = exchanges.map(({ wait, out, back }) => {
      const sent = now + wait;
      const served = sent + leastDelay + out;
      now = served + leastDelay + back;
      return {
        sample: sample(readClock(client, sent), readClock(server, served), readClock(client, now)),
        received: now,
      };
    });
    return [first?.sample as Sample, ...rest.map((r) => r.sample)];
  }
  /** The error of an estimate at the instant when the client's raw clock shows `asOf`. */
  const errorOf = ({ client, server }: Scene, { asOf, correction }: Estimate): number => {
    const at = (asOf - client.offset) / (1 + client.rate / 1e6);
    return Math.abs(readClock(server, at) - asOf - correction);
  };

  it.each(['single', 'min-rtt', 'intersection'] as const)('contains the true offset: %s', async (rule) => {
    await fc.assert(
      fc.property(scene, (s) => {
        const e = estimate(rule, samplesOf(s), assuming(rho, s.leastDelay));
        if (e === undefined) throw new Error('correct samples contradict each other');
        // Each compared reading is rounded by up to half a microsecond.
        expect(errorOf(s, e)).toBeLessThanOrEqual(e.error + 2);
      }),
      { numRuns: 1_000 },
    );
  });

  it('is as tight as a weaker one: the bound of the intersection is within that of the smallest round trip', async () => {
    await fc.assert(
      fc.property(scene, (s) => {
        const samples = samplesOf(s);
        const smallest = estimateMinRtt(samples, assuming(rho, s.leastDelay));
        const all = estimateIntersection(samples, assuming(rho, s.leastDelay));
        expect(all?.error).toBeLessThanOrEqual(smallest.error + milliseconds(1));
      }),
    );
  });
});
