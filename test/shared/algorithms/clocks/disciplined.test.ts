import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  applyAdjustment,
  type CorrectionState,
  carryOverJump,
  noCorrection,
  pendingCorrection,
  readDisciplined,
  slewEndsAt,
  slewRate,
} from '../../../../shared/algorithms/clocks/disciplined.ts';
import { maxSlewRate } from '../../../../shared/core/correction-policy.ts';
import type { Adjustment } from '../../../../shared/core/protocol.ts';
import { type Duration, microseconds, milliseconds, ppm, type RawTime, seconds } from '../../../../shared/core/time.ts';

const at = (s: number): RawTime => seconds(s) as number as RawTime;
const slew = (by: Duration, rate = 50_000): Adjustment => ({ how: 'slew', by, rate: ppm(rate) });
const step = (by: Duration): Adjustment => ({ how: 'step', by });
const applied = (d: CorrectionState, raw: RawTime): number => readDisciplined(d, raw) - raw;
const target = (d: CorrectionState, raw: RawTime): number => readDisciplined(d, raw) + pendingCorrection(d, raw) - raw;

describe('a clock that was never corrected', () => {
  it('shows what the raw clock shows', () => {
    expect(readDisciplined(noCorrection, at(-7))).toBe(-7_000_000);
    expect([
      pendingCorrection(noCorrection, at(7)),
      slewRate(noCorrection, at(7)),
      slewEndsAt(noCorrection, at(7)),
    ]).toEqual([0, 0, undefined]);
  });
});

describe.each([milliseconds(100), milliseconds(-100)])('a slew of %d us at 50,000 ppm', (by) => {
  const d = applyAdjustment(noCorrection, at(10), slew(by));

  it('takes two seconds, and ends exactly at the target', () => {
    expect(slewEndsAt(d, at(10))).toBe(at(12));
    expect([applied(d, at(10)), applied(d, at(11)), applied(d, at(12)), applied(d, at(100))]).toEqual([
      0,
      by / 2,
      by,
      by,
    ]);
    expect([pendingCorrection(d, at(10)), pendingCorrection(d, at(11)), pendingCorrection(d, at(12))]).toEqual([
      by,
      by / 2,
      0,
    ]);
    expect([slewRate(d, at(11)), slewRate(d, at(12))]).toEqual([Math.sign(by) * 50_000, 0]);
  });

  it('is strictly increasing over 100,000 reads, within 5 % of the rate of the raw clock', () => {
    const raws = Array.from({ length: 100_001 }, (_, i) => at(10 + i * 25e-6));
    const ticks = raws.slice(1).map((raw, i) => ({
      raw: raw - (raws[i] ?? raw),
      clock: readDisciplined(d, raw) - readDisciplined(d, raws[i] ?? raw),
    }));
    expect(ticks.filter((tick) => tick.clock <= 0)).toEqual([]);
    expect(ticks.filter((tick) => Math.abs(tick.clock - tick.raw) > 0.05 * tick.raw + 1)).toEqual([]);
  });
});

describe('a new correction', () => {
  it('is added to one that is not finished', () => {
    const first = applyAdjustment(noCorrection, at(0), slew(milliseconds(100)));
    const second = applyAdjustment(first, at(1), slew(milliseconds(-20)));
    expect(readDisciplined(second, at(1))).toBe(readDisciplined(first, at(1)));
    expect(pendingCorrection(second, at(1))).toBe(30_000);
    expect(applied(second, at(100))).toBe(80_000);
  });

  it('that is a step takes effect at once, and the slew continues', () => {
    const slewing = applyAdjustment(noCorrection, at(0), slew(milliseconds(100)));
    const stepped = applyAdjustment(slewing, at(1), step(seconds(3)));
    expect(readDisciplined(stepped, at(1)) - readDisciplined(slewing, at(1))).toBe(3_000_000);
    expect(pendingCorrection(stepped, at(1))).toBe(50_000);
    expect(slewRate(stepped, at(1))).toBe(50_000);
    expect(applied(stepped, at(100))).toBe(3_100_000);
  });

  it('of zero changes nothing', () => {
    const d = applyAdjustment(noCorrection, at(1), slew(microseconds(0)));
    expect([readDisciplined(d, at(2)), pendingCorrection(d, at(2)), slewEndsAt(d, at(2))]).toEqual([
      2_000_000,
      0,
      undefined,
    ]);
  });
});

describe('the rate of a slew', () => {
  it('is at most 10 %, whatever rate is requested', () => {
    const d = applyAdjustment(noCorrection, at(0), slew(seconds(10), 2_000_000));
    expect(slewRate(d, at(1))).toBe(maxSlewRate);
    expect(applied(d, at(1))).toBe(100_000);
  });

  it('is replaced by the newest rate for the whole pending correction', () => {
    const fast = applyAdjustment(noCorrection, at(0), slew(milliseconds(100)));
    const slow = applyAdjustment(fast, at(1), slew(microseconds(0), 500));
    expect(slewEndsAt(slow, at(1))).toBe(at(101));
    expect(applied(slow, at(2)) - applied(slow, at(1))).toBe(500);
  });
});

describe('a raw clock that jumps in the middle of a slew', () => {
  it.each([-5, 5])(
    'by %d s moves the disciplined clock by as much, and the pending correction is unchanged',
    (jump) => {
      const d = applyAdjustment(noCorrection, at(0), slew(milliseconds(100)));
      const after = carryOverJump(d, at(1), at(1 + jump));
      expect(readDisciplined(after, at(1 + jump)) - readDisciplined(d, at(1))).toBe(seconds(jump));
      expect(pendingCorrection(after, at(1 + jump))).toBe(50_000);
      expect(slewEndsAt(after, at(1 + jump))).toBe(at(2 + jump));
    },
  );
});

describe('the end of a slow slew', () => {
  it('is still in the future when the pending correction already rounds to zero', () => {
    const d = applyAdjustment(noCorrection, at(0), slew(milliseconds(2), 500));
    expect(pendingCorrection(d, at(3.9995))).toBe(0);
    expect([slewEndsAt(d, at(3.9995)), slewEndsAt(d, at(4)), slewEndsAt(d, at(5))]).toEqual([
      at(4),
      undefined,
      undefined,
    ]);
  });
});

describe('any sequence of corrections', () => {
  const corrections = fc.array(
    fc.record({
      after: fc.integer({ min: 0, max: 5_000_000 }),
      by: fc.integer({ min: -2_000_000, max: 2_000_000 }),
      rate: fc.integer({ min: 1, max: 3_000_000 }),
      reads: fc.array(fc.integer({ min: 0, max: 1_000_000 }), { maxLength: 5 }),
      steps: fc.boolean(),
    }),
    { maxLength: 30 },
  );

  it('never sets the clock back, if all are slews', async () => {
    await fc.assert(
      fc.property(corrections, (all) => {
        let [d, raw, last] = [noCorrection, at(0), readDisciplined(noCorrection, at(0))];
        for (const { after, by, rate, reads } of all) {
          for (const ahead of [...reads, after].toSorted((a, b) => a - b)) {
            if (ahead > after) break;
            const clock = readDisciplined(d, (raw + ahead) as RawTime);
            expect(clock).toBeGreaterThanOrEqual(last);
            last = clock;
          }
          raw = (raw + after) as RawTime;
          d = applyAdjustment(d, raw, slew(microseconds(by), rate));
          expect(readDisciplined(d, raw)).toBe(last);
        }
      }),
    );
  });

  it('ends at the sum of all corrections', async () => {
    await fc.assert(
      fc.property(corrections, (all) => {
        let [d, raw, sum] = [noCorrection, at(0), 0];
        for (const { after, by, rate, steps } of all) {
          raw = (raw + after) as RawTime;
          d = applyAdjustment(d, raw, steps ? step(microseconds(by)) : slew(microseconds(by), rate));
          sum += by;
          expect(target(d, raw)).toBe(sum);
        }
        expect(target(d, (raw + 1e15) as RawTime)).toBe(sum);
        if (slewEndsAt(d, raw) !== undefined) expect(applied(d, slewEndsAt(d, raw) as RawTime)).toBe(sum);
      }),
    );
  });
});

it.each([Number.NaN, Number.POSITIVE_INFINITY])('an adjustment with %d changes nothing', (value) => {
  const by = milliseconds(1);
  for (const adjustment of [step(value as Duration), slew(by, value), { ...step(by), frequency: ppm(value) }])
    expect(applyAdjustment(noCorrection, at(1), adjustment)).toEqual(noCorrection);
});
