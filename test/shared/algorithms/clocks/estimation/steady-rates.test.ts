/**
 * The narrower offset bounds that assume steady oscillators. They hold while the rates are steady, and are withdrawn
 * otherwise.
 */
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Exchange } from '../../../../../shared/algorithms/clocks/estimation/exchange.ts';
import { ageBounds } from '../../../../../shared/algorithms/clocks/estimation/offset-bounds.ts';
import {
  ageSteadyBounds,
  steadyOffsetBounds,
} from '../../../../../shared/algorithms/clocks/estimation/steady-rates.ts';
import { addExchange, emptyTrack } from '../../../../../shared/algorithms/clocks/estimation/track.ts';
import { type Duration, ppm, type RawTime } from '../../../../../shared/core/time.ts';

const rho = ppm(200);
const seconds = 130;
const raw = (us: number): RawTime => Math.round(us) as RawTime;

/** The reading at `at` of a clock that gains `rates[i]` ppm during second i. */
function readClock(rates: readonly number[], at: number): number {
  const whole = Math.floor(at / 1e6);
  return at + rates.slice(0, whole).reduce((sum, rate) => sum + rate, 0) + ((at % 1e6) * (rates[whole] ?? 0)) / 1e6;
}

/** One exchange a second, with the given delays for requests and replies. */
function exchanges(
  ours: readonly number[],
  theirs: readonly number[],
  delays: readonly (readonly [out: number, back: number])[],
): readonly Exchange[] {
  return delays.map(([out, back], i) => {
    const [t1, t2, t4] = [i * 1e6, i * 1e6 + out, i * 1e6 + out + back];
    const [asked, at] = [raw(readClock(ours, t1)), raw(readClock(ours, t4))];
    const answered = raw(readClock(theirs, t2));
    return { asked, at, high: (answered - asked) as Duration, low: (answered - at) as Duration };
  });
}

describe('the offset bounds for steady oscillators', () => {
  // The rates of an oscillator in any two seconds differ by at most the 4 ppm that are allowed for a sudden change.
  const oscillator = fc
    .tuple(
      fc.integer({ min: -190, max: 190 }),
      fc.array(fc.double({ min: -2, max: 2, noNaN: true }), { minLength: seconds, maxLength: seconds }),
    )
    .map(([rate, moved]) => moved.map((by) => rate + by));
  const delay = fc.integer({ min: 50, max: 20_000 });

  it('contain the true offset for a minute, and lie within the guaranteed bounds', async () => {
    await fc.assert(
      fc.property(
        oscillator,
        oscillator,
        fc.array(fc.tuple(delay, delay), { minLength: 1, maxLength: 60 }),
        (ours, theirs, delays) => {
          const all = exchanges(ours, theirs, delays);
          const guaranteed = all.reduce(
            (track, exchange) => addExchange(track, exchange, rho),
            emptyTrack(raw(0), ppm(0)),
          ).bounds;
          const steady = steadyOffsetBounds(all, rho);
          const last = (all.length - 1) * 1e6 + (delays.at(-1)?.[0] ?? 0) + (delays.at(-1)?.[1] ?? 0);
          for (const after of [0, 1e6, 10e6, 60e6]) {
            const at = last + after;
            const then = ageBounds(guaranteed, raw(readClock(ours, at)), rho);
            const known = steady && ageSteadyBounds(steady, then);
            const truth = readClock(theirs, at) - readClock(ours, at);
            if (known === undefined) expect.fail('steady oscillators were treated as unsteady');
            expect(known.low).toBeLessThanOrEqual(truth);
            expect(known.high).toBeGreaterThanOrEqual(truth);
            expect(known.low >= then.low && known.high <= then.high).toBe(true);
          }
        },
      ),
      { numRuns: 60 },
    );
  });

  const [zeroRates, shortDelays] = [
    new Array<number>(seconds).fill(0),
    Array.from({ length: 40 }, () => [100, 100] as const),
  ];

  it('widen much more slowly than the drift limit alone would require', () => {
    const steady = steadyOffsetBounds(exchanges(zeroRates, new Array<number>(seconds).fill(120), shortDelays), rho);
    expect([steady?.slowest, steady?.fastest].map((rate) => Math.abs((rate ?? 0) - 120) < 40)).toEqual([true, true]);
  });

  it('are undefined if a rate has jumped or the exchanges are too old', () => {
    const jumped = zeroRates.map((_, second) => (second < 30 ? -150 : 150));
    expect(steadyOffsetBounds(exchanges(zeroRates, jumped, shortDelays), rho)).toBeUndefined();
    const steady = steadyOffsetBounds(exchanges(zeroRates, zeroRates, shortDelays), rho);
    expect(steady && ageSteadyBounds(steady, { at: raw(39e6 + 65e6), low: -1e9, high: 1e9 })).toBeUndefined();
    expect(steadyOffsetBounds([], rho)).toBeUndefined();
  });
});
