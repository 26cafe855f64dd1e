/** What is sure of another clock: that it contains the truth whatever happens within rho, and what a contradiction leaves of it. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { ageBounds } from '../../../../../shared/clocks/estimation/offset-bounds.ts';
import { addExchange, emptyTrack, type Track } from '../../../../../shared/clocks/estimation/track.ts';
import { type Duration, ppm, type RawTime } from '../../../../../shared/time.ts';

const rho = 200;
const raw = (us: number): RawTime => Math.round(us) as RawTime;
const nothing = emptyTrack(raw(0), ppm(0));

/** An exchange that ends at `at`: requests put the other clock `high` ahead, replies `low`. */
const hearing = (track: Track, at: number, high: number, low: number): Track =>
  addExchange(track, { asked: raw(at - (high - low)), at: raw(at), high: high as Duration, low: low as Duration }, ppm(rho));
const agreeing = (track: Track, from: number, times: number): Track =>
  Array.from({ length: times }).reduce<Track>((t, _, i) => hearing(t, from + i * 250_000, 5_000, -5_000), track);

/** A clock that runs at another rate from each instant to the next, all of them within rho. */
class Crystal {
  readonly #rates: readonly number[];
  constructor(rates: readonly number[]) {
    this.#rates = rates;
  }
  /** What it shows at `at`, in microseconds of true time; its rate changes each second. */
  at(at: number): number {
    const whole = Math.floor(at / 1e6);
    const past = this.#rates.slice(0, whole).reduce((sum, rate) => sum + 1e6 + rate, 0);
    return past + (at - whole * 1e6) * (1 + (this.#rates[whole] ?? 0) / 1e6);
  }
}

describe('what is sure of another clock', () => {
  const rates = fc.array(fc.integer({ min: -rho, max: rho }), { minLength: 40, maxLength: 40 });
  const delay = fc.oneof(fc.integer({ min: 0, max: 200 }), fc.integer({ min: 0, max: 200_000 }));
  const exchanges = fc.array(
    fc.record({ pause: fc.integer({ min: 0, max: 900_000 }), out: delay, held: fc.integer({ min: 0, max: 5_000 }), back: delay }),
    {
      minLength: 1,
      maxLength: 25,
    },
  );

  it('contains the truth, whatever the delays are and however the two clocks drift within rho', () => {
    fc.assert(
      fc.property(rates, rates, fc.integer({ min: -1e6, max: 1e6 }), exchanges, (ours, theirs, ahead, all) => {
        const [own, other] = [new Crystal(ours), new Crystal(theirs)];
        let now = 0;
        let track = nothing;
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

  it('is the narrower the more is heard', () => {
    const one = hearing(nothing, 0, 9_000, -1_000);
    const two = hearing(one, 250_000, 2_000, -8_000);
    expect([one.bounds.low, one.bounds.high].map(Math.round)).toEqual([-1_001, 9_005]);
    expect([two.bounds.low, two.bounds.high].map(Math.round)).toEqual([-1_101, 2_005]);
  });
});

describe('an exchange that contradicts what was sure', () => {
  const before = agreeing(nothing, 0, 40);
  const jumped = hearing(before, 10_000_000, 505_000, 495_000);

  it('is all that is left, and others must agree with it before anything is claimed', () => {
    expect(jumped).toMatchObject({ contradicted: true, doubts: 8, exchanges: [{ high: 505_000, low: 495_000 }] });
    expect(hearing(jumped, 10_250_000, 505_000, 495_000)).toMatchObject({ contradicted: false, doubts: 7 });
  });

  it('leaves nothing at all where it contradicts itself', () => {
    expect(addExchange(before, { asked: raw(1e7 - 20_000), at: raw(1e7), high: 0 as Duration, low: 400_000 as Duration }, ppm(rho))).toMatchObject({
      contradicted: true,
      exchanges: [],
      sure: { low: Number.NEGATIVE_INFINITY, high: Number.POSITIVE_INFINITY },
    });
  });

  it('makes others wait the longer the more often it happens, until a clock was sound for a minute', () => {
    const again = hearing(jumped, 1.1e7, 5_000, -5_000);
    expect(again.probation).toBe(16);
    const sound = agreeing(again, 1.2e7, 256);
    expect(hearing(sound, 1e8, 905_000, 895_000).probation).toBe(8);
  });
});
