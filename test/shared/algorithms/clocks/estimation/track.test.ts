/**
 * The offset bounds of a remote clock. They contain the true offset for any drift within rho, and a contradiction
 * resets them.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ageBounds } from '../../../../../shared/algorithms/clocks/estimation/offset-bounds.ts';
import { addExchange, emptyTrack, type Track } from '../../../../../shared/algorithms/clocks/estimation/track.ts';
import { type Duration, ppm, type RawTime } from '../../../../../shared/core/time.ts';

const rho = 200;
const raw = (us: number): RawTime => Math.round(us) as RawTime;
const empty = emptyTrack(raw(0), ppm(0));

/**
 * Adds an exchange that ends at `at`. The request gives the upper bound `high` of the offset, and the reply gives the
 * lower bound `low`.
 */
const withExchange = (track: Track, at: number, high: number, low: number): Track =>
  addExchange(
    track,
    { asked: raw(at - (high - low)), at: raw(at), high: high as Duration, low: low as Duration },
    ppm(rho),
  );
const withConsistentExchanges = (track: Track, from: number, times: number): Track =>
  Array.from({ length: times }).reduce<Track>((t, _, i) => withExchange(t, from + i * 250_000, 5_000, -5_000), track);

/** A clock whose rate changes every second, always within rho. */
class DriftingClock {
  readonly #rates: readonly number[];
  constructor(rates: readonly number[]) {
    this.#rates = rates;
  }
  /** The reading at the true time `at`, in microseconds. */
  at(at: number): number {
    const whole = Math.floor(at / 1e6);
    const past = this.#rates.slice(0, whole).reduce((sum, rate) => sum + 1e6 + rate, 0);
    return past + (at - whole * 1e6) * (1 + (this.#rates[whole] ?? 0) / 1e6);
  }
}

describe('the offset bounds', () => {
  const rates = fc.array(fc.integer({ min: -rho, max: rho }), { minLength: 40, maxLength: 40 });
  const delay = fc.oneof(fc.integer({ min: 0, max: 200 }), fc.integer({ min: 0, max: 200_000 }));
  const exchanges = fc.array(
    fc.record({
      pause: fc.integer({ min: 0, max: 900_000 }),
      out: delay,
      held: fc.integer({ min: 0, max: 5_000 }),
      back: delay,
    }),
    {
      minLength: 1,
      maxLength: 25,
    },
  );

  it('contain the true offset for any delays and any drift within rho', async () => {
    await fc.assert(
      fc.property(rates, rates, fc.integer({ min: -1e6, max: 1e6 }), exchanges, (ours, theirs, ahead, all) => {
        const [own, other] = [new DriftingClock(ours), new DriftingClock(theirs)];
        let now = 0;
        let track = empty;
        for (const { pause, out, held, back } of all) {
          const [t1, t2] = [now + pause, now + pause + out];
          const [t3, t4] = [t2 + held, t2 + held + back];
          const [sent, received] = [raw(own.at(t1)), raw(own.at(t4))];
          const high = (raw(other.at(t2) + ahead) - sent) as Duration;
          const low = (raw(other.at(t3) + ahead) - received) as Duration;
          track = addExchange(track, { asked: sent, at: received, high, low }, ppm(rho));
          now = t4;
          const truth = other.at(now) + ahead - own.at(now);
          expect(track.contradicted).toBe(false);
          expect(track.bounds.low).toBeLessThanOrEqual(truth);
          expect(track.bounds.high).toBeGreaterThanOrEqual(truth);
          const later = ageBounds(track.bounds, raw(own.at(now + 2e6)), ppm(rho));
          const then = other.at(now + 2e6) + ahead - own.at(now + 2e6);
          expect(later.low <= then && then <= later.high).toBe(true);
        }
      }),
    );
  });

  it('narrow with each exchange', () => {
    const one = withExchange(empty, 0, 9_000, -1_000);
    const two = withExchange(one, 250_000, 2_000, -8_000);
    expect([one.bounds.low, one.bounds.high].map(Math.round)).toEqual([-1_001, 9_005]);
    expect([two.bounds.low, two.bounds.high].map(Math.round)).toEqual([-1_101, 2_005]);
  });
});

describe('an exchange that contradicts the bounds', () => {
  const before = withConsistentExchanges(empty, 0, 40);
  const jumped = withExchange(before, 10_000_000, 505_000, 495_000);

  it('replaces all earlier exchanges, and starts a probation', () => {
    expect(jumped).toMatchObject({ contradicted: true, probation: 8, exchanges: [{ high: 505_000, low: 495_000 }] });
    expect(withExchange(jumped, 10_250_000, 505_000, 495_000)).toMatchObject({ contradicted: false, probation: 7 });
  });

  it('leaves no exchange at all if it contradicts itself', () => {
    expect(
      addExchange(
        before,
        { asked: raw(1e7 - 20_000), at: raw(1e7), high: 0 as Duration, low: 400_000 as Duration },
        ppm(rho),
      ),
    ).toMatchObject({
      contradicted: true,
      exchanges: [],
      bounds: { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY },
    });
  });

  it('doubles the probation each time, until the clock was consistent for a minute', () => {
    const again = withExchange(jumped, 1.1e7, 5_000, -5_000);
    expect(again.probation).toBe(16);
    const consistent = withConsistentExchanges(again, 1.2e7, 256);
    expect(withExchange(consistent, 1e8, 905_000, 895_000).probation).toBe(8);
  });
});
