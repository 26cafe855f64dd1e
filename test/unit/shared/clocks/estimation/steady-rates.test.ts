/** The narrower interval that rests on steady crystals: true while they are, and gone where they cannot be. */
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Exchange } from '../../../../../shared/clocks/estimation/exchange.ts';
import { ageBounds } from '../../../../../shared/clocks/estimation/offset-bounds.ts';
import { ageSteadyBounds, steadyOffsetBounds } from '../../../../../shared/clocks/estimation/steady-rates.ts';
import { addExchange, emptyTrack } from '../../../../../shared/clocks/estimation/track.ts';
import { type Duration, ppm, type RawTime } from '../../../../../shared/time.ts';

const rho = ppm(200);
const seconds = 130;
const raw = (us: number): RawTime => Math.round(us) as RawTime;

/** What a clock shows at `at` that gains `rates[i]` in its second i. */
function shown(rates: readonly number[], at: number): number {
  const whole = Math.floor(at / 1e6);
  return at + rates.slice(0, whole).reduce((sum, rate) => sum + rate, 0) + ((at % 1e6) * (rates[whole] ?? 0)) / 1e6;
}

/** Exchanges each second; requests and replies take as long as is said. */
function exchanges(
  ours: readonly number[],
  theirs: readonly number[],
  delays: readonly (readonly [out: number, back: number])[],
): readonly Exchange[] {
  return delays.map(([out, back], i) => {
    const [t1, t2, t4] = [i * 1e6, i * 1e6 + out, i * 1e6 + out + back];
    const [asked, at] = [raw(shown(ours, t1)), raw(shown(ours, t4))];
    const answered = raw(shown(theirs, t2));
    return { asked, at, high: (answered - asked) as Duration, low: (answered - at) as Duration };
  });
}

describe('what is known of another clock if crystals are steady', () => {
  // No two seconds of a crystal differ by more than the 4 ppm that are allowed at once.
  const crystal = fc
    .tuple(fc.integer({ min: -190, max: 190 }), fc.array(fc.double({ min: -2, max: 2, noNaN: true }), { minLength: seconds, maxLength: seconds }))
    .map(([rate, moved]) => moved.map((by) => rate + by));
  const way = fc.integer({ min: 50, max: 20_000 });

  it('contains the truth for a minute, and lies within what is sure', () => {
    fc.assert(
      fc.property(crystal, crystal, fc.array(fc.tuple(way, way), { minLength: 1, maxLength: 60 }), (ours, theirs, delays) => {
        const all = exchanges(ours, theirs, delays);
        const sure = all.reduce((track, exchange) => addExchange(track, exchange, rho), emptyTrack(raw(0), ppm(0))).bounds;
        const steady = steadyOffsetBounds(all, rho);
        const last = (all.length - 1) * 1e6 + (delays.at(-1)?.[0] ?? 0) + (delays.at(-1)?.[1] ?? 0);
        for (const after of [0, 1e6, 10e6, 60e6]) {
          const at = last + after;
          const then = ageBounds(sure, raw(shown(ours, at)), rho);
          const known = steady && ageSteadyBounds(steady, then);
          const truth = shown(theirs, at) - shown(ours, at);
          if (known === undefined) expect.fail('steady crystals were taken for others');
          expect(known.low).toBeLessThanOrEqual(truth);
          expect(known.high).toBeGreaterThanOrEqual(truth);
          expect(known.low >= then.low && known.high <= then.high).toBe(true);
        }
      }),
      { numRuns: 60 },
    );
  });

  const [still, quick] = [new Array<number>(seconds).fill(0), Array.from({ length: 40 }, () => [100, 100] as const)];

  it('widens by a fraction of what drift alone would allow for', () => {
    const steady = steadyOffsetBounds(exchanges(still, new Array<number>(seconds).fill(120), quick), rho);
    expect([steady?.slowest, steady?.fastest].map((rate) => Math.abs((rate ?? 0) - 120) < 40)).toEqual([true, true]);
  });

  it('is nothing where a rate has jumped, and where exchanges are too old', () => {
    const jumped = still.map((_, second) => (second < 30 ? -150 : 150));
    expect(steadyOffsetBounds(exchanges(still, jumped, quick), rho)).toBeUndefined();
    const steady = steadyOffsetBounds(exchanges(still, still, quick), rho);
    expect(steady && ageSteadyBounds(steady, { at: raw(39e6 + 65e6), low: -1e9, high: 1e9 })).toBeUndefined();
    expect(steadyOffsetBounds([], rho)).toBeUndefined();
  });
});
